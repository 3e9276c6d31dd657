package io.windlass.features.queue.topics;

import io.windlass.features.queue.batch.BatchException;
import io.windlass.features.queue.batch.LoggedBatch;
import io.windlass.features.queue.batch.RecordBatchReader;
import io.windlass.features.queue.state.TimeBounds;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.index.LaneIndex;
import io.windlass.features.queue.state.topic.BatchLocation;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.query.Finding;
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
    private static final int SCANNED_BYTES_MAX = 1 << 20;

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
        return QueueLog.trace(log -> {
            long arrived = byArrival
                    .since(log, arrivalNanos)
                    .map(BatchLocation::offset)
                    .orElse(run.to());
            if (arrived > offset) {
                return later -> from(later, Math.min(arrived, run.to()));
            }
            Scan scan = new Scan(log, unpacker, timeMillis, offset);
            byOffset.walk(log, offset, place -> place.offset() < run.to() && scan.visit(place));
            // A walk that has met no batch has passed the rest of the run.
            long next = scan.next > offset ? scan.next : run.to();
            return later -> scan.hit.isPresent() ? then.with(later, scan.hit) : from(later, next);
        });
    }

    /** Looks at consecutive batches, and at the timestamps of those whose header does not rule them out. */
    private static final class Scan {
        private final QueueLog log;
        private final Unpacker unpacker;
        private final long timeMillis;
        private Optional<Hit> hit = Optional.empty();
        private long next;
        private int batches;
        private long bytes;

        Scan(QueueLog log, Unpacker unpacker, long timeMillis, long offset) {
            this.log = log;
            this.unpacker = unpacker;
            this.timeMillis = timeMillis;
            this.next = offset;
        }

        /** Returns whether the next batch is wanted. */
        boolean visit(BatchLocation place) {
            LoggedBatch stored = log.stored(place);
            long maxMillis = stored.batch().maxTimestampMillis();
            // Earlier versions stored batches that left their highest timestamp out.
            if (place.isVisible() && (maxMillis < 0 || maxMillis >= timeMillis)) {
                hit = search(log.batch(place));
            }
            next = Math.max(next, stored.end());
            return hit.isEmpty() && bytes < SCANNED_BYTES_MAX && ++batches < BATCHES_MAX;
        }

        /** A batch that an earlier version has stored unchecked ends where it is damaged. */
        private Optional<Hit> search(LoggedBatch logged) {
            try (RecordBatchReader records = new RecordBatchReader(logged.batch(), unpacker)) {
                for (int left = logged.batch().count(); left > 0; left--) {
                    bytes += records.next();
                    long offset = logged.offset() + records.offsetDelta();
                    if (offset >= next && records.timestampMillis() >= timeMillis) {
                        return Optional.of(new Hit(offset, records.timestampMillis()));
                    }
                    records.skip();
                }
            } catch (BatchException unreadable) {
                if (unreadable.isTooLarge()) {
                    throw new QueueLog.RefusedException(unreadable.refusal());
                }
            }
            return Optional.empty();
        }
    }
}
