package io.windlass.metrics.scrape;

import io.windlass.kernel.ports.memory.Holder;
import io.windlass.metrics.ingest.Exposition;
import io.windlass.metrics.ingest.MetricMetadata;
import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Series;
import io.windlass.metrics.scrape.job.Limits;
import io.windlass.metrics.scrape.job.ScrapeOptions;
import io.windlass.metrics.scrape.job.Target;
import io.windlass.metrics.tsdb.Arrival;
import io.windlass.metrics.tsdb.SampleBatch;
import io.windlass.metrics.tsdb.SampleStore;
import io.windlass.metrics.tsdb.SeriesMemory;
import io.windlass.metrics.tsdb.WireException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The series of one target, from scrape to scrape. A series that is missing in one gets a stale
 * marker, by which queries know at once that it has ended. Used by workers, one at a time.
 */
public final class Scrape {
    static final String NO_ROOM = "new series were left out: ";

    private static final long RELABEL_NANOS = 30_000_000_000L;
    private static final byte[] DROPPED = {};

    /** The memory of a known series beside its text and its key. */
    private static final int KNOWN_BYTES = SeriesMemory.objects(136);

    /** The room that is set aside for a new series beside its key, until its page has been read to the end. */
    private static final int NEW_SERIES_BYTES = 512;

    /** The memory of a sample until its page has been read to the end. */
    private static final int SAMPLE_BYTES = 40;

    private static final int SAMPLES_AT_ONCE = 1_024;
    private static final double MILLIS = 1_000;

    private final MetricMetadata metadata;
    private volatile Target target;
    private ScrapeOptions keyedBy;
    private Map<String, Known> known = new HashMap<>();

    /** The series that earlier options made; they end unless the next page has them. */
    private Map<String, Known> former = Map.of();

    /** The holder of the known series, from the first page on. */
    private Holder holder;

    private Counts counts = new Counts();
    private int round;
    private boolean isEnded;

    /** The time after which a sample is that of another scraper. */
    private long stoppedMillis = Long.MAX_VALUE;

    Scrape(Target target, MetricMetadata metadata) {
        this.target = target;
        this.keyedBy = target.options();
        this.metadata = metadata;
    }

    /** A series as the target writes it. */
    private static final class Known {
        private final byte[] key;
        private int round;

        /** Whether it gets a stale marker when it ends. */
        private boolean isTracked;

        /** Whether its labels are too long for the store. */
        private boolean isRefused;

        Known(byte[] key) {
            this.key = key;
        }
    }

    /** The figures of one scrape. */
    private static final class Counts {
        private int scraped;
        private int kept;
        private int added;
        private int refused;
        private int bytes;
    }

    private record Sample(Known series, boolean isTracked, long timeMillis, double value) {}

    /**
     * The text of a target.
     *
     * @param type its header {@code Content-Type}
     * @param bytes its length before it was decoded
     */
    public record Page(String text, String type, int bytes) {
        public Page(String text, String type) {
            this(text, type, text.length());
        }
    }

    Target target() {
        return target;
    }

    /** Goes on with other options; the labels are the same. Any thread. */
    void change(Target changed) {
        target = changed;
    }

