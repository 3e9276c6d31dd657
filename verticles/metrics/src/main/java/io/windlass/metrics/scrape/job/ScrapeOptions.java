package io.windlass.metrics.scrape.job;

import io.windlass.kernel.effect.HttpOptions;
import io.windlass.metrics.config.HttpConfig;
import io.windlass.metrics.config.Section;
import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.series.Labels;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;

/**
 * How the targets of a job are asked, and what is kept of their pages.
 *
 * @param headers that negotiate the format
 * @param fallbackType of a page whose own type names no format
 * @param tracksTimestamps whether series with timestamps of their own get stale markers
 * @param hasExtras whether a scrape also reports its time-out, its sample limit and its size
 */
public record ScrapeOptions(
        HttpOptions http,
        Map<String, String> headers,
        String fallbackType,
        boolean honorsLabels,
        boolean honorsTimestamps,
        boolean tracksTimestamps,
        boolean hasExtras,
        boolean hasLegacyNames,
        Relabeling relabeling,
        Limits limits) {
    private static final Pattern LEGACY_LABEL = Pattern.compile("[a-zA-Z_]\\w*");
    private static final Pattern LEGACY_METRIC = Pattern.compile("[a-zA-Z_:][\\w:]*");

    /** The options of a job that sets none. */
    public static final ScrapeOptions USUAL = read(Section.empty(), JobDefaults.OF_FILES, any -> {});

    static ScrapeOptions read(Section job, JobDefaults shared, LongConsumer memory) {
        for (String name : List.of("native_histogram_bucket_limit", "native_histogram_min_bucket_factor")) {
            if (job.has(name)) {
                job.warn(name, "scrapes keep classic histograms only");
            }
        }
        String encoding = job.flag("enable_compression", true) ? "gzip" : "identity";
        return new ScrapeOptions(
                HttpConfig.read(job),
                Map.of("Accept", shared.formats().accept(), "Accept-Encoding", encoding),
                Formats.fallback(job),
                job.flag("honor_labels", false),
                job.flag("honor_timestamps", true),
                job.flag("track_timestamps_staleness", false),
                shared.hasExtras(),
                shared.formats().isLegacy(),
                Relabeling.read(job, "metric_relabel_configs", memory),
                shared.limits());
    }

    /**
     * The labels under which a series is stored; empty if it is dropped.
     *
     * @param scraped as the page has them, empty values too
     * @throws QueryException if they fail the scrape
     */
    public Optional<Labels> stored(Map<String, String> scraped, Labels target) {
        Map<String, String> labels = new TreeMap<>(scraped);
        if (honorsLabels) {
            target.asMap().forEach(labels::putIfAbsent);
            labels.values().removeIf(String::isEmpty);
        } else {
            labels.values().removeIf(String::isEmpty);
            impose(target, labels);
        }
        if (!relabeling.apply(labels) || labels.isEmpty()) {
            return Optional.empty();
        }
        check(labels);
        return Optional.of(Labels.of(labels));
    }

    /** The labels of the target win; those of the series get a free name {@code exported_...}. */
    private static void impose(Labels target, Map<String, String> labels) {
        Map<String, String> replaced =
                new TreeMap<>(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()));
        for (int i = 0; i < target.size(); i++) {
            String value = labels.put(target.name(i), target.value(i));
            if (value != null) {
                replaced.put(target.name(i), value);
            }
        }
        replaced.forEach((name, value) -> {
            String free = name;
            while (labels.containsKey(free)) {
                free = "exported_" + free;
            }
            labels.put(free, value);
        });
    }

    private void check(Map<String, String> labels) {
        String metric = labels.get(Labels.METRIC);
        if (metric == null) {
            throw QueryException.badData("a series has no metric name (the label __name__)");
        }
        if (hasLegacyNames
                && !(LEGACY_METRIC.matcher(metric).matches()
                        && labels.keySet().stream().allMatch(LEGACY_LABEL.asMatchPredicate()))) {
            throw QueryException.badData("invalid metric name or label names (metric: " + metric + ")");
        }
        Optional<String> limit = limits.exceededBy(labels);
        if (limit.isPresent()) {
            throw QueryException.badData(limit.get() + " exceeded (metric: " + metric + ")");
        }
    }
}
