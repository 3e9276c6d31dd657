package io.windlass.metrics.scrape;

import io.windlass.metrics.ingest.Exposition;
import io.windlass.metrics.ingest.MetricMetadata;
import io.windlass.metrics.promql.Labels;
import io.windlass.metrics.promql.Series;
import io.windlass.metrics.tsdb.Arrival;
import io.windlass.metrics.tsdb.SampleBatch;
import io.windlass.metrics.tsdb.SampleStore;
import io.windlass.metrics.tsdb.WireException;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;

/**
 * The series of one target, from scrape to scrape. A series that is missing in one gets a stale
 * marker, by which queries know at once that it has ended. Used by workers, one at a time.
 */
public final class Scrape {
    private static final double STALE = Double.longBitsToDouble(Series.STALE);
    private static final int SERIES_MAX = 200_000;

    /** The memory of a known series beside its text and its key. */
    private static final int KNOWN_BYTES = 128;

    private static final double MILLIS = 1_000;

    private final Target target;
    private final MetricMetadata metadata;
    private Map<String, Known> known = new HashMap<>();
    private int round;
    private boolean isEnded;

    Scrape(Target target, MetricMetadata metadata) {
        this.target = target;
        this.metadata = metadata;
    }

    /** A series as the target writes it. */
    private static final class Known {
        private final byte[] key;
        private int round;

        Known(byte[] key) {
            this.key = key;
        }
    }

    /**
     * The text of a target.
     *
     * @param type its header {@code Content-Type}
     */
    public record Page(String text, String type) {}

    /**
     * Keeps the samples of a scrape.
     *
     * @param startMillis the time of samples that have none
     * @param arrival counts its samples until they are stored
     * @throws WireException if the page cannot be read; none of its samples are kept
     */
    synchronized void succeeded(
            SampleStore store, Page page, long startMillis, long tookMillis, Arrival arrival) {
        if (isEnded) {
            return;
        }
        if (!target.isOwn()) {
            store.checkRoom();
        }
        round++;
        SampleBatch batch = batch(store, arrival);
        int before = known.size();
        int[] samples = {0};
        new Exposition(
                        page.text(),
                        page.type(),
                        new Exposition.Reader() {
                            @Override
                            public void sample(String series, double value, long timeMillis) {
                                samples[0]++;
                                byte[] key = key(series, store);
                                batch.series(key, 0, key.length);
                                batch.add(timeMillis < 0 ? startMillis : timeMillis, value);
                            }

                            @Override
                            public void about(String metric, String what, String words) {
                                describe(metric, what, words);
                            }
                        })
                .read();
        int added = known.size() - before;
        end(store, batch, startMillis);
        report(batch, startMillis, 1, tookMillis / MILLIS, samples[0], added);
        SampleBatch.Outcome outcome = store.add(batch);
        if (outcome.refused() > 0) {
            throw new WireException(store.cardinality().refusal());
        }
    }

    /** Ends all series of a target that does not answer. */
    synchronized void failed(SampleStore store, long startMillis, long tookMillis) {
        if (isEnded) {
            return;
        }
        round++;
        SampleBatch batch = batch(store, Arrival.uncounted());
        end(store, batch, startMillis);
        report(batch, startMillis, 0, tookMillis / MILLIS, 0, 0);
        store.add(batch);
    }

    /** Ends all series, those about the target too; a scrape that ends later keeps nothing. */
    synchronized void ended(SampleStore store, long timeMillis) {
        isEnded = true;
        round++;
        SampleBatch batch = batch(store, Arrival.uncounted());
        end(store, batch, timeMillis);
        report(batch, timeMillis, STALE, STALE, STALE, STALE);
        store.add(batch);
    }

    /** Forgets all series without ending them: another node goes on with the target. */
    synchronized void handedOver(SampleStore store) {
        isEnded = true;
        known.forEach((series, one) -> store.countCache(-bytes(series, one), target.isOwn()));
        known = new HashMap<>();
    }

    private SampleBatch batch(SampleStore store, Arrival arrival) {
        return target.isOwn() ? store.ownBatch() : store.batch(arrival);
    }

    private static long bytes(String series, Known one) {
        return (long) KNOWN_BYTES + series.length() + one.key.length;
    }

    private byte[] key(String series, SampleStore store) {
        Known one = known.get(series);
        if (one == null) {
            if (known.size() >= SERIES_MAX) {
                throw new WireException("the target has more than " + SERIES_MAX + " series");
            }
            one = new Known(SampleBatch.key(merged(Exposition.labels(series))));
            store.countCache(bytes(series, one), target.isOwn());
            known.put(series, one);
        }
        one.round = round;
        return one.key;
    }

    /** The labels of the target win; those of the series are kept as {@code exported_...}. */
    private Labels merged(Labels own) {
        Map<String, String> merged = own.asMap();
        target.labels()
                .asMap()
                .forEach(
                        (name, value) -> {
                            String replaced = merged.put(name, value);
                            if (replaced != null) {
                                merged.put("exported_" + name, replaced);
                            }
                        });
        return Labels.of(merged);
    }

    private void end(SampleStore store, SampleBatch batch, long timeMillis) {
        for (Iterator<Map.Entry<String, Known>> all = known.entrySet().iterator();
                all.hasNext(); ) {
            Map.Entry<String, Known> entry = all.next();
            Known one = entry.getValue();
            if (one.round != round) {
                batch.series(one.key, 0, one.key.length);
                batch.add(timeMillis, STALE);
                store.countCache(-bytes(entry.getKey(), one), target.isOwn());
                all.remove();
            }
        }
        if (known.isEmpty()) {
            // A hash table never shrinks.
            known = new HashMap<>();
        }
    }

    private void report(
            SampleBatch batch, long time, double up, double seconds, double samples, double added) {
        report(batch, "up", time, up);
        report(batch, "scrape_duration_seconds", time, seconds);
        report(batch, "scrape_samples_scraped", time, samples);
        report(batch, "scrape_samples_post_metric_relabeling", time, samples);
        report(batch, "scrape_series_added", time, added);
    }

    private void report(SampleBatch batch, String name, long time, double value) {
        batch.series(target.labels().with(Labels.METRIC, name));
        batch.add(time, value);
    }

    private void describe(String metric, String what, String words) {
        MetricMetadata.Entry entry = metadata.find(target.tenant(), metric);
        switch (what) {
            case "TYPE" ->
                    metadata.put(
                            target.tenant(),
                            metric,
                            new MetricMetadata.Entry(words, entry.help(), entry.unit()));
            case "HELP" ->
                    metadata.put(
                            target.tenant(),
                            metric,
                            new MetricMetadata.Entry(entry.type(), words, entry.unit()));
            default -> {
                // Units are part of the names.
            }
        }
    }
}