    /**
     * Keeps the samples of a scrape.
     *
     * @param startMillis the time of samples that have none
     * @param arrival counts its samples until they are stored
     * @return the reason why series were left out; empty if none was
     * @throws WireException if the page cannot be read; none of its samples are kept
     * @throws QueryException if it breaks a rule of the job; none are kept either
     */
    synchronized String succeeded(SampleStore store, Page page, long startMillis, long tookMillis, Arrival arrival) {
        if (isEnded) {
            return "";
        }
        if (!target.isOwn()) {
            store.checkRoom();
        }
        ScrapeOptions options = target.options();
        if (!options.equals(keyedBy)) {
            keyedBy = options;
            former = known;
            known = new HashMap<>();
        }
        round++;
        // A page that has lacked memory was counted, but not reported.
        counts = new Counts();
        counts.bytes = page.bytes();
        holder = holder == null ? store.memory().holderOf(target.labels()) : holder;
        SampleBatch batch = batch(store, arrival);
        PageReader reader = new PageReader(store.memory(), batch, startMillis, arrival);
        try {
            new Exposition(page.text(), page.type(), reader).read();
        } finally {
            store.memory().charge(holder, -reader.setAsideBytes);
        }
        if (Limits.exceeds(counts.kept, options.limits().samples())) {
            throw new WireException("sample limit exceeded");
        }
        for (Sample sample : reader.samples) {
            batch.series(sample.series.key, 0, sample.series.key.length);
            batch.add(sample.timeMillis, sample.value);
        }
        reader.samples.forEach(sample -> sample.series.isTracked = sample.isTracked);
        int refused = counts.refused;
        for (int i = 0; i < refused; i++) {
            batch.refuse();
        }
        end(store, batch, startMillis);
        report(batch, startMillis, 1, tookMillis);
        SampleBatch.Outcome outcome = store.add(batch);
        if (outcome.refused() > refused) {
            return NO_ROOM + store.cardinality().refusal();
        }
        return refused == 0
                ? outcome.untimely().orElse("")
                : refused + " series with more than 64 KiB of labels were left out";
    }

    /** Ends all series of a target that does not answer. */
    synchronized void failed(SampleStore store, long startMillis, long tookMillis) {
        if (!isEnded) {
            endAll(store, startMillis, 0, tookMillis);
        }
    }

    /** Ends all series, those about the target too, unless another scraper has continued them since the stop. */
    synchronized void ended(SampleStore store, long stopMillis, long timeMillis) {
        stoppedMillis = stopMillis;
        isEnded = true;
        if (round > 0) {
            endAll(store, timeMillis, Series.STALE_MARKER, 0);
        }
    }

    private void endAll(SampleStore store, long timeMillis, double up, long tookMillis) {
        round++;
        counts.added = 0;
        SampleBatch batch = batch(store, Arrival.uncounted());
        if (up == 0) {
            batch.derived();
        }
        end(store, batch, timeMillis);
        report(batch, timeMillis, up, tookMillis);
        store.add(batch);
    }

    /** Forgets all series without ending them: another node goes on with the target. */
    synchronized void handedOver(SampleStore store) {
        isEnded = true;
        known.forEach((series, one) -> store.memory().charge(holder, -bytes(series, one)));
        former.forEach((series, one) -> store.memory().charge(holder, -bytes(series, one)));
        known = new HashMap<>();
        former = Map.of();
    }

    private SampleBatch batch(SampleStore store, Arrival arrival) {
        return target.isOwn() ? store.ownBatch() : store.batch(arrival);
    }

    private static Known keyed(Labels labels) {
        try {
            return new Known(SampleBatch.key(labels));
        } catch (WireException tooLong) {
            Known refused = new Known(DROPPED);
            refused.isRefused = true;
            return refused;
        }
    }

    private static long bytes(String series, Known one) {
        return KNOWN_BYTES + SeriesMemory.text(series) + one.key.length;
    }

    /** Collects the samples of a page, so that one that fails makes no series in the store. */
    private final class PageReader implements Exposition.Reader {
        private final List<Sample> samples = new ArrayList<>();
        private final long startNanos = System.nanoTime();
        private final SeriesMemory memory;
        private final SampleBatch batch;
        private final long startMillis;
        private final Arrival arrival;
        private String type = "";
        private long setAsideBytes;

        PageReader(SeriesMemory memory, SampleBatch batch, long startMillis, Arrival arrival) {
            this.memory = memory;
            this.batch = batch;
            this.startMillis = startMillis;
            this.arrival = target.isOwn() ? Arrival.uncounted() : arrival;
        }

        @Override
        public void sample(String series, double value, long timeMillis) {
            counts.scraped++;
            Known one = known.get(series);
            one = one == null ? learn(series) : one;
            one.round = round;
            if (one.key.length == 0) {
                counts.refused += one.isRefused ? 1 : 0;
                return;
            }
            counts.kept++;
            if (samples.size() % SAMPLES_AT_ONCE == 0) {
                arrival.take(SAMPLE_BYTES * SAMPLES_AT_ONCE);
            }
            boolean hasTime = timeMillis >= 0 && keyedBy.honorsTimestamps();
            boolean isTracked = !hasTime || keyedBy.tracksTimestamps();
            samples.add(new Sample(one, isTracked, hasTime ? timeMillis : startMillis, value));
        }

