package io.windlass.features.queue.kafka;

import io.windlass.features.queue.state.BatchLocation;
import io.windlass.features.queue.state.IndexNode;
import io.windlass.features.queue.state.LaneIndex;
import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.TopicPartition;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.topics.QueueLog;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.spi.queue.Broker;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Reads the batches of one log for a fetch. The index chooses them first; then one pass reads them
 * in log order, so that each frame is read once.
 */
final class FetchBatches {
    /** Bounds the time that one fetch takes from the partition's loop and from the log's reader. */
    private static final int BATCHES_MAX = 4_096;

    private final int tenant;
    private final List<Broker.Wanted> wanted;
    private final Broker.FetchLimits limits;
    private final Consumer<Part> onFound;
    private final List<Choice> choices = new ArrayList<>();
    private int batches;
    private int bytes;

    /**
     * The batches of one log; {@code isShort} if it has some, but fewer bytes than the client waits
     * for.
     */
    private record Part(List<Broker.Found> found, boolean isShort) {}

    private record Fetch(int tenant, List<Broker.Wanted> wanted, Broker.FetchLimits limits)
            implements Lookup<Topics, Part> {
        @Override
        public boolean mayWait() {
            return limits.waitNanos() > 0;
        }

        @Override
        public Finding<Topics> ask(Topics committed, Moment now, Consumer<Part> found) {
            return Logs.areElsewhere(committed, tenant, wanted.stream().map(Broker.Wanted::lane))
                    ? new Finding.Found<>(SharedTable.STALE)
                    : new FetchBatches(this, found).read(committed);
        }
    }

    /** A batch of the log, and its part of the answer. */
    private record Copy(BatchLocation from, ByteBuffer to) {}

    /** The batches for one wanted partition. */
    private static final class Choice {
        private final Broker.Wanted wanted;
        private final List<BatchLocation> places = new ArrayList<>();
        private Optional<QueueRejection> refusal = Optional.empty();
        private Optional<LaneIndex> index = Optional.empty();
        private boolean hasMore;

        Choice(Broker.Wanted wanted) {
            this.wanted = wanted;
        }
    }

    private FetchBatches(Fetch fetch, Consumer<Part> onFound) {
        this.tenant = fetch.tenant;
        this.wanted = fetch.wanted;
        this.limits = fetch.limits;
        this.onFound = onFound;
    }

    /** Fetches from the logs of the wanted partitions; each gets an equal share of the bytes. */
    static Plan.Step<Topics> fromAll(
            Logs logs,
            List<Broker.Wanted> wanted,
            Broker.FetchLimits limits,
            Consumer<List<Broker.Found>> receiver) {
        Map<Integer, List<Broker.Wanted>> parts = logs.split(wanted, Broker.Wanted::lane);
        int bytesMax = limits.bytesMax() / Math.max(1, parts.size());
        var share = new Broker.FetchLimits(limits.bytesMin(), bytesMax, limits.waitNanos());
        Map<Integer, Fetch> fetches = new TreeMap<>();
        parts.forEach((log, part) -> fetches.put(log, new Fetch(logs.tenant(), part, share)));
        return Logs.ask(
                fetches,
                results -> {
                    if (results.values().stream().anyMatch(Part::isShort)) {
                        return fromAll(
                                logs,
                                wanted,
                                new Broker.FetchLimits(0, limits.bytesMax(), 0),
                                receiver);
                    }
                    Map<Integer, List<Broker.Found>> found = new TreeMap<>();
                    results.forEach((log, part) -> found.put(log, part.found));
                    return Logs.tell(
                            receiver,
                            Logs.merge(found, wanted.stream().map(one -> logs.of(one.lane()))));
                });
    }

