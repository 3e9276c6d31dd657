package io.windlass.metrics.api;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.vertx.core.buffer.Buffer;
import io.windlass.base.wire.Urls;
import io.windlass.edge.http.handler.MediaTypes;
import io.windlass.edge.request.Gate;
import io.windlass.edge.request.Problem;
import io.windlass.edge.request.ProblemKind;
import io.windlass.metrics.alerting.ScrapeNotes;
import io.windlass.metrics.promql.Durations;
import io.windlass.metrics.promql.QueryException;
import io.windlass.metrics.remote.ClusterPeers;
import io.windlass.metrics.scrape.ScrapeClient;
import io.windlass.metrics.scrape.ScrapeJob;
import io.windlass.metrics.scrape.Scraper;
import io.windlass.metrics.scrape.Scrapes;
import io.windlass.metrics.scrape.Target;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;

/** Answers requests about jobs and their targets. Used by workers. */
public final class ScrapeApi {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int NAME_CHARS_MAX = 100;
    private static final int OK = 200;
    private static final double MILLIS = 1_000;

    private final Scrapes scrapes;
    private final ScrapeNotes notes;
    private final ClusterPeers nodes;

    /**
     * Answers of one node.
     *
     * @param notes where the jobs of all nodes stand
     */
    public ScrapeApi(Scrapes scrapes, ScrapeNotes notes, ClusterPeers nodes) {
        this.scrapes = scrapes;
        this.notes = notes;
        this.nodes = nodes;
    }

    ApiAnswer put(ApiRequest asked) throws IOException {
        String name = asked.path().get(0);
        if (name.isBlank() || name.length() > NAME_CHARS_MAX) {
            throw QueryException.badData(
                    "the name of a scrape job has from 1 to " + NAME_CHARS_MAX + " characters");
        }
        ScrapeJob job = ScrapeJob.read(asked.tenant(), name, asked.body());
        if (job.file().isPresent() && !scrapes.mayNameFiles(asked.tenant())) {
            return ApiAnswer.problem(Gate.forbidden(Scrapes.NO_FILES));
        }
        if (job.http().filter(Urls::hasMask).isPresent()) {
            throw QueryException.badData(Urls.maskRefusal("http"));
        }
        notes.put(asked.tenant(), name, job.body().toString());
        follow(asked.tenant());
        return json(described(job));
    }

    /** Begins at once; a node that does not lead leaves it to the one that does. */
    private void follow(int tenant) {
        if (nodes.isLeading()) {
            scrapes.follow(tenant, notes.all(tenant));
        }
    }

    private static ScrapeJob job(int tenant, String name, String text) {
        return ScrapeJob.read(tenant, name, text.getBytes(StandardCharsets.UTF_8));
    }

    ApiAnswer get(ApiRequest asked) throws IOException {
        String name = asked.path().get(0);
        String text = notes.all(asked.tenant()).get(name);
        return text == null ? absent(asked) : json(described(job(asked.tenant(), name, text)));
    }

    ApiAnswer all(ApiRequest asked) throws IOException {
        ObjectNode all = JSON.createObjectNode();
        ArrayNode scrapes = all.putArray("scrapes");
        notes.all(asked.tenant())
                .forEach((name, text) -> scrapes.add(described(job(asked.tenant(), name, text))));
        return json(all);
    }

    ApiAnswer delete(ApiRequest asked) throws IOException {
        String name = asked.path().get(0);
        if (!notes.all(asked.tenant()).containsKey(name)) {
            return absent(asked);
        }
        notes.remove(asked.tenant(), name);
        follow(asked.tenant());
        return ApiAnswer.DONE;
    }

    private static ApiAnswer absent(ApiRequest asked) {
        String detail = "there is no scrape job " + asked.path().get(0);
        return ApiAnswer.problem(Problem.of(ProblemKind.NOT_FOUND, detail));
    }

    private static ObjectNode described(ScrapeJob job) {
        ObjectNode node = JSON.createObjectNode().put("name", job.name());
        node.setAll(job.body());
        job.http().ifPresent(url -> node.put("http", Urls.masked(url)));
        return node.put("interval_seconds", job.intervalSeconds());
    }

    static ApiAnswer json(ObjectNode node) throws IOException {
        return new ApiAnswer(OK, MediaTypes.JSON, Buffer.buffer(JSON.writeValueAsBytes(node)));
    }

    /** Lists the targets in the format of Prometheus. */
    ApiAnswer targets(ApiRequest asked) throws IOException {
        return ApiEnvelope.success(
                json -> {
                    json.writeStartObject();
                    json.writeArrayFieldStart("activeTargets");
                    for (Scraper scraper : scrapes.targets(asked.tenant())) {
                        target(json, scraper.target(), scraper.state());
                    }
                    json.writeEndArray();
                    json.writeArrayFieldStart("droppedTargets");
                    json.writeEndArray();
                    json.writeObjectFieldStart("droppedTargetCounts");
                    json.writeEndObject();
                    json.writeEndObject();
                });
    }

    private static void target(JsonGenerator json, Target target, Scraper.State state)
            throws IOException {
        json.writeStartObject();
        json.writeFieldName("discoveredLabels");
        ApiEnvelope.labels(json, target.labels());
        json.writeFieldName("labels");
        ApiEnvelope.labels(json, target.labels());
        json.writeStringField("scrapePool", target.job());
        json.writeStringField("scrapeUrl", target.address());
        json.writeStringField("globalUrl", target.address());
        json.writeStringField("lastError", state.error());
        json.writeStringField("lastScrape", Instant.ofEpochMilli(state.startMillis()).toString());
        json.writeNumberField("lastScrapeDuration", state.tookMillis() / MILLIS);
        json.writeStringField("health", state.health());
        String interval = Durations.text(target.intervalMillis());
        json.writeStringField("scrapeInterval", interval);
        json.writeStringField("scrapeTimeout", Durations.text(ScrapeClient.TIMEOUT_MILLIS));
        json.writeEndObject();
    }
}
