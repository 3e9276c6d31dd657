package io.windlass.metrics.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.util.RawValue;
import io.windlass.metrics.promql.syntax.Durations;
import io.windlass.metrics.scrape.ScrapePool.Status;
import io.windlass.metrics.scrape.Scraper;
import io.windlass.metrics.scrape.Scrapes;
import io.windlass.metrics.scrape.job.Target;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Lists the targets in the format of Prometheus. Used by workers. */
record TargetsApi(Scrapes scrapes) {
    private static final double MILLIS = 1_000;
    private static final String NEVER = "0001-01-01T00:00:00Z";

    /** The answer. Its long lists are made while they are written. */
    record Targets(
            Iterator<ActiveTarget> activeTargets,
            Iterator<DroppedTarget> droppedTargets,
            Map<String, Number> droppedTargetCounts,
            List<DiscoveryError> discoveryErrors) {}

    record ActiveTarget(
            Map<String, String> discoveredLabels,
            Map<String, String> labels,
            String scrapePool,
            String scrapeUrl,
            String globalUrl,
            String lastError,
            String lastScrape,
            double lastScrapeDuration,
            String health,
            String scrapeInterval,
            String scrapeTimeout) {}

    record DroppedTarget(Map<String, String> discoveredLabels, String scrapePool) {}

    /** Prometheus only logs these. */
    record DiscoveryError(String scrapePool, String error) {}

    ApiAnswer pools(ApiRequest asked) throws IOException {
        List<String> names = scrapes.pools(asked.tenant()).stream()
                .map(Status::name)
                .distinct()
                .sorted()
                .toList();
        return ApiEnvelope.success(Map.of("scrapePools", names));
    }

    ApiAnswer targets(ApiRequest asked) throws IOException {
        Optional<String> name = asked.parameters().first("scrapePool");
        String state = asked.parameters().first("state").orElse("any").toLowerCase(Locale.ROOT);
        List<Status> pools = scrapes.pools(asked.tenant()).stream()
                .filter(pool -> name.orElse(pool.name()).equals(pool.name()))
                .toList();
        List<Status> active = state.matches("any|active") ? pools : List.of();
        List<Status> dropped = state.matches("any|dropped") ? pools : List.of();
        Map<String, Number> counts = new LinkedHashMap<>();
        dropped.forEach(pool -> counts.put(pool.name(), pool.droppedCount()));
        List<DiscoveryError> errors = new ArrayList<>();
        pools.forEach(pool -> pool.errors().forEach(error -> errors.add(new DiscoveryError(pool.name(), error))));
        List<Scraper> scrapers =
                active.stream().flatMap(pool -> pool.active().stream()).toList();
        return ApiEnvelope.success(new Targets(
                scrapers.stream().map(TargetsApi::active).iterator(),
                dropped.stream().flatMap(TargetsApi::dropped).iterator(),
                counts,
                errors));
    }

    /** Lists the targets of this node with the active ones of the others. */
    ApiHandler.Call ofAll(ApiForwarder nodes) {
        Function<ApiRequest, List<ApiAnswer>> others = nodes.toOthers("targets", this::targets);
        ObjectMapper json = new ObjectMapper();
        return asked -> {
            JsonNode all = json.readTree(targets(asked).body().getBytes()).get("data");
            for (ApiAnswer answer : others.apply(asked)) {
                if (answer.status() != 200) {
                    return answer;
                }
                JsonNode more = json.readTree(answer.body().getBytes()).get("data");
                for (String list : List.of("activeTargets", "discoveryErrors")) {
                    // As text, an item takes a fraction of the memory.
                    more.path(list)
                            .forEach(item -> all.withArrayProperty(list).addRawValue(new RawValue(item.toString())));
                }
            }
            return ApiEnvelope.success(all);
        };
    }

    private static Stream<DroppedTarget> dropped(Status pool) {
        return pool.dropped().stream().map(labels -> new DroppedTarget(labels.asMap(), pool.name()));
    }

    private static ActiveTarget active(Scraper scraper) {
        Target target = scraper.target();
        Scraper.State state = scraper.state();
        return new ActiveTarget(
                target.discovered().asMap(),
                target.labels().asMap(),
                target.pool(),
                target.address(),
                target.address(),
                state.error(),
                state.startMillis() == 0
                        ? NEVER
                        : Instant.ofEpochMilli(state.startMillis()).toString(),
                state.tookMillis() / MILLIS,
                state.health(),
                Durations.text(target.intervalMillis()),
                Durations.text(target.timeoutMillis()));
    }
}
