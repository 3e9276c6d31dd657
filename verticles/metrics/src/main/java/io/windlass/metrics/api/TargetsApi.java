package io.windlass.metrics.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.windlass.metrics.promql.Durations;
import io.windlass.metrics.promql.Labels;
import io.windlass.metrics.scrape.ScrapePool.Status;
import io.windlass.metrics.scrape.Scraper;
import io.windlass.metrics.scrape.Scrapes;
import io.windlass.metrics.scrape.job.Target;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Lists the targets in the format of Prometheus. Used by workers. */
record TargetsApi(Scrapes scrapes) {
    private static final double MILLIS = 1_000;
    private static final String NEVER = "0001-01-01T00:00:00Z";

    ApiAnswer pools(ApiRequest asked) throws IOException {
        List<Status> pools = scrapes.pools(asked.tenant());
        return ApiEnvelope.success(json -> {
            json.writeStartObject();
            json.writeArrayFieldStart("scrapePools");
            for (String name :
                    pools.stream().map(Status::name).distinct().sorted().toList()) {
                json.writeString(name);
            }
            json.writeEndArray();
            json.writeEndObject();
        });
    }

    ApiAnswer targets(ApiRequest asked) throws IOException {
        Optional<String> name = asked.parameters().first("scrapePool");
        String state = asked.parameters().first("state").orElse("any").toLowerCase(Locale.ROOT);
        List<Status> pools = scrapes.pools(asked.tenant()).stream()
                .filter(pool -> name.orElse(pool.name()).equals(pool.name()))
                .toList();
        return ApiEnvelope.success(json -> {
            json.writeStartObject();
            active(json, state.matches("any|active") ? pools : List.of());
            dropped(json, state.matches("any|dropped") ? pools : List.of());
            errors(json, pools);
            json.writeEndObject();
        });
    }

    private static void active(JsonGenerator json, List<Status> pools) throws IOException {
        json.writeArrayFieldStart("activeTargets");
        for (Status pool : pools) {
            for (Scraper scraper : pool.active()) {
                target(json, scraper.target(), scraper.state());
            }
        }
        json.writeEndArray();
    }

    private static void dropped(JsonGenerator json, List<Status> pools) throws IOException {
        json.writeArrayFieldStart("droppedTargets");
        for (Status pool : pools) {
            for (Labels labels : pool.dropped()) {
                json.writeStartObject();
                json.writeFieldName("discoveredLabels");
                ApiEnvelope.labels(json, labels);
                json.writeStringField("scrapePool", pool.name());
                json.writeEndObject();
            }
        }
        json.writeEndArray();
        json.writeObjectFieldStart("droppedTargetCounts");
        for (Status pool : pools) {
            json.writeNumberField(pool.name(), pool.droppedCount());
        }
        json.writeEndObject();
    }

    /** Prometheus only logs these. */
    private static void errors(JsonGenerator json, List<Status> pools) throws IOException {
        json.writeArrayFieldStart("discoveryErrors");
        for (Status pool : pools) {
            for (String error : pool.errors()) {
                json.writeStartObject();
                json.writeStringField("scrapePool", pool.name());
                json.writeStringField("error", error);
                json.writeEndObject();
            }
        }
        json.writeEndArray();
    }

    private static void target(JsonGenerator json, Target target, Scraper.State state) throws IOException {
        json.writeStartObject();
        json.writeFieldName("discoveredLabels");
        ApiEnvelope.labels(json, target.discovered());
        json.writeFieldName("labels");
        ApiEnvelope.labels(json, target.labels());
        json.writeStringField("scrapePool", target.pool());
        json.writeStringField("scrapeUrl", target.address());
        json.writeStringField("globalUrl", target.address());
        json.writeStringField("lastError", state.error());
        long start = state.startMillis();
        json.writeStringField(
                "lastScrape", start == 0 ? NEVER : Instant.ofEpochMilli(start).toString());
        json.writeNumberField("lastScrapeDuration", state.tookMillis() / MILLIS);
        json.writeStringField("health", state.health());
        json.writeStringField("scrapeInterval", Durations.text(target.intervalMillis()));
        json.writeStringField("scrapeTimeout", Durations.text(target.timeoutMillis()));
        json.writeEndObject();
    }
}
