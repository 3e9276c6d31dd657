package io.windlass.features.queue.state;

import io.windlass.features.queue.state.index.IndexNode;
import io.windlass.features.queue.state.topic.BatchLocation;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.features.queue.state.topic.TopicRow;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.TableSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Bounds on the timestamps of messages, which the index lacks: it has the times of arrival. A lane
 * is cut into a bounded number of {@link Run}s. A search by time skips the runs whose messages are
 * all older, and in the others the batches that came too early.
 */
public final class TimeBounds {
    private static final int RUN_BATCHES = 256;
    private static final int RUNS_MAX = 256;

    private static final RecordTable<TopicPartition.Id, Newest> NEWEST =
            RecordTable.of("newest-timestamps", TopicPartition.Id.class, Newest.class);
    private static final RecordTable<TopicPartition.Id, Older> OLDER =
            RecordTable.of("older-timestamps", TopicPartition.Id.class, Older.class);
    static final List<RowType<?>> TABLES = List.of(NEWEST, OLDER);

    /** Later than any arrival, and far from an overflow. */
    private static final long FAR_MILLIS = 1L << 60;

    /** The lead that is assumed of the clocks of producers where nothing was recorded. */
    private static final long ASSUMED_LEAD_MILLIS = 60_000;

    private final Topics topics;
    private final Records<TopicPartition.Id, Newest> newest;
    private final Records<TopicPartition.Id, Older> older;

    /**
     * Consecutive batches with the offsets {@code [from, to)}.
     *
     * @param maxMillis no timestamp is higher
     * @param leadMillis no timestamp is further ahead of its arrival
     */
    public record Run(long from, long to, long batches, long maxMillis, long leadMillis) {
        private Run and(Run next) {
            return new Run(
                    from,
                    next.to,
                    batches + next.batches,
                    Math.max(maxMillis, next.maxMillis),
                    Math.max(leadMillis, next.leadMillis));
        }

        /** The earliest arrival of a message with a timestamp of {@code timeMillis} or more. */
        public long arrivalNanos(long timeMillis) {
            return BatchLocation.nanos(Math.min(timeMillis, FAR_MILLIS) - leadMillis);
        }
    }

    record Newest(TopicPartition.Id lane, Run run) implements TopicRow {
        @Override
        public int topicNumber() {
            return lane.topic();
        }
    }

    record Older(
            TopicPartition.Id lane,
            @Property(value = "The runs.", max = RUNS_MAX) List<Run> runs) implements TopicRow {
        @Override
        public int topicNumber() {
            return lane.topic();
        }
    }

    TimeBounds(TableSource source, Topics topics) {
        this.topics = topics;
        this.newest = NEWEST.in(source);
        this.older = OLDER.in(source);
    }

    /**
     * Notes a batch of {@code count} offsets. Released events must change the rows that their
     * release changed, so this begins when the lane has met format 3.
     */
    public void add(TopicPartition lane, BatchLocation place, int count, long maxMillis) {
        Optional<Run> last = newest.find(lane.id()).map(Newest::run);
        if (last.isEmpty() && !topics.configs.has(lane.id().topic()) && !topics.indexes.isStored(lane)) {
            return;
        }
        long lead = Math.max(-1, Math.min(maxMillis, FAR_MILLIS)) - place.timeMillis();
        Run run = new Run(place.offset(), place.offset() + count, 1, maxMillis, lead);
        if (last.isPresent() && last.get().batches < RUN_BATCHES) {
            run = last.get().and(run);
        } else if (last.isPresent()) {
            close(lane, last.get());
        }
        newest.put(new Newest(lane.id(), run));
    }

    private void close(TopicPartition lane, Run last) {
        List<Run> runs = new ArrayList<>(older.find(lane.id()).map(Older::runs).orElse(List.of()));
        runs.removeIf(run -> run.to <= lane.start());
        runs.add(last);
        if (runs.size() > RUNS_MAX) {
            int smallest = IntStream.range(1, runs.size())
                    .boxed()
                    .min(Comparator.comparingLong(i -> runs.get(i - 1).batches + runs.get(i).batches))
                    .orElseThrow();
            Run second = runs.remove(smallest);
            runs.set(smallest - 1, runs.get(smallest - 1).and(second));
        }
        older.put(new Older(lane.id(), runs));
    }

    /** Runs that cover the messages of a lane, in order. */
    public List<Run> runs(TopicPartition lane) {
        List<Run> runs = new ArrayList<>(older.find(lane.id()).map(Older::runs).orElse(List.of()));
        newest.find(lane.id()).map(Newest::run).ifPresent(runs::add);
        long known = runs.isEmpty() ? lane.end() : runs.get(0).from;
        if (known > lane.start()) {
            boolean isShort = !topics.indexes.isStored(lane) && lane.fullPages() <= IndexNode.PAGES;
            runs.add(0, new Run(lane.start(), known, 0, Long.MAX_VALUE, isShort ? FAR_MILLIS : ASSUMED_LEAD_MILLIS));
        }
        return runs;
    }

    void remove(TopicPartition.Id lane) {
        newest.removeIfPresent(lane);
        removeOlder(lane);
    }

    void removeOlder(TopicPartition.Id lane) {
        older.removeIfPresent(lane);
    }
}
