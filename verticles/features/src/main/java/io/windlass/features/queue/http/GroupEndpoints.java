package io.windlass.features.queue.http;

import static io.windlass.kernel.endpoint.Endpoint.Scope.OPERATE;
import static io.windlass.kernel.endpoint.Endpoint.Scope.READ;

import io.windlass.features.queue.groups.Acknowledge;
import io.windlass.features.queue.groups.Acknowledged;
import io.windlass.features.queue.groups.GroupPlans;
import io.windlass.features.queue.groups.OffsetsSet;
import io.windlass.features.queue.groups.SetOffsets;
import io.windlass.features.queue.state.Group;
import io.windlass.features.queue.state.Receipt;
import io.windlass.features.queue.state.SpreadTopics;
import io.windlass.features.queue.state.Topic;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.NameHolder;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.field.Result;
import io.windlass.kernel.field.Shapes;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.spi.queue.Unpacker;
import java.util.List;
import java.util.Optional;

/** The HTTP endpoints of consumer groups. */
public final class GroupEndpoints {
    private static final String GROUP = "/v1/groups/{group}";

    /** The maximum length of a client's reason. */
    static final int REASON_CHARS_MAX = 200;

    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    private GroupEndpoints() {}

    /** A request to acknowledge messages. */
    public record AckRequest(
            Group.Id group,
            @Property(value = "Receipts of messages.", example = "orders-0-0-1", max = 1_000)
                    List<String> receipts) {
        public Acknowledge command() {
            return new Acknowledge(group, parsed(receipts), true, 0, "");
        }
    }

    /** A request to redeliver messages. */
    public record NackRequest(
            Group.Id group,
            @Property(value = "Receipts of messages.", example = "orders-0-0-1", max = 1_000)
                    List<String> receipts,
            @Property(
                            value = "The seconds until they are redelivered.",
                            example = "5",
                            max = 43_200,
                            defaultValue = "0")
                    int delaySeconds,
            @Property(
                            value = "The reason, which a dead letter keeps.",
                            example = "the printer has no paper",
                            max = REASON_CHARS_MAX)
                    Optional<String> reason) {
        public Acknowledge command() {
            return new Acknowledge(
                    group,
                    parsed(receipts),
                    false,
                    delaySeconds * NANOS_PER_SECOND,
                    reason.orElse(""));
        }
    }

    /** A request to set a group's offsets. */
    public record OffsetsRequest(
            Group.Id group,
            @Property(value = "One for each partition.", max = 1_000) List<Wanted> offsets) {
        public SetOffsets command() {
            return SetOffsets.byOutsider(group, offsets.stream().map(Wanted::parsed).toList());
        }
    }

    /** An offset in a partition. */
    record Wanted(
            @Property(value = "The topic.", example = "orders") String topic,
            @Property(value = "The partition.", example = "0", max = Topic.PARTITIONS_MAX - 1)
                    int partition,
            @Property(
                            value = "A number, earliest or latest.",
                            example = "17",
                            type = OffsetType.class)
                    String offset)
            implements NameHolder {
        @Override
        public List<String> names() {
            return List.of(topic);
        }

        SetOffsets.Offset parsed() {
            return new SetOffsets.Offset(topic, partition, OffsetType.number(offset), "");
        }
    }

    public static List<Endpoint<Topics>> all(Unpacker unpacker) {
        PollSource source = new LogSource(unpacker);
        return List.of(
                Endpoints.runs(
                        post(
                                807,
                                "/poll",
                                "Polls the next messages for a member of a consumer group"),
                        PollRequest.class,
                        RecordEndpoint.result(Polled.class),
                        (read, request) ->
                                Poll.plan(read, source, spread(request), request.timeNanos())),
                Endpoints.runs(
                        post(808, "/ack", "Acknowledges messages"),
                        AckRequest.class,
                        Acknowledged.RESULT,
                        (read, request) -> GroupPlans.acknowledge(read.command(), spread(request))),
                Endpoints.runs(
                        post(
                                809,
                                "/nack",
                                "Negatively acknowledges messages, so that they are redelivered"),
                        NackRequest.class,
                        Acknowledged.RESULT,
                        (read, request) -> GroupPlans.acknowledge(read.command(), spread(request))),
                Endpoints.runs(
                        post(810, "/offsets", "Resets the offsets of a consumer group"),
                        OffsetsRequest.class,
                        OffsetsSet.RESULT,
                        (read, request) -> GroupPlans.commit(read.command(), spread(request))),
                Endpoints.gathers(
                        RecordEndpoint.get(
                                811,
                                GROUP,
                                READ,
                                "Describes a consumer group with its offsets and lag"),
                        Group.Id.class,
                        GroupState.class,
                        (id, spread) -> new ShowGroup(id)),
                Endpoints.runs(
                        RecordEndpoint.delete(
                                816,
                                GROUP,
                                OPERATE,
                                "Deletes a consumer group without members, with its offsets"),
                        Group.Id.class,
                        Result.of(Result.Member.of("group", Shapes.text("shipping"))),
                        (id, request) -> GroupPlans.remove(id)));
    }

    private static SpreadTopics spread(Request request) {
        return SpreadTopics.of(request::shared);
    }

    private static RecordEndpoint post(int number, String action, String summary) {
        return RecordEndpoint.post(number, GROUP + action, READ, summary);
    }

    private static List<Receipt> parsed(List<String> words) {
        return words.stream().map(Receipt::of).flatMap(Optional::stream).toList();
    }
}
