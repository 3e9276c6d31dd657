package io.windlass.features.queue.http;

import io.windlass.base.wire.Id128;
import io.windlass.features.queue.groups.DeleteLetters;
import io.windlass.features.queue.groups.Redrive;
import io.windlass.features.queue.groups.Redriven;
import io.windlass.features.queue.state.Deliveries;
import io.windlass.features.queue.state.Delivery;
import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.topic.Spreading;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.field.Result;
import io.windlass.kernel.field.Shapes;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.spi.queue.Unpacker;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** The HTTP endpoints of dead letters. */
public final class LetterEndpoints {
    private static final String PATH = "/v1/topics/{topic}/dead-letters";

    private LetterEndpoints() {}

    /** A request to redeliver dead letters. */
    public record RedriveRequest(
            Topic.Id topic,

            @Property(
                    value = "The reason, for the audit trail.",
                    example = "the printer has paper again",
                    max = GroupEndpoints.REASON_CHARS_MAX)
            String reason,

            @Property(value = "Only the dead letters of this consumer group.", example = "shipping")
            Optional<String> group) {
        public Step<Topics, Answer> run(int logs, Spreading spread) {
            return new LetterSweep(
                            topic, spread, new FindLetters(this), ids -> new Redrive(topic, reason, ids), "redriven")
                    .run(0, logs, 0);
        }
    }

    /** A request to delete dead letters. */
    public record DeleteRequest(
            Topic.Id topic,

            @Property(value = "Only the dead letters of this consumer group.", example = "shipping")
            Optional<String> group,

            @Property(value = "Only those of this partition.", example = "0", max = Topic.PARTITIONS_MAX - 1)
            Optional<Integer> partition,

            @Property(value = "Only those with this offset.", example = "1")
            Optional<Long> offset)
            implements Lookup<Topics, Letters> {
        public Step<Topics, Answer> run(int logs, Spreading spread) {
            return new LetterSweep(topic, spread, this, DeleteLetters::new, "deleted").run(0, logs, 0);
        }

        @Override
        public Finding<Topics> ask(Topics committed, Moment now, Consumer<Letters> found) {
            return find(committed, topic, group, lanes -> select(committed.deliveries, lanes), found);
        }

        private List<Delivery.Id> select(Deliveries rows, Stream<Progress.Id> all) {
            Stream<Progress.Id> lanes = all.filter(id -> partition.orElse(id.partition()) == id.partition());
            if (offset.isEmpty()) {
                return rows.letters.oldest(lanes, 0, lane -> Deliveries.BATCH_MAX, Deliveries.BATCH_MAX);
            }
            return lanes.map(lane -> lane.at(offset.get()))
                    .filter(id -> rows.dead(id).isPresent() && !rows.isObsolete(id))
                    .limit(Deliveries.BATCH_MAX)
                    .toList();
        }
    }

    public static List<Endpoint<Topics>> all(Unpacker unpacker, Spreading spread) {
        return List.of(
                list(unpacker, spread),
                RecordEndpoint.get(
                                839,
                                "/v1/dead-letter-topics",
                                Endpoint.Scope.READ,
                                "Counts the topics with dead letters")
                        .reads(
                                LetterTopics.class,
                                LetterTopics.LetterTopicCount.class,
                                (asked, request) -> asked.plan()),
                redrive(spread).unrepeatable(),
                Endpoints.runs(
                                RecordEndpoint.delete(
                                        835, PATH, Endpoint.Scope.OPERATE, "Deletes up to 1,000 dead letters"),
                                DeleteRequest.class,
                                Result.of(Result.Member.of("deleted", Shapes.whole(0, 1))),
                                (read, request) -> logs -> read.run(logs, spread))
                        .unrepeatable());
    }

    private static Endpoint<Topics> list(Unpacker unpacker, Spreading spread) {
        return RecordEndpoint.get(812, PATH, Endpoint.Scope.READ, "Lists the dead letters of a topic")
                .reads(
                        ReadLetters.Wanted.class,
                        ReadLetters.Page.class,
                        (wanted, request) -> new ReadLetters(wanted, unpacker, spread.in(request)));
    }

    private static Endpoint<Topics> redrive(Spreading spread) {
        return Endpoints.runs(
                RecordEndpoint.post(
                        813,
                        PATH + "/redrive",
                        Endpoint.Scope.OPERATE,
                        "Redrives up to 1,000 dead letters to their consumer groups"),
                RedriveRequest.class,
                Redriven.RESULT,
                (read, request) -> logs -> read.run(logs, spread));
    }

    record Letters(List<Delivery.Id> ids, boolean isSpread) {}

    private record FindLetters(RedriveRequest read) implements Lookup<Topics, Letters> {
        @Override
        public Finding<Topics> ask(Topics committed, Moment now, Consumer<Letters> found) {
            // A group without room must not use up the places of the others.
            return find(
                    committed,
                    read.topic,
                    read.group,
                    lanes -> committed.deliveries.letters.oldest(
                            lanes, 0, lane -> Redrive.room(committed, lane), Deliveries.BATCH_MAX),
                    found);
        }
    }

    private static Finding<Topics> find(
            Topics committed,
            Topic.Id id,
            Optional<String> group,
            Function<Stream<Progress.Id>, List<Delivery.Id>> selection,
            Consumer<Letters> found) {
        Optional<Topic> topic = committed.topics.find(id);
        if (topic.isEmpty()) {
            return new Finding.Found<>(Answer.rejected(QueueRejection.TOPIC_NOT_FOUND));
        }
        Optional<Id128> code = group.map(name -> new Group.Id(id.tenant(), name).code());
        List<Delivery.Id> ids = selection.apply(committed
                .deliveries
                .letters
                .lanes(topic.get())
                .filter(lane -> code.isEmpty() || code.get().equals(lane.group())));
        return Lookup.done(found, new Letters(ids, committed.spreads.has(topic.get())));
    }
}
