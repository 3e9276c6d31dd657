package io.windlass.features.queue.http;

import static io.windlass.kernel.endpoint.Endpoint.Scope.OPERATE;
import static io.windlass.kernel.endpoint.Endpoint.Scope.READ;

import io.windlass.features.queue.groups.Acknowledge;
import io.windlass.features.queue.groups.Acknowledged;
import io.windlass.features.queue.groups.Extend;
import io.windlass.features.queue.groups.GroupCleanup;
import io.windlass.features.queue.groups.GroupPlans;
import io.windlass.features.queue.groups.Leave;
import io.windlass.features.queue.groups.OffsetsSet;
import io.windlass.features.queue.groups.SetOffsets;
import io.windlass.features.queue.state.BoundReceipt;
import io.windlass.features.queue.state.Delivery;
import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.QueueCommand;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.topic.Spreading;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.workers.EndLeases;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Rejected;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.NameHolder;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.field.Result;
import io.windlass.kernel.field.Shapes;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordEndpoint;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.Optional;

/** The HTTP endpoints of consumer groups. */
public final class GroupEndpoints {
    private static final String GROUP = "/v1/groups/{group}";

    /** The maximum length of a client's reason. */
    static final int REASON_CHARS_MAX = 200;

    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    /** Room for 1,000 offsets or receipts of topics with the longest names. */
    private static final int BODY_BYTES_MAX = 512 << 10;

    private GroupEndpoints() {}

    /** The receipts of a request. */
    @Retention(RetentionPolicy.RUNTIME)
    @Property(value = "Receipts of messages.", example = "[\"orders-0-0-1\"]", type = ReceiptsType.class)
    @interface Receipts {}

    /** A request about delivered messages. */
    public interface Settlement {
        Group.Id group();

        List<String> receipts();

        /** The command for the receipts of one log. */
        QueueCommand command(List<BoundReceipt> part);

        default Plan<Topics> plan(Spreading spread) {
            return GroupPlans.settle(group(), receipts(), this::command, spread);
        }
    }

    /** A request for more time. */
    public record ExtendRequest(
            Group.Id group,
            @Receipts List<String> receipts,

            @Property(
                    value = "The visibility timeout in seconds, from now.",
                    example = "30",
                    min = 1,
                    max = 43_200,
                    defaultValue = "30")
            int visibleSeconds)
            implements Settlement {
        @Override
        public QueueCommand command(List<BoundReceipt> part) {
            return new Extend(group, part, visibleSeconds * NANOS_PER_SECOND);
        }
    }

    /** A request to remove a member. */
    public record LeaveRequest(
            Group.Id group,

            @Property(value = "The member id.", example = "m1")
            String member) {
        /** A member whose session has ended can still leave, as long as it holds messages. */
        public Step<Topics, Answer> run(int count, Spreading spread) {
            Logs logs = new Logs(group.tenant(), count, spread);
            EndLeases.FindLeases held = new EndLeases.FindLeases(group, Delivery.holderOf(member));
            Answer left = Answer.done(out -> out.text("member", member));
            return Plan.submit(Route.at(logs.of(group.group())), new Leave(group, List.of(member), false))
                    .recover(refusal -> refusal instanceof Rejected
                            ? logs.readAll(held)
                                    .then(found -> found.stream().anyMatch(Optional::isPresent)
                                            ? Plan.done(Plan.OK)
                                            : Plan.refuse(refusal))
                            : Plan.refuse(refusal))
                    .then(() -> GroupCleanup.windUp(logs.count(), held, left));
        }
    }

    /** A request to acknowledge messages. */
    public record AckRequest(Group.Id group, @Receipts List<String> receipts) implements Settlement {
        @Override
        public QueueCommand command(List<BoundReceipt> part) {
            return new Acknowledge(group, List.of(), true, 0, "").of(part);
        }
    }

