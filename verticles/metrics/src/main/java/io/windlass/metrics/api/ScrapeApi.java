package io.windlass.metrics.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.vertx.core.buffer.Buffer;
import io.windlass.base.wire.Urls;
import io.windlass.edge.http.handler.MediaTypes;
import io.windlass.edge.json.StrictReader;
import io.windlass.edge.request.Gate;
import io.windlass.edge.request.Problem;
import io.windlass.edge.request.ProblemKind;
import io.windlass.metrics.alerting.ScrapeNotes;
import io.windlass.metrics.config.NamedPage;
import io.windlass.metrics.config.Secrets;
import io.windlass.metrics.config.Section;
import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.syntax.Matchers;
import io.windlass.metrics.scrape.Scrapes;
import io.windlass.metrics.scrape.job.PrometheusConfig;
import io.windlass.metrics.scrape.job.RemoteWriteTarget;
import io.windlass.metrics.scrape.job.ScrapeJob;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Answers requests about single jobs and about the {@code prometheus.yml}. Used by workers. */
public final class ScrapeApi {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int NAME_CHARS_MAX = 100;
    private static final int OK = 200;

    private final Scrapes scrapes;
    private final ScrapeNotes notes;
    final ScrapeDuty duty;

    public ScrapeApi(ScrapeDuty duty) {
        this.scrapes = duty.scrapes;
        this.notes = duty.notes;
        this.duty = duty;
    }

    ScrapeNotes notes() {
        return notes;
    }

    TargetsApi targets() {
        return new TargetsApi(scrapes);
    }

    ApiAnswer put(ApiRequest asked) throws IOException {
        String name = asked.path().get(0);
        if (name.isBlank() || name.length() > NAME_CHARS_MAX) {
            throw QueryException.badData("the name of a scrape job has from 1 to " + NAME_CHARS_MAX + " characters");
        }
        ScrapeJob job = ScrapeJob.read(name, ScrapeJob.tree(asked.body()), Matchers.limit());
        job.checkUpload();
        Optional<String> refusal = scrapes.fileRefusal(asked.tenant(), job);
        if (refusal.isPresent()) {
            return ApiAnswer.problem(Gate.forbidden(refusal.get()));
        }
        if (Urls.hasMask(job.config().node().path("http").asText())) {
            throw QueryException.badData(Urls.maskRefusal("http"));
        }
        ScrapeJob.checkTargets(List.of(job));
        refuseUploaded(notes.all(asked.tenant()), name);
        notes.put(asked.tenant(), asked.version(), name, job.config().node().toString(), job.isShort());
        duty.read(asked.tenant());
        return json(single(job));
    }

    private static void refuseUploaded(Map<String, String> texts, String name) {
        if (!texts.containsKey(name) && namesInFile(texts).contains(name)) {
            throw QueryException.badData(
                    "the scrape job " + name + " belongs to the prometheus.yml: upload that again");
        }
    }

    ApiAnswer get(ApiRequest asked) throws IOException {
        String name = asked.path().get(0);
        Map<String, String> texts = notes.all(asked.tenant());
        boolean isSingle = !name.equals(ScrapeNotes.FILE) && texts.containsKey(name);
        ObjectNode job =
                isSingle ? single(name, texts.get(name)) : uploaded(texts).get(name);
        return job == null ? absent("scrape job " + name) : json(job);
    }

    ApiAnswer all(ApiRequest asked) throws IOException {
        Map<String, String> texts = notes.all(asked.tenant());
        Map<String, ObjectNode> jobs = uploaded(texts);
        texts.forEach((name, text) -> {
            if (!name.equals(ScrapeNotes.FILE)) {
                jobs.put(name, single(name, text));
            }
        });
        NamedPage page = NamedPage.of(jobs.keySet(), asked.parameters()::all);
        return json(JSON.valueToTree(page.body("scrapes", jobs::get)));
    }

    ApiAnswer delete(ApiRequest asked) {
        String name = asked.path().get(0);
        Map<String, String> texts = notes.all(asked.tenant());
        refuseUploaded(texts, name);
        if (name.equals(ScrapeNotes.FILE) || !texts.containsKey(name)) {
            return absent("scrape job " + name);
        }
        notes.remove(asked.tenant(), asked.version(), name);
        duty.read(asked.tenant());
        return ApiAnswer.DONE;
    }

