package io.windlass.features.queue.kafka;

import io.windlass.features.queue.state.BatchLocation;
import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.TopicPartition;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.topics.Sent;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.spi.queue.Broker;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Reads the batches of one log for a fetch. The index chooses them first; then one pass reads them
 * in log order, so that each frame is read once.
 */
final class FetchBatches implements Question<Topics> {
    /** Bounds the time that one fetch takes from the partition's loop and from the log's reader. */
    private static final int BATCHES_MAX = 4_096;

    private final int tenant;
    private final List<Broker.Wanted> wanted;
    private final Broker.FetchLimits limits;
    private final Deque<Broker.Found> found = new ArrayDeque<>();
    private final List<Copy> copies = new ArrayList<>();
    private int bytes;
    private boolean isWaiting;

    /** A batch of the log, and its part of the answer. */
    private record Copy(BatchLocation from, ByteBuffer to) {}

    private FetchBatches(int tenant, List<Broker.Wanted> wanted, Broker.FetchLimits limits) {
        this.tenant = tenant;
        this.wanted = wanted;
        this.limits = limits;
    }

    /** Fetches from the logs of the wanted topics; each gets an equal share of the bytes. */
    static Plan.Step<Topics> fromAll(
            Logs logs,
            List<Broker.Wanted> wanted,
            Broker.FetchLimits limits,
            Consumer<List<Broker.Found>> receiver) {
        Map<Integer, List<Broker.Wanted>> parts = logs.split(wanted, one -> one.lane().topic());
        int bytesMax = limits.bytesMax() / Math.max(1, parts.size());
        var share = new Broker.FetchLimits(limits.bytesMin(), bytesMax, limits.waitNanos());
        Map<Integer, FetchBatches> fetches = new TreeMap<>();
        parts.forEach(
                (log, part) -> fetches.put(log, new FetchBatches(logs.tenant(), part, share)));
        return new Plan.Ask<>(
                new TreeMap<>(fetches),
                Plan.ifAccepted(
                        () -> {
                            if (fetches.values().stream()
                                    .anyMatch(one -> one.isWaiting && one.bytes > 0)) {
                                // The wait ended with fewer bytes than the client wanted.
                                return fromAll(
                                        logs,
                                        wanted,
                                        new Broker.FetchLimits(0, limits.bytesMax(), 0),
                                        receiver);
                            }
                            List<Broker.Found> all = new ArrayList<>();
                            for (Broker.Wanted one : wanted) {
                                all.add(fetches.get(logs.of(one.lane().topic())).found.remove());
                            }
                            return Logs.tell(receiver, all);
                        }));
    }

    @Override
    public Finding<Topics> ask(Topics committed, Moment now) {
        found.clear();
        copies.clear();
        bytes = 0;
        List<TopicPartition.Id> lanes = new ArrayList<>();
        for (Broker.Wanted one : wanted) {
            Optional<TopicPartition> lane = committed.lane(tenant, one.lane());
            lane.map(TopicPartition::id).ifPresent(lanes::add);
            found.add(
                    lane.isPresent()
                            ? choose(committed, lane.get(), one)
                            : refused(one, QueueRejection.PARTITION_NOT_FOUND));
        }
        isWaiting =
                limits.waitNanos() > 0
                        && bytes < limits.bytesMin()
                        && found.stream()
                                .allMatch(one -> one.trouble().isEmpty() && !one.hasMore());
        if (isWaiting) {
            return new Finding.Awaited<>(
                    committed.arrivals.in(lanes), limits.waitNanos(), Logs.DONE);
        }
        if (copies.isEmpty()) {
            return new Finding.Found<>(Logs.DONE);
        }
        return new Finding.Traced<>(
                log -> {
                    copy(log);
                    return rows -> new Finding.Found<>(Logs.DONE);
                });
    }

    private Broker.Found choose(Topics committed, TopicPartition lane, Broker.Wanted one) {
        if (one.offset() < lane.start()) {
            return refused(one, QueueRejection.OFFSET_EXPIRED);
        }
        if (one.offset() > lane.end()) {
            return refused(one, QueueRejection.OFFSET_AHEAD);
        }
        List<BatchLocation> places = new ArrayList<>();
        int before = bytes;
        boolean[] hasMore = new boolean[1];
        committed.walk(
                lane,
                one.offset(),
                place -> {
                    int after = bytes + place.bytes();
                    boolean fits =
                            after <= limits.bytesMax()
                                    && after - before <= one.bytesMax()
                                    && copies.size() + places.size() < BATCHES_MAX;
                    if (!fits && bytes > 0) {
                        hasMore[0] = true;
                        return false;
                    }
                    bytes = after;
                    return places.add(place);
                });
        ByteBuffer batches = ByteBuffer.allocate(bytes - before);
        int at = 0;
        for (BatchLocation place : places) {
            copies.add(new Copy(place, batches.slice(at, place.bytes())));
            at += place.bytes();
        }
        return new Broker.Found(
                one, Optional.empty(), lane.start(), lane.end(), batches, hasMore[0]);
    }

    private static Broker.Found refused(Broker.Wanted one, QueueRejection why) {
        return new Broker.Found(one, Optional.of(why.code()), -1, -1, Broker.NOTHING, false);
    }

    private void copy(LoggedEvents<Topics> log) {
        Map<Long, List<Copy>> byEvent = new TreeMap<>();
        for (Copy copy : copies) {
            byEvent.computeIfAbsent(copy.from.sequence(), none -> new ArrayList<>()).add(copy);
        }
        byEvent.forEach(
                (sequence, all) ->
                        log.readOn(
                                sequence,
                                1,
                                type -> false,
                                logged -> {
                                    for (Copy copy : all) {
                                        Sent.batchAt(copy.from, logged.event())
                                                .copyTo(copy.to, copy.from.offset());
                                    }
                                }));
    }
}