    /** A request to redeliver messages. */
    public record NackRequest(
            Group.Id group,
            @Receipts List<String> receipts,

            @Property(
                    value = "The seconds until they are redelivered.",
                    example = "5",
                    max = 43_200,
                    defaultValue = "0")
            int delaySeconds,

            @Property(
                    value = "Any text. A dead letter keeps its first 200 characters.",
                    example = "the printer has no paper",
                    type = StoredText.class)
            Optional<String> reason)
            implements Settlement {
        @Override
        public QueueCommand command(List<BoundReceipt> part) {
            int[] start = reason.orElse("").codePoints().limit(REASON_CHARS_MAX).toArray();
            return new Acknowledge(
                            group,
                            List.of(),
                            false,
                            delaySeconds * NANOS_PER_SECOND,
                            new String(start, 0, start.length))
                    .of(part);
        }
    }

    /** A request to set a group's offsets. */
    public record OffsetsRequest(
            Group.Id group,

            @Property(value = "One for each partition.", max = 1_000)
            List<Wanted> offsets) {
        public SetOffsets command() {
            return SetOffsets.byOutsider(
                    group, offsets.stream().map(Wanted::parsed).toList());
        }
    }

    /** An offset in a partition. */
    record Wanted(
            @Property(value = "The topic.", example = "orders")
            String topic,

            @Property(value = "The partition.", example = "0", max = Topic.PARTITIONS_MAX - 1)
            int partition,

            @Property(value = "A number, earliest or latest.", example = "17", type = OffsetType.class)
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

    public static List<Endpoint<Topics>> all(PollRound.Runner polls, Spreading spread) {
        return List.of(
                Endpoints.runs(
                        post(807, "/poll", "Polls the next messages for a member of a consumer group"),
                        PollRequest.class,
                        RecordEndpoint.result(Polled.class),
                        (read, request) -> Poll.plan(read, polls, spread.in(request), request)),
                settles(post(808, "/ack", "Acknowledges messages"), AckRequest.class, spread),
                settles(
                        post(809, "/nack", "Negatively acknowledges messages, so that they are redelivered"),
                        NackRequest.class,
                        spread),
                settles(
                        post(831, "/extend", "Restarts the visibility timeout of messages"),
                        ExtendRequest.class,
                        spread),
                Endpoints.runs(
                        post(832, "/leave", "Removes a member from a consumer group"),
                        LeaveRequest.class,
                        Result.of(Result.Member.of("member", Shapes.text("m1"))),
                        (read, request) -> logs -> read.run(logs, spread)),
                Endpoints.runs(
                        RecordEndpoint.get(833, "/v1/groups", READ, "Lists the consumer groups"),
                        ListGroups.class,
                        RecordEndpoint.result(ListGroups.Page.class),
                        (read, request) -> logs -> read.run(spread.founded(logs))),
                Endpoints.runs(
                                post(810, "/offsets", "Resets the offsets of a consumer group"),
                                OffsetsRequest.class,
                                OffsetsSet.RESULT,
                                (read, request) -> GroupPlans.reset(read.command(), spread.in(request)))
                        .withBody(BODY_BYTES_MAX),
                RecordEndpoint.get(811, GROUP, READ, "Describes a consumer group with its offsets and lag")
                        .reads(
                                Group.Id.class,
                                GroupState.class,
                                (id, request) ->
                                        logs -> new ShowGroup(id).read(logs).map(Answer::done)),
                Endpoints.runs(
                        RecordEndpoint.delete(
                                816, GROUP, OPERATE, "Deletes a consumer group without members, with its offsets"),
                        Group.Id.class,
                        Result.of(Result.Member.of("group", Shapes.text("shipping"))),
                        (id, request) -> remove(id, spread)));
    }

    /** Deletes a group with its dead letters. */
    public static Plan<Topics> remove(Group.Id id, Spreading spread) {
        return logs -> GroupPlans.remove(id, spread)
                .begin(logs)
                .then(answer -> GroupCleanup.windUp(logs, new GroupCleanup.FindObsolete(), answer));
    }

    private static RecordEndpoint post(int number, String action, String summary) {
        return RecordEndpoint.post(number, GROUP + action, READ, summary);
    }

    private static Endpoint<Topics> settles(RecordEndpoint head, Class<? extends Settlement> type, Spreading spread) {
        return Endpoints.runs(head, type, Acknowledged.RESULT, (read, request) -> read.plan(spread.in(request)))
                .withBody(BODY_BYTES_MAX);
    }
}