    private Finding<Topics> read(Topics committed) {
        int room = BATCHES_MAX;
        for (Broker.Wanted one : wanted) {
            Choice choice = choice(committed, one, room);
            choices.add(choice);
            room -= choice.index.map(LaneIndex::batches).orElse(0);
        }
        List<LaneIndex> indexes = choices.stream().flatMap(one -> one.index.stream()).toList();

        if (indexes.stream().anyMatch(LaneIndex::isStored)) {
            return QueueLog.trace(
                    log -> {
                        choices.forEach(choice -> choose(choice, log));
                        return copy(log);
                    });
        }
        choices.forEach(choice -> choose(choice, QueueLog.NO_NODES));
        boolean isWaiting =
                limits.waitNanos() > 0
                        && bytes < limits.bytesMin()
                        && choices.stream().allMatch(one -> one.refusal.isEmpty() && !one.hasMore);
        if (!isWaiting && batches > 0) {
            return QueueLog.trace(this::copy);
        }
        onFound.accept(
                new Part(
                        choices.stream().map(choice -> found(choice, Broker.NOTHING)).toList(),
                        bytes > 0));
        List<TopicPartition.Id> lanes = indexes.stream().map(index -> index.lane().id()).toList();
        return isWaiting
                ? new Finding.Awaited<>(committed.arrivals.in(lanes), limits.waitNanos(), Logs.DONE)
                : new Finding.Found<>(Logs.DONE);
    }

    private Choice choice(Topics committed, Broker.Wanted one, int room) {
        Choice choice = new Choice(one);
        Optional<TopicPartition> lane = committed.lane(tenant, one.lane());
        if (lane.isEmpty()) {
            choice.refusal = Optional.of(QueueRejection.PARTITION_NOT_FOUND);
        } else if (one.offset() < lane.get().start()) {
            choice.refusal = Optional.of(QueueRejection.OFFSET_EXPIRED);
        } else if (one.offset() > lane.get().end()) {
            choice.refusal = Optional.of(QueueRejection.OFFSET_AHEAD);
        } else {
            choice.index = Optional.of(committed.indexes.from(lane.get(), one.offset(), room));
        }
        return choice;
    }

    private void choose(Choice choice, IndexNode.Reader nodes) {
        if (choice.index.isEmpty()) {
            return;
        }
        LaneIndex index = choice.index.get();
        long offset = choice.wanted.offset();
        choice.hasMore = offset < index.lane().end();
        if (bytes > 0 && (bytes >= limits.bytesMax() || batches >= BATCHES_MAX)) {
            return;
        }
        int before = bytes;
        choice.hasMore = index.isPartial();
        index.walk(
                nodes,
                offset,
                place -> {
                    int after = bytes + place.bytes();
                    boolean fits =
                            after <= limits.bytesMax()
                                    && after - before <= choice.wanted.bytesMax()
                                    && batches < BATCHES_MAX;
                    if (!fits && bytes > 0) {
                        choice.hasMore = true;
                        return false;
                    }
                    bytes = after;
                    batches++;
                    return choice.places.add(place);
                });
    }

    private Function<Topics, Finding<Topics>> copy(QueueLog log) {
        List<Copy> copies = new ArrayList<>();
        List<Broker.Found> found = new ArrayList<>();
        for (Choice choice : choices) {
            ByteBuffer all =
                    ByteBuffer.allocate(
                            choice.places.stream().mapToInt(BatchLocation::bytes).sum());
            int at = 0;
            for (BatchLocation place : choice.places) {
                copies.add(new Copy(place, all.slice(at, place.bytes())));
                at += place.bytes();
            }
            found.add(found(choice, all));
        }
        copies.sort(Comparator.comparingLong(copy -> copy.from.sequence()));
        copies.forEach(copy -> log.batch(copy.from).copyTo(copy.to, copy.from.offset()));
        return rows -> Lookup.done(onFound, new Part(found, false));
    }

    private static Broker.Found found(Choice choice, ByteBuffer batches) {
        Optional<TopicPartition> lane = choice.index.map(LaneIndex::lane);
        return new Broker.Found(
                choice.wanted,
                choice.refusal.map(QueueRejection::code),
                lane.map(TopicPartition::start).orElse(-1L),
                lane.map(TopicPartition::end).orElse(-1L),
                batches,
                choice.hasMore);
    }
}