    ApiAnswer putFile(ApiRequest asked) throws IOException {
        PrometheusConfig config = PrometheusConfig.read(ScrapeJob.tree(asked.body()), Matchers.limit());
        PrometheusConfig.alertRelabeling(config.file(), Matchers.limit());
        if (!isSet(asked, "skip_unsupported")) {
            config.file().refuseUnsupported();
        }
        for (ScrapeJob job : config.jobs()) {
            Optional<String> refusal = scrapes.fileRefusal(asked.tenant(), job);
            if (refusal.isPresent()) {
                return ApiAnswer.problem(Gate.forbidden("the job " + job.name() + ": " + refusal.get()));
            }
        }
        for (RemoteWriteTarget to : config.destinations()) {
            scrapes.fileRefusal(asked.tenant(), to)
                    .ifPresent(why -> config.file().warn("remote_write", "samples wait: " + why));
        }
        ScrapeJob.checkTargets(config.jobs());
        Map<String, String> texts = notes.all(asked.tenant());
        for (ScrapeJob job : config.jobs()) {
            if (texts.containsKey(job.name())) {
                throw job.config().invalid("job_name", "a single job has it: DELETE /v1/scrapes/" + job.name());
            }
        }
        if (config.file().has("remote_write")) {
            file(texts).ifPresent(config::checkReplaces);
        }
        notes.putFile(asked.tenant(), asked.version(), config.file().node().toString(), isSet(asked, "dry_run"));
        duty.read(asked.tenant());
        ObjectNode answer = summary(config);
        List<String> removed = namesInFile(texts);
        config.jobs().forEach(job -> removed.remove(job.name()));
        return json(answer.set("removed_jobs", JSON.valueToTree(removed)));
    }

    private static boolean isSet(ApiRequest asked, String name) {
        return Section.flag(name, asked.parameters().all(name), false);
    }

    ApiAnswer getFile(ApiRequest asked) throws IOException {
        Optional<PrometheusConfig> config = file(notes.all(asked.tenant()));
        return config.isEmpty()
                ? absent("prometheus.yml")
                : json(summary(config.get())
                        .set("config", Secrets.masked(config.get().file().node())));
    }

    ApiAnswer status(ApiRequest asked) throws IOException {
        Optional<JsonNode> file =
                file(notes.all(asked.tenant())).map(config -> config.file().node());
        return ApiEnvelope.success(Map.of(
                "yaml", file.map(Secrets::masked).map(JsonNode::toPrettyString).orElse("{}")));
    }

    ApiAnswer deleteFile(ApiRequest asked) {
        if (!notes.all(asked.tenant()).containsKey(ScrapeNotes.FILE)) {
            return absent("prometheus.yml");
        }
        notes.putFile(asked.tenant(), asked.version(), "", false);
        duty.read(asked.tenant());
        return ApiAnswer.DONE;
    }

    private static ObjectNode summary(PrometheusConfig config) {
        ObjectNode answer = JSON.createObjectNode();
        ArrayNode jobs = answer.putArray("jobs");
        config.jobs().forEach(job -> jobs.add(job.name()));
        ArrayNode warnings = answer.putArray("warnings");
        config.file().unsupportedMembers().forEach(warnings::add);
        config.file().warnings().forEach(warnings::add);
        return answer;
    }

    /** The stored file, without the members that were left out: nobody knows their secrets. */
    private static Optional<PrometheusConfig> file(Map<String, String> texts) {
        Optional<PrometheusConfig> config = Optional.ofNullable(texts.get(ScrapeNotes.FILE))
                .map(text -> PrometheusConfig.read(StrictReader.read(text), Matchers.limit()));
        config.ifPresent(read -> {
            if (!Secrets.isLocked(texts.get(ScrapeNotes.FILE))) {
                read.file().hideIgnored();
            }
            for (JsonNode headers : read.file().node().path("remote_write").findValues("headers")) {
                headers.properties().forEach(header -> header.setValue(TextNode.valueOf(Secrets.MASK)));
            }
        });
        return config;
    }

    private static List<String> namesInFile(Map<String, String> texts) {
        List<String> names = new ArrayList<>();
        for (JsonNode job :
                StrictReader.read(texts.getOrDefault(ScrapeNotes.FILE, "{}")).path("scrape_configs")) {
            names.add(job.path("job_name").asText());
        }
        return names;
    }

    private static Map<String, ObjectNode> uploaded(Map<String, String> texts) {
        Map<String, ObjectNode> jobs = new TreeMap<>();
        for (ScrapeJob job : file(texts).map(PrometheusConfig::jobs).orElse(List.of())) {
            jobs.put(job.name(), described(job).put("source", "prometheus-config"));
        }
        return jobs;
    }

    private static ObjectNode single(String name, String text) {
        return Secrets.isLocked(text)
                ? ((ObjectNode) StrictReader.read(text)).put("name", name)
                : single(ScrapeJob.read(name, StrictReader.read(text), Matchers.limit()));
    }

    private static ObjectNode single(ScrapeJob job) {
        List<String> warnings = job.config().warnings();
        return warnings.isEmpty() ? described(job) : described(job).set("warnings", JSON.valueToTree(warnings));
    }

    private static ObjectNode described(ScrapeJob job) {
        ObjectNode node = JSON.createObjectNode().put("name", job.name());
        node.setAll((ObjectNode) Secrets.masked(job.config().node()));
        return node.put("interval_seconds", (job.intervalMillis() + 999) / 1_000);
    }

    private static ApiAnswer absent(String what) {
        return ApiAnswer.problem(Problem.of(ProblemKind.NOT_FOUND, "there is no " + what));
    }

    static ApiAnswer json(ObjectNode node) throws IOException {
        return new ApiAnswer(OK, MediaTypes.JSON, Buffer.buffer(JSON.writeValueAsBytes(node)));
    }
}
