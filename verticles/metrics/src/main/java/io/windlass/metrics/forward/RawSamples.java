package io.windlass.metrics.forward;

import io.windlass.metrics.promql.SampleSource;
import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Series;
import io.windlass.metrics.promql.syntax.BoundSpellings;
import io.windlass.metrics.promql.syntax.Matcher;
import io.windlass.metrics.tsdb.chunk.SampleList;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the samples of selectors from the outside store, for the node's own engine. Thread-safe. */
final class RawSamples {
    private static final Logger LOG = LoggerFactory.getLogger(RawSamples.class);

    private static final int BYTES_MAX = 8 << 20;
    private static final String TOO_LARGE = "a selector has more than 8 MB of raw samples";
    private static final long RETRY_MILLIS = 600_000;
    private static final int REMEMBERED_MAX = 1_000;

    private final OutsideStore store;
    private final ForwardSettings settings;

    /** The times until which selectors that were too large are not read again. */
    private final Map<Selector, Long> retryAt = new ConcurrentHashMap<>();

    private record Selector(int tenant, String range) {}

    RawSamples(OutsideStore store, ForwardSettings settings) {
        this.store = store;
        this.settings = settings;
    }

    SampleSource of(int tenant) {
        return (matchers, from, to, budget, reader) -> {
            // VictoriaMetrics finds nothing in a range that begins before 1970.
            long millis = Math.max(1, to - Math.max(from, 1) + 1);
            read(new Selector(tenant, range(matchers, millis)), to, budget, series -> {
                if (matchers.stream().allMatch(matcher -> passes(matcher, series))) {
                    reader.accept(asStored(tenant, store.hasOwnDialect() ? withMarkers(series) : series, from));
                } else {
                    budget.releaseSamples();
                }
            });
        };
    }

    /** VictoriaMetrics ignores {@code !~".*"}. Only it knows the names of Graphite. */
    private static boolean passes(Matcher matcher, Series series) {
        return matcher.name().equals("__graphite__") || matcher.matches(series.labels());
    }

    private static String range(List<Matcher> matchers, long millis) {
        return matchers.stream().map(RawSamples::text).collect(Collectors.joining(",", "{", "}[" + millis + "ms]"));
    }

    /** Every version of MetricsQL reads a name with backslashes, but only new ones read it in quotes. */
    private static String text(Matcher matcher) {
        return matcher.name().replaceAll("^\\d|\\W", "\\\\$0") + BoundSpellings.condition(matcher);
    }

    private void read(Selector selector, long to, SampleBudget budget, Consumer<Series> reader) {
        if (System.currentTimeMillis() < retryAt.getOrDefault(selector, 0L)) {
            throw QueryException.tooLarge(TOO_LARGE);
        }
        String query = URLEncoder.encode(selector.range, StandardCharsets.UTF_8);
        String form = "query=" + query + "&time=" + OutsideStore.seconds(to);
        long[] received = {0};
        IntConsumer limit = bytes -> {
            received[0] += bytes;
            if (received[0] > BYTES_MAX) {
                remember(selector);
                throw QueryException.tooLarge(TOO_LARGE);
            }
        };
        OutsideStore.Response response = store.askAsStored(selector.tenant, OutsideStore.INSTANT, form, budget, limit);
        if (response.status() != 200) {
            throw QueryException.tooLarge("the outside store refuses to send the raw samples of a selector");
        }
        ResultJson.read(response.body().getBytes(), series -> {
            budget.take(series.size());
            reader.accept(series);
        });
        budget.releaseBytes(OutsideStore.EXPANSION * received[0]);
    }

    private void remember(Selector selector) {
        if (retryAt.size() >= REMEMBERED_MAX) {
            retryAt.clear();
        }
        if (retryAt.put(selector, System.currentTimeMillis() + RETRY_MILLIS) == null) {
            LOG.warn("{}, so the outside store evaluates its queries: {}", TOO_LARGE, selector.range);
        }
    }

    /** VictoriaMetrics shows a stale marker as NaN. The node sends it a true NaN as two adjacent markers. */
    private static Series withMarkers(Series shown) {
        SampleList samples = new SampleList(shown.size());
        for (int i = 0; i < shown.size(); i++) {
            long time = shown.time(i);
            if (!Double.isNaN(shown.value(i))) {
                samples.add(time, shown.value(i));
            } else if (i + 1 < shown.size() && shown.time(i + 1) == time + 1 && Double.isNaN(shown.value(i + 1))) {
                samples.add(time + 1, Double.NaN);
                i++;
            } else {
                samples.add(time, Series.STALE_MARKER);
            }
        }
        return samples.toSeries(shown.labels());
    }

    /** Some stores include the start of a range. */
    private Series asStored(int tenant, Series series, long from) {
        if (!series.labels().get("vmrange").isEmpty()) {
            throw QueryException.badData("only VictoriaMetrics evaluates buckets with the label vmrange");
        }
        int first = series.size() > 0 && series.time(0) < from ? 1 : 0;
        double[] values = Arrays.copyOfRange(series.values(), first, series.size());
        long[] times = Arrays.copyOfRange(series.times(), first, series.size());
        return settings.isLabeled(tenant)
                ? new Series(series.labels().with(ForwardSettings.TENANT_LABEL, ""), times, values)
                : series.with(times, values);
    }
}