        private Known learn(String series) {
            if (System.nanoTime() - startNanos > RELABEL_NANOS) {
                throw new WireException("relabeling the page takes more than 30 seconds");
            }
            Map<String, String> scraped = Exposition.written(series);
            Exposition.normalize(type, scraped);
            Optional<Labels> labels = keyedBy.stored(scraped, target.labels());
            Known one = labels.map(Scrape::keyed).orElseGet(() -> new Known(DROPPED));
            Known before = former.get(series);
            if (before != null && one.key.length > 0 && Arrays.equals(before.key, one.key)) {
                known.put(series, former.remove(series));
                return before;
            }
            if (one.key.length > 0 && !batch.admits(one.key, labels.orElseThrow())) {
                batch.refuse();
                counts.kept++;
                return new Known(DROPPED);
            }
            if (target.isOwn() || memory.admits(holder)) {
                remember(series, one);
            } else if (one.key.length > 0) {
                // It is relabeled at each scrape, and ends without a stale marker.
                arrival.take((long) SAMPLE_BYTES + one.key.length);
            }
            return one;
        }

        private void remember(String series, Known one) {
            long setAside = one.key.length > 0 ? (long) NEW_SERIES_BYTES + one.key.length : 0;
            setAsideBytes += setAside;
            memory.charge(holder, bytes(series, one) + setAside);
            known.put(series, one);
            counts.added += one.key.length > 0 ? 1 : 0;
        }

        @Override
        public void about(String metric, String what, String words) {
            MetricMetadata.Entry old = metadata.find(target.tenant(), metric);
            if (what.equals("TYPE")) {
                type = words.equals("untyped") ? "unknown" : words;
                metadata.put(target.tenant(), metric, new MetricMetadata.Entry(type, old.help(), old.unit()));
            } else if (what.equals("HELP")) {
                metadata.put(target.tenant(), metric, new MetricMetadata.Entry(old.type(), words, old.unit()));
            }
        }
    }

    /** A marker follows the samples, which win if another line has made the same series. */
    private void end(SampleStore store, SampleBatch batch, long timeMillis) {
        former.forEach((series, one) -> end(store, batch, series, one, timeMillis));
        former = Map.of();
        int before = known.size();
        known.entrySet().removeIf(entry -> {
            boolean isGone = entry.getValue().round != round;
            if (isGone) {
                end(store, batch, entry.getKey(), entry.getValue(), timeMillis);
            }
            return isGone;
        });
        if (known.size() <= before / 2) {
            // A hash table never shrinks.
            known = new HashMap<>(known);
        }
    }

    private void end(SampleStore store, SampleBatch batch, String series, Known one, long time) {
        if (one.isTracked) {
            batch.series(one.key, 0, one.key.length);
            add(batch, time, Series.STALE_MARKER);
        }
        store.memory().charge(holder, -bytes(series, one));
    }

    private void add(SampleBatch batch, long time, double value) {
        if (!batch.hasSampleAfter(stoppedMillis)) {
            batch.add(time, value);
        }
    }

    /** Adds the series about the scrape; all are stale markers if {@code up} is one. */
    private void report(SampleBatch batch, long time, double up, long tookMillis) {
        Map<String, Number> figures = new HashMap<>();
        figures.put("up", up);
        figures.put("scrape_duration_seconds", tookMillis / MILLIS);
        figures.put("scrape_samples_scraped", counts.scraped);
        figures.put("scrape_samples_post_metric_relabeling", counts.kept);
        figures.put("scrape_series_added", counts.added);
        if (target.options().hasExtras()) {
            figures.put("scrape_timeout_seconds", target.timeoutMillis() / MILLIS);
            figures.put("scrape_sample_limit", target.options().limits().samples());
            figures.put("scrape_body_size_bytes", counts.bytes);
        }
        batch.exempt();
        figures.forEach((name, value) -> {
            batch.series(target.labels().with(Labels.METRIC, name));
            add(batch, time, Series.isStale(up) ? Series.STALE_MARKER : value.doubleValue());
        });
        counts = new Counts();
    }
}
