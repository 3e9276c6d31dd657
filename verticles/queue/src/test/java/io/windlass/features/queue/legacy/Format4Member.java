package io.windlass.features.queue.legacy;

import io.windlass.features.queue.groups.Acknowledge;
import io.windlass.features.queue.groups.GroupCleanup;
import io.windlass.features.queue.groups.Leave;
import io.windlass.features.queue.http.GroupEndpoints;
import io.windlass.features.queue.state.Deliveries;
import io.windlass.features.queue.state.Delivery;
import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.Receipt;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.topic.Spreading;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.Unpacker;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Polls and leaves as the edge did in format 4, so that a test gets the rows and events of that format. */
public final class Format4Member {
    /** The endpoint of a poll, for a queue without spread topics. */
    public static final Endpoint<Topics> POLL =
            GroupEndpoints.all(SpanRound.over(new LogSource(Unpacker.NONE)), Spreading.NONE).stream()
                    .filter(one -> one.path().endsWith("/poll"))
                    .findFirst()
                    .orElseThrow();

    private Format4Member() {}

    /** Removes a member of a queue with one log, and gives its messages back with a nack. */
    public static Plan<Topics> leave(Group.Id group, String member) {
        FindHeld held = new FindHeld(group, Delivery.holderOf(member));
        return logs -> Plan.submit(Route.at(0), new Leave(group, List.of(member), false))
                .transform(answer -> GroupCleanup.windUp(logs, held, answer));
    }

    private record FindHeld(Group.Id group, long holder) implements RowLookup<Topics, Optional<Acknowledge>> {
        @Override
        public Optional<Acknowledge> read(Topics rows, Moment now) {
            List<Receipt> held = rows.readers.progressOf(rows.readers.group(group)).stream()
                    .flatMap(progress ->
                            rows.name(progress.id().lane()).stream().flatMap(lane -> receipts(rows, progress, lane)))
                    .limit(Deliveries.BATCH_MAX)
                    .toList();
            return Optional.of(new Acknowledge(group, held, false, 0, "its member has left"))
                    .filter(any -> !held.isEmpty());
        }

        private Stream<Receipt> receipts(Topics rows, Progress progress, Broker.NamedPartition lane) {
            return progress.spans().stream()
                    .filter(span -> rows.readers.spans.holder(progress, span) == holder)
                    .flatMap(span -> span.offsets()
                            .mapToObj(
                                    offset -> new Receipt(lane.topic(), lane.partition(), offset, span.deliveries())));
        }
    }
}
