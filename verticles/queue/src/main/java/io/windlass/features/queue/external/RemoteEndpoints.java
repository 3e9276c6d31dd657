package io.windlass.features.queue.external;

import io.windlass.base.check.Invariant;
import io.windlass.features.queue.http.GroupEndpoints;
import io.windlass.features.queue.http.LetterEndpoints;
import io.windlass.features.queue.http.LetterTopics;
import io.windlass.features.queue.http.ListGroups;
import io.windlass.features.queue.http.LivePosition;
import io.windlass.features.queue.http.PollRequest;
import io.windlass.features.queue.http.PurgeRequest;
import io.windlass.features.queue.http.ReadLetters;
import io.windlass.features.queue.http.ReadRequest;
import io.windlass.features.queue.http.SendRequest;
import io.windlass.features.queue.http.TopicEndpoints;
import io.windlass.features.queue.http.TopicRequest;
import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.topic.Spreading;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.topics.ListTopics;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Freshness;
import io.windlass.kernel.record.RecordRequest;
import io.windlass.kernel.spi.queue.RemoteBroker;
import io.windlass.kernel.spi.queue.Unpacker;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Serves the endpoints of the queue from a Kafka cluster. Paths, fields and answers stay the same.
 */
public final class RemoteEndpoints {
    /**
     * The tenant of the rows about Kafka's topics: they must not meet embedded topics of the same
     * name.
     */
    private static final int MIRROR_TENANT = -1;

    private final Remote remote;
    private final Unpacker unpacker;
    private final Spreading spread;
    private final Optional<Boolean> pollsAhead;
    private final Endpoint<Topics> embedded;

    private RemoteEndpoints(
            Remote remote,
            Unpacker unpacker,
            Spreading spread,
            Optional<Boolean> pollsAhead,
            Endpoint<Topics> embedded) {
        this.spread = spread;
        this.pollsAhead = pollsAhead;
        this.remote = remote;
        this.unpacker = unpacker;
        this.embedded = embedded;
    }

    /** The parts that serve one request. */
    private record Backend(Remote remote, Logs logs, Request request) {
        RemoteTopics topics() {
            return new RemoteTopics(remote, logs);
        }

        RemoteMessages messages() {
            return new RemoteMessages(remote, logs);
        }

        RemoteGroups groups() {
            return new RemoteGroups(remote, logs);
        }
    }

    public static List<Endpoint<Topics>> of(
            RemoteBroker broker,
            Unpacker unpacker,
            Spreading spread,
            Optional<Boolean> pollsAhead,
            List<Endpoint<Topics>> embedded) {
        return embedded.stream()
                .map(one -> new RemoteEndpoints(new Remote(broker), unpacker, spread, pollsAhead, one).replacement())
                .toList();
    }

    private Endpoint<Topics> replacement() {
        String path = embedded.path();
        return switch (embedded.method() + " " + path.substring(path.lastIndexOf('/') + 1)) {
            case "PUT {topic}" -> change();
            case "GET {topic}" -> runs(Topic.Id.class, (in, id) -> in.topics().show(id));
            case "DELETE {topic}" ->
                runs(Topic.Id.class, (in, id) -> in.topics().remove(id));
            case "GET topics" ->
                runs(ListTopics.class, (in, list) -> in.topics().list(list));
            case "GET partitions" ->
                runs(Topic.Id.class, (in, id) -> in.topics().partitions(id));
            case "POST messages" ->
                runs(
                        SendRequest.class,
                        (in, send) -> in.request.find(TopicEndpoints.KEY).isPresent()
                                ? Plan.done(Remote.unsupported("idempotency_key", "deduplication"))
                                : in.messages().send(send, in.request.timeNanos()));
            case "GET messages" ->
                runs(ReadRequest.class, (in, read) -> in.messages().read(read));
            case "GET dead-letters" ->
                runs(ReadLetters.Wanted.class, (in, page) -> in.messages().deadLetters(page));
            case "GET dead-letter-topics" ->
                runs(LetterTopics.class, (in, asked) -> asked.plan().begin(in.logs.count()));
            case "POST poll" ->
                runs(PollRequest.class, (in, poll) -> in.groups().poll(poll, in.request, unpacker, pollsAhead));
            case "POST ack" ->
                runs(GroupEndpoints.AckRequest.class, (in, ack) -> in.groups().settle(ack));
            case "POST nack" ->
                runs(GroupEndpoints.NackRequest.class, (in, nack) -> in.groups().settle(nack));
            case "POST extend" ->
                runs(
                        GroupEndpoints.ExtendRequest.class,
                        (in, extend) -> extend.plan(in.logs.spread()).begin(in.logs.count()));
            case "POST leave" ->
                runs(GroupEndpoints.LeaveRequest.class, (in, leave) -> leave.run(in.logs.count(), spread));
            case "GET groups" -> runs(ListGroups.class, (in, list) -> list.run(spread.founded(in.logs.count())));
            case "DELETE messages" ->
                runs(PurgeRequest.class, (in, purge) -> Plan.done(Remote.unsupported("", "purging")));
            case "POST offsets" ->
                runs(
                        GroupEndpoints.OffsetsRequest.class,
                        (in, seek) -> in.groups().seek(seek.command()));
            case "GET {group}" -> runs(Group.Id.class, (in, id) -> in.groups().show(id));
            case "DELETE {group}" ->
                runs(
                        Group.Id.class,
                        (in, id) -> GroupEndpoints.remove(id, spread).begin(in.logs.count()));
            case "POST redrive" ->
                runs(LetterEndpoints.RedriveRequest.class, (in, redrive) -> redrive.run(in.logs.count(), spread));
            case "DELETE dead-letters" ->
                runs(LetterEndpoints.DeleteRequest.class, (in, delete) -> delete.run(in.logs.count(), spread));
            case "GET live" -> live();
            default -> throw new Invariant("no way to serve " + path + " from Kafka");
        };
    }

