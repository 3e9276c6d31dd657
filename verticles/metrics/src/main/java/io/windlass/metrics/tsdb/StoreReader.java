package io.windlass.metrics.tsdb;

import io.windlass.metrics.promql.Labels;
import io.windlass.metrics.promql.Matcher;
import io.windlass.metrics.promql.SampleBudget;
import io.windlass.metrics.promql.Series;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** Reads the samples of a store. Any thread; holds its lock only to look at the head. */
final class StoreReader {
    /** The most samples of one series in a copy, which must fit one message. */
    private static final int COPIED_MAX = 500_000;

    /** The number of series whose heads are copied under the lock at a time. */
    private static final int SLICE = 1_024;

    private final Object lock;
    private final SeriesIndex index;
    private final Blocks blocks;

    StoreReader(Object lock, SeriesIndex index, Blocks blocks) {
        this.lock = lock;
        this.index = index;
        this.blocks = blocks;
    }

    List<Series> select(
            List<Matcher> matchers, long fromMillis, long toMillis, SampleBudget budget) {
        return HistogramParts.joined(
                read(index.select(matchers), fromMillis, toMillis, budget, true));
    }

    private List<Series> read(
            List<StoredSeries> wanted,
            long fromMillis,
            long toMillis,
            SampleBudget budget,
            boolean isFilled) {
        List<Series> found = new ArrayList<>();
        for (int start = 0; start < wanted.size(); start += SLICE) {
            List<StoredSeries> slice =
                    wanted.subList(start, Math.min(wanted.size(), start + SLICE));
            found.addAll(
                    blocks.reading(() -> readSlice(slice, fromMillis, toMillis, budget, isFilled)));
        }
        return found;
    }

    private List<Series> readSlice(
            List<StoredSeries> wanted,
            long fromMillis,
            long toMillis,
            SampleBudget budget,
            boolean isFilled) {
        List<HeadView> heads = new ArrayList<>(wanted.size());
        List<SampleBlock> files;
        synchronized (lock) {
            files = blocks.all();
            for (StoredSeries series : wanted) {
                heads.add(HeadView.of(series));
            }
        }
        SampleReading reading = new SampleReading(files, fromMillis, toMillis, budget, isFilled);
        List<Series> answer = new ArrayList<>();
        for (int i = 0; i < wanted.size(); i++) {
            reading.read(wanted.get(i), heads.get(i)).ifPresent(answer::add);
        }
        return answer;
    }

    List<Labels> labels(List<Matcher> matchers, long fromMillis, long toMillis) {
        List<StoredSeries> found = index.select(matchers);
        return blocks.reading(() -> labelsWithin(found, fromMillis, toMillis));
    }

    private List<Labels> labelsWithin(List<StoredSeries> found, long fromMillis, long toMillis) {
        BitSet present = new BitSet();
        List<SampleBlock> files;
        synchronized (lock) {
            files = blocks.all();
            for (StoredSeries series : found) {
                if (series.isHeld(fromMillis, toMillis)) {
                    present.set(series.id);
                }
            }
        }
        for (SampleBlock block : files) {
            if (block.name().touches(fromMillis, toMillis)) {
                block.series(present::set);
            }
        }
        return found.stream()
                .filter(series -> present.get(series.id))
                .map(series -> series.isPart ? HistogramParts.whole(series.labels) : series.labels)
                .distinct()
                .toList();
    }

    StoreCopy copy(int after, long fromMillis) {
        WriteRequestBuilder writer = new WriteRequestBuilder();
        int last = after;
        for (StoredSeries series : index.all()) {
            if (series.id <= after) {
                continue;
            }
            if (writer.length() > WriteRequest.MESSAGE_BYTES) {
                return new StoreCopy(writer.finish(), last, false);
            }
            copy(series, fromMillis, writer);
            last = series.id;
        }
        return new StoreCopy(writer.finish(), last, true);
    }

    private void copy(StoredSeries series, long fromMillis, WriteRequestBuilder writer) {
        SampleBudget budget = new SampleBudget(Long.MAX_VALUE);
        for (Series one : read(List.of(series), fromMillis, Long.MAX_VALUE, budget, false)) {
            writer.series(series);
            for (int i = Math.max(0, one.size() - COPIED_MAX); i < one.size(); i++) {
                writer.sample(one.time(i), one.value(i));
            }
        }
    }

    long newest() {
        long newest = 0;
        List<StoredSeries> all = index.all();
        synchronized (lock) {
            for (SampleBlock block : blocks.all()) {
                newest = Math.max(newest, block.name().day() * BlockName.DAY_MILLIS);
            }
            for (StoredSeries series : all) {
                if (series.head != null) {
                    newest = Math.max(newest, series.head.last());
                }
            }
        }
        return newest;
    }
}
