package io.windlass.features.queue.topics;

import io.windlass.features.queue.batch.Batch;
import io.windlass.features.queue.batch.LoggedBatch;
import io.windlass.features.queue.state.TimeBounds;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.index.LaneIndex;
import io.windlass.features.queue.state.topic.BatchLocation;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.spi.queue.KeyedValue;
import io.windlass.kernel.spi.queue.Unpacker;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the first message of a lane whose timestamp is at least {@code timeMillis}. It goes to and
 * fro between the loop, which has the rows, and the log's worker.
 *
 * @param then continues on the loop with the result
 */
public record TimeSearch(Unpacker unpacker, TopicPartition.Id lane, long timeMillis, Ending then) {
    private static final int BATCHES_MAX = 256;
    private static final int BYTES_WANTED = 1 << 20;

    /** A message that was found. */
    public record Hit(long offset, long timeMillis) {}

    /** The rest of a question. */
    @FunctionalInterface
    public interface Ending {
        Finding<Topics> with(Topics rows, Optional<Hit> hit);
    }

    /** Finds the first message with the highest timestamp. */
    public static Finding<Topics> highest(Topics rows, Unpacker unpacker, TopicPartition lane, Ending then) {
        // The message that gave a run its bound may be gone, so lower bounds are tried in turn.
        List<Long> bounds = Stream.concat(
                        rows.timestamps.runs(lane).stream().map(TimeBounds.Run::maxMillis), Stream.of(0L))
                .filter(bound -> bound >= 0 && bound < Long.MAX_VALUE)
                .distinct()
                .sorted(Comparator.reverseOrder())
                .toList();
        return new TimeSearch(unpacker, lane.id(), 0, then).highest(rows, bounds);
    }

    private Finding<Topics> highest(Topics rows, List<Long> bounds) {
        if (bounds.isEmpty()) {
            return then.with(rows, Optional.empty());
        }
        Ending next = (later, hit) ->
                hit.isPresent() ? higher(later, hit.get()) : highest(later, bounds.subList(1, bounds.size()));
        return new TimeSearch(unpacker, lane, bounds.get(0), next).from(rows, 0);
    }

    private Finding<Topics> higher(Topics rows, Hit best) {
        if (best.timeMillis == Long.MAX_VALUE) {
            return then.with(rows, Optional.of(best));
        }
        Ending next = (later, hit) -> hit.isPresent() ? higher(later, hit.get()) : then.with(later, Optional.of(best));
        return new TimeSearch(unpacker, lane, best.timeMillis + 1, next).from(rows, best.offset + 1);
    }

    /** Searches from {@code offset} on. */
    public Finding<Topics> from(Topics rows, long offset) {
        Optional<TopicPartition> found = rows.lane(lane);
        long first = Math.max(offset, found.map(TopicPartition::start).orElse(0L));
        Optional<TimeBounds.Run> run = found.stream()
                .filter(one -> first < rows.stableEnd(one))
                .flatMap(one -> rows.timestamps.runs(one).stream())
                .filter(one -> one.to() > first && one.maxMillis() >= timeMillis)
                .findFirst();
        // An empty trace keeps the stack flat in a request for many partitions.
        return run.isEmpty()
                ? QueueLog.trace(log -> later -> then.with(later, Optional.empty()))
                : in(rows, found.get(), run.get(), Math.max(first, run.get().from()));
    }

    private Finding<Topics> in(Topics rows, TopicPartition found, TimeBounds.Run run, long offset) {
        long arrivalNanos = run.arrivalNanos(timeMillis);
        LaneIndex byArrival = rows.indexes.since(found, arrivalNanos);
        LaneIndex byOffset = rows.indexes.from(found, offset, BATCHES_MAX);
        return MessageDecoder.trace(unpacker, BYTES_WANTED, reader -> {
            long arrived = byArrival
                    .since(reader.log(), arrivalNanos)
                    .map(BatchLocation::offset)
                    .orElse(run.to());
            if (arrived > offset) {
                return later -> from(later, Math.min(arrived, run.to()));
            }
            Scan scan = new Scan(reader, timeMillis, offset);
            byOffset.walk(reader.log(), offset, place -> place.offset() < run.to() && scan.visit(place));
            // A walk that has met no batch has passed the rest of the run.
            long next = scan.next > offset ? scan.next : run.to();
            return later -> scan.hit.isPresent() ? then.with(later, scan.hit) : from(later, next);
        });
    }

    /** Looks at consecutive batches, and decodes those whose header does not rule them out. */
    private static final class Scan {
        private final MessageDecoder reader;
        private final long timeMillis;
        private Optional<Hit> hit = Optional.empty();
        private long next;
        private int batches;

        Scan(MessageDecoder reader, long timeMillis, long offset) {
            this.reader = reader;
            this.timeMillis = timeMillis;
            this.next = offset;
        }

        /** Returns whether the next batch is wanted. */
        boolean visit(BatchLocation place) {
            LoggedBatch logged = reader.log().batch(place);
            Batch batch = logged.batch();
            long end = logged.end();
            // Earlier versions stored batches that left their highest timestamp out.
            boolean isOlder = batch.maxTimestampMillis() >= 0 && batch.maxTimestampMillis() < timeMillis;
            next = Math.max(next, isOlder ? end : reader.read(place, Math.max(next, place.offset()), this::look));
            return hit.isEmpty() && next >= end && !reader.isFull() && ++batches < BATCHES_MAX;
        }

        private boolean look(long offset, KeyedValue message) {
            if (message.timeMillis() >= timeMillis) {
                hit = Optional.of(new Hit(offset, message.timeMillis()));
            }
            return hit.isEmpty();
        }
    }
}