    private <R> Endpoint<Topics> runs(Class<R> type, BiFunction<Backend, R, Step<Topics, Answer>> first) {
        RecordRequest<R> form = form(type);
        return runs(form, (in, request) -> first.apply(in, form.read(request)));
    }

    private Endpoint<Topics> change() {
        RecordRequest<TopicRequest> form = form(TopicRequest.class);
        return runs(form, (in, request) -> in.topics().put(TopicRequest.change(form, request)));
    }

    private Endpoint<Topics> runs(RecordRequest<?> form, BiFunction<Backend, Request, Step<Topics, Answer>> first) {
        Verb.Single<Topics> verb = (Verb.Single<Topics>) embedded.verb();
        Verb.Reader<Plan<Topics>> reader = mirrored(request -> count -> {
            Logs logs = new Logs(MIRROR_TENANT, count, spread);
            return first.apply(new Backend(remote, logs, request), request);
        });
        return with(form, new Verb.Run<>(verb.result(), verb.successes(), reader));
    }

    private Endpoint<Topics> live() {
        var form = form(LivePosition.Asked.class);
        Verb.Reader<Verb.Watching<Topics>> reader =
                mirrored(request -> new RemoteLive(remote.broker(), form.read(request)).watching());
        return with(form, new Verb.Watch<>(((Verb.Watch<Topics>) embedded.verb()).messages(), reader));
    }

    /** Kafka knows no tenants, so only the default tenant may use its topics. */
    private static <T> Verb.Reader<T> mirrored(Function<Request, T> reader) {
        return request -> request.tenant() == 0
                ? Read.good(reader.apply(new Mirrored(request)))
                : Read.bad(FieldType.INVALID_FIELD, "", "queue.backend=kafka serves only keys of tenant 0");
    }

    private <R> RecordRequest<R> form(Class<R> type) {
        return RecordRequest.of(type, embedded.method(), embedded.path());
    }

    private Endpoint<Topics> with(RecordRequest<?> form, Verb<Topics> verb) {
        List<Field<?>> fields = new ArrayList<>(embedded.id().isPresent() ? embedded.fields() : form.fields());
        // Every read from Kafka is current, so it meets any consistency that a client asks for.
        Freshness.fields(embedded).stream().skip(embedded.fields().size()).forEach(fields::add);
        return embedded.with(fields, embedded.id(), verb);
    }

    /** A request with the tenant of the mirrors. */
    private record Mirrored(Request request) implements Request {
        @Override
        public int tenant() {
            return MIRROR_TENANT;
        }

        @Override
        public boolean isAbandoned() {
            return request.isAbandoned();
        }

        @Override
        public boolean writes(int format) {
            return request.writes(format);
        }

        @Override
        public long timeNanos() {
            return request.timeNanos();
        }

        @Override
        public <T> T get(Field<T> field) {
            return request.get(field);
        }

        @Override
        public <T> Optional<T> find(Field<T> field) {
            return request.find(field);
        }

        @Override
        public <T extends SharedTable> T shared(Class<T> type) {
            return request.shared(type);
        }
    }
}
