package io.windlass.features.queue.kafka;

import io.windlass.features.queue.batch.Batch;
import io.windlass.features.queue.batch.EmptyBatches;
import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.index.IndexNode;
import io.windlass.features.queue.state.index.LaneIndex;
import io.windlass.features.queue.state.topic.BatchLocation;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.features.queue.topics.QueueLog;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.ports.MappingLease;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.spi.queue.Broker;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Reads the batches of one log for a fetch. The index chooses them first; then one pass reads them
 * in log order, so that each frame is found once.
 */
final class FetchBatches {
    /** Bounds the time that one fetch takes from the partition's loop and from the log's reader. */
    private static final int BATCHES_MAX = 4_096;

    private final int tenant;
    private final List<Broker.Wanted> wanted;
    private final Broker.FetchLimits limits;
    private final Consumer<Part> onFound;
    private final MappingLease lease;
    private final List<Choice> choices = new ArrayList<>();
    private int batches;

    /** The partitions with messages to fetch. They get equal shares, so that they stay in the same files. */
    private int backlogs;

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
            return ask(committed, now, found, new MappingLease(0));
        }

        @Override
        public Finding<Topics> ask(Topics committed, Moment now, Consumer<Part> found, MappingLease lease) {
            return Logs.areElsewhere(committed, tenant, wanted.stream().map(Broker.Wanted::lane))
                    ? new Finding.Found<>(SharedTable.STALE)
                    : new FetchBatches(this, found, lease).read(committed);
        }
    }

    /** A batch of the log, and its part of the answer. */
    private static final class Load {
        private final BatchLocation place;
        private final List<ByteBuffer> pieces = new ArrayList<>(2);
        private long abortedProducer = Batch.NO_PRODUCER;

        Load(BatchLocation place) {
            this.place = place;
        }
    }

    /** The batches for one wanted partition. */
    private static final class Choice {
        private final Broker.Wanted wanted;
        private final List<Load> loads = new ArrayList<>();
        private Optional<QueueRejection> refusal = Optional.empty();
        private Optional<LaneIndex> index = Optional.empty();
        private boolean hasMore;

        Choice(Broker.Wanted wanted) {
            this.wanted = wanted;
        }
    }

    private FetchBatches(Fetch fetch, Consumer<Part> onFound, MappingLease lease) {
        this.lease = lease;
        this.tenant = fetch.tenant;
        this.wanted = fetch.wanted;
        this.limits = fetch.limits;
        this.onFound = onFound;
    }

    /** Fetches from the logs of the wanted partitions; each gets an equal share of the bytes. */
    static Step<Topics, Answer> fromAll(
            Logs logs,
            List<Broker.Wanted> wanted,
            Broker.FetchLimits limits,
            MappingLease lease,
            Consumer<List<Broker.Found>> receiver) {
        Map<Integer, List<Broker.Wanted>> parts = logs.split(wanted, Broker.Wanted::lane);
        int bytesMax = limits.bytesMax() / Math.max(1, parts.size());
        var share = limits.with(limits.bytesMin(), bytesMax, limits.waitNanos());
        Map<Integer, Fetch> fetches = new TreeMap<>();
        parts.forEach((log, part) -> fetches.put(log, new Fetch(logs.tenant(), part, share)));
        return Plan.readEach(fetches, question -> question.under(lease)).then(results -> {
            if (results.values().stream().anyMatch(Part::isShort)) {
                return fromAll(logs, wanted, limits.with(0, limits.bytesMax(), 0), lease, receiver);
            }
            Map<Integer, List<Broker.Found>> found = new TreeMap<>();
            results.forEach((log, part) -> found.put(log, part.found));
            return Logs.tell(receiver, Logs.merge(found, wanted.stream().map(one -> logs.of(one.lane()))));
        });
    }

    private Finding<Topics> read(Topics committed) {
        int room = BATCHES_MAX;
        for (Broker.Wanted one : wanted) {
            Choice choice = choice(committed, one, room);
            choices.add(choice);
            backlogs += choice.index
                            .filter(index -> one.offset() < index.lane().end())
                            .isPresent()
                    ? 1
                    : 0;
            room -= choice.index.map(LaneIndex::batches).orElse(0);
        }
        List<LaneIndex> indexes =
                choices.stream().flatMap(one -> one.index.stream()).toList();

        if (indexes.stream().anyMatch(LaneIndex::isStored)) {
            return QueueLog.trace(log -> {
                choices.forEach(choice -> choose(choice, log));
                return load(log);
            });
        }
        choices.forEach(choice -> choose(choice, QueueLog.NO_NODES));
        boolean isWaiting = limits.waitNanos() > 0
                && bytes < limits.bytesMin()
                && (bytes > 0 || batches == 0)
                && choices.stream().allMatch(one -> one.refusal.isEmpty() && !one.hasMore);
        if (!isWaiting && batches > 0) {
            return QueueLog.trace(this::load);
        }
        onFound.accept(new Part(choices.stream().map(FetchBatches::found).toList(), bytes > 0));
        List<TopicPartition.Id> lanes =
                indexes.stream().map(index -> index.lane().id()).toList();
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
        long end = limits.isCommitted() ? index.stableEnd() : index.lane().end();
        choice.hasMore = offset < end;
        if (bytes > 0 && (bytes >= limits.bytesMax() || batches >= BATCHES_MAX)) {
            return;
        }
        int before = bytes;
        int share = limits.bytesMax() / Math.max(1, backlogs);
        choice.hasMore &= index.isPartial();
        index.walkAll(nodes, offset, place -> {
            if (Math.max(offset, place.offset()) >= end) {
                choice.hasMore = false;
                return false;
            }
            int after = bytes + (isEmpty(place) ? 0 : place.bytes());
            boolean fits = after <= limits.bytesMax()
                    && after - before <= choice.wanted.bytesMax()
                    && (bytes == before || after - before <= share);
            if (batches >= BATCHES_MAX || (!fits && bytes > 0)) {
                choice.hasMore = true;
                return false;
            }
            bytes = after;
            batches++;
            // Some clients fail on an empty batch beside others. Alone, it takes a consumer past a gap.
            if (choice.loads.size() == 1 && isEmpty(choice.loads.get(0).place)) {
                choice.loads.clear();
            }
            if (choice.loads.isEmpty() || !isEmpty(place)) {
                choice.loads.add(new Load(place));
            }
            return true;
        });
    }

    private boolean isEmpty(BatchLocation place) {
        return place.bytes() == Batch.HEAD || (place.isAborted() && limits.isCommitted() && !limits.listsAborted());
    }

    private Function<Topics, Finding<Topics>> load(QueueLog log) {
        List<Load> all = new ArrayList<>(batches);
        choices.forEach(choice -> all.addAll(choice.loads));
        all.sort(Comparator.comparingLong(load -> load.place.sequence()));
        for (Load load : all) {
            QueueLog.Served served = isEmpty(load.place)
                    ? new QueueLog.Served(log.stored(load.place).header(), List.of())
                    : log.served(load.place, lease);
            Batch start = served.start();
            if (load.place.isAborted() || EmptyBatches.isAbortMarker(start)) {
                load.abortedProducer = start.producer();
            }
            Batch first = isEmpty(load.place) ? EmptyBatches.until(start.baseOffset() + start.offsets()) : start;
            load.pieces.add(first.bytes());
            load.pieces.addAll(served.rest());
        }
        Part part = new Part(choices.stream().map(FetchBatches::found).toList(), false);
        return rows -> Lookup.done(onFound, part);
    }

    private static Broker.Found found(Choice choice) {
        List<ByteBuffer> batches = new ArrayList<>(2 * choice.loads.size());
        List<Broker.Aborted> aborted = new ArrayList<>();
        Set<Long> listed = new HashSet<>();
        for (Load load : choice.loads) {
            batches.addAll(load.pieces);
            if (load.abortedProducer != Batch.NO_PRODUCER && listed.add(load.abortedProducer)) {
                aborted.add(new Broker.Aborted(load.abortedProducer, load.place.offset()));
            }
            if (load.place.tag() == BatchLocation.MARKER) {
                listed.remove(load.abortedProducer);
            }
        }
        Optional<TopicPartition> lane = choice.index.map(LaneIndex::lane);
        return new Broker.Found(
                choice.wanted,
                choice.refusal.map(QueueRejection::code),
                lane.map(TopicPartition::start).orElse(-1L),
                lane.map(TopicPartition::end).orElse(-1L),
                choice.index.map(LaneIndex::stableEnd).orElse(-1L),
                batches,
                choice.hasMore,
                aborted,
                lane.map(one -> one.id().topic()).orElse(0));
    }
}
