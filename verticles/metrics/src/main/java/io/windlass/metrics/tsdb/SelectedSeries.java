package io.windlass.metrics.tsdb;

import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.syntax.Matcher;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The series of a selector in the order of their ids. It reads the labels of those that have left
 * memory one at a time. Used by one thread.
 */
final class SelectedSeries implements Closeable {
    /** A reference or an offset, in an array that grows. */
    private static final int ENTRY_BYTES = 16;

    private static final int STRINGS_MAX = 1_024;
    private static final int SHARED_CHARS_MAX = 128;

    private final Map<String, String> strings = new HashMap<>();
    private final List<Matcher> matchers;
    private final int after;
    private final SeriesFile file;
    private final SampleBudget budget;
    private List<StoredSeries> inMemory = List.of();
    private long[] places = new long[0];
    private int placeCount;
    private Optional<FileChannel> snapshot = Optional.empty();
    private boolean mayHaveParts;
    private long bytes;

    SelectedSeries(List<Matcher> matchers, int after, SeriesFile file, SampleBudget budget) {
        this.matchers = matchers;
        this.after = after;
        this.file = file;
        this.budget = budget;
    }

    /** Adds a series that may pass the matchers. */
    void add(EndedSeries.Ended candidate) {
        if (candidate.id() <= after) {
            return;
        }
        take(ENTRY_BYTES);
        if (placeCount == places.length) {
            places = Arrays.copyOf(places, 2 * placeCount + 8);
        }
        places[placeCount++] = candidate.place();
        mayHaveParts |= candidate.kind() != Downsampling.Kind.OTHER;
    }

    /** Opens the file that the candidates lie in. Called under the lock of the store. */
    void openFile() throws IOException {
        if (placeCount > 0) {
            snapshot = Optional.of(file.snapshot());
        }
    }

    /** Completes the selection with the series in memory, sorted by their ids. */
    void add(List<StoredSeries> found) {
        take((long) ENTRY_BYTES * found.size());
        inMemory = after == 0
                ? found
                : found.stream().filter(series -> series.id > after).toList();
        mayHaveParts |= found.stream().anyMatch(series -> series.isPart);
        Arrays.sort(places, 0, placeCount);
    }

    /** Counts memory until the selection is closed. */
    void take(long more) {
        bytes += more;
        budget.takeBytes(more);
    }

    List<StoredSeries> inMemory() {
        return inMemory;
    }

    /** Whether parts of native histograms may be among the series. */
    boolean mayHaveParts() {
        return mayHaveParts;
    }

    void forEach(Consumer<StoredSeries> reader) throws IOException {
        forEachWhile(series -> {
            reader.accept(series);
            return true;
        });
    }

    /** Passes series to {@code reader} until it returns false; returns whether it took all. */
    boolean forEachWhile(Predicate<StoredSeries> reader) throws IOException {
        int next = 0;
        for (int i = 0; i < placeCount; i++) {
            budget.checkTime();
            Optional<StoredSeries> ended = read(places[i]);
            int id = ended.map(series -> series.id).orElse(0);
            while (next < inMemory.size() && inMemory.get(next).id < id) {
                if (!reader.test(inMemory.get(next++))) {
                    return false;
                }
            }
            boolean isRevived = next < inMemory.size() && inMemory.get(next).id == id;
            if (ended.isPresent() && !isRevived && !reader.test(ended.get())) {
                return false;
            }
        }
        return inMemory.subList(next, inMemory.size()).stream().allMatch(reader);
    }

    private Optional<StoredSeries> read(long place) throws IOException {
        return file.read(snapshot.orElseThrow(), place)
                .map(entry -> new StoredSeries(
                        entry.id(), entry.key(), shared(entry.key().labels())))
                .filter(series -> matchers.stream().allMatch(one -> one.matches(series.labels)));
    }

    /** Shares strings among labels, as the index does: a result may keep those of many series. */
    private Labels shared(Labels labels) {
        if (strings.size() > STRINGS_MAX) {
            strings.clear();
        }
        String[] pairs = new String[2 * labels.size()];
        for (int i = 0; i < pairs.length; i++) {
            String text = i % 2 == 0 ? labels.name(i / 2) : labels.value(i / 2);
            pairs[i] = text.length() > SHARED_CHARS_MAX ? text : strings.computeIfAbsent(text, first -> first);
        }
        return Labels.of(pairs);
    }

    @Override
    public void close() throws IOException {
        budget.releaseBytes(bytes);
        if (snapshot.isPresent()) {
            snapshot.get().close();
        }
    }
}
