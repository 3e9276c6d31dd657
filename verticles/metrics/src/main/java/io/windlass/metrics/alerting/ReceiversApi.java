package io.windlass.metrics.alerting;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.windlass.base.wire.Urls;
import io.windlass.metrics.alerting.Pager.Page;
import io.windlass.metrics.alerting.Pager.Recipients;
import io.windlass.metrics.alerting.notify.AlertGroup;
import io.windlass.metrics.alerting.notify.GroupedAlert;
import io.windlass.metrics.alerting.notify.Integration;
import io.windlass.metrics.alerting.notify.Notification;
import io.windlass.metrics.alerting.notify.NotificationSender.Sent;
import io.windlass.metrics.alerting.notify.Receiver;
import io.windlass.metrics.alerting.notify.Receivers;
import io.windlass.metrics.alerting.notify.TemplateFiles;
import io.windlass.metrics.alertstore.AlertsCommand.Change;
import io.windlass.metrics.alertstore.Entry.Kind;
import io.windlass.metrics.config.AlertingException;
import io.windlass.metrics.config.Json;
import io.windlass.metrics.config.Secrets;
import io.windlass.metrics.config.Section;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The endpoints of receivers and of the template files that they call. */
public final class ReceiversApi {
    private static final int TEMPLATE_FILES_MAX = 100;
    private static final long TEST_SECONDS = 30;

    private final AlertRounds rounds;
    private final Entries entries;

    /** The outcome of one test message. */
    record Trial(String way, String to, boolean delivered, String result) {}

    public ReceiversApi(AlertRounds rounds) {
        this.rounds = rounds;
        this.entries = rounds.entries();
    }

    private Map<String, String> of(AlertRequest query, Kind kind) {
        return entries.load(query.tenant()).of(kind);
    }

    public AlertResponse put(AlertRequest query) {
        ObjectNode body = PartsApi.body(query);
        keepUrl(body, Json.tree(of(query, Kind.RECEIVER).getOrDefault(query.name(), "{}")));
        PartsApi.checkSize(Json.write(body));
        Section section = Section.of(body);
        section.upload(new Receivers(templateFiles(query))::parse);
        query.check(section, rounds.courier().settings().files());
        String text = Receivers.stored(body);
        if (new AlertState(entries.load(query.tenant()))
                .config
                .filter(file -> file.receivers().containsKey(query.name()))
                .isPresent()) {
            throw AlertingException.invalid("the alertmanager.yml has a receiver of this name: choose another one");
        }
        Change change = new Change(Kind.RECEIVER, query.name(), text);
        entries.edit(query.tenant(), query.version(), List.of(change));
        return AlertResponse.ok(shown(query.name(), text)).with(section.warnings());
    }

    /** A {@code webhook.url} that comes back as it was shown keeps its path, and the secret that was not shown. */
    private static void keepUrl(JsonNode body, JsonNode stored) {
        JsonNode shown = Receivers.masked(stored).at("/webhook/url");
        if (body.path("webhook") instanceof ObjectNode webhook
                && shown.equals(webhook.get("url"))
                && !Urls.hasMask(shown.asText())) {
            webhook.set("url", stored.at("/webhook/url"));
            if (stored.path("webhook").has("secret")) {
                webhook.putIfAbsent("secret", stored.at("/webhook/secret"));
            }
        }
    }

    private static ObjectNode shown(String name, String text) {
        return Json.MAPPER.createObjectNode().put("name", name).setAll((ObjectNode) Receivers.masked(Json.tree(text)));
    }

    public AlertResponse get(AlertRequest query) {
        String text = of(query, Kind.RECEIVER).get(query.name());
        if (text == null) {
            throw AlertingException.unknown("there is no receiver " + query.name());
        }
        return AlertResponse.ok(shown(query.name(), text));
    }

    public AlertResponse list(AlertRequest query) {
        Map<String, String> texts = of(query, Kind.RECEIVER);
        return AlertResponse.ok(query.page(texts.keySet()).body("receivers", name -> shown(name, texts.get(name))));
    }

    /** Sends a test message to each address of a receiver, and reports the results. */
    public AlertResponse test(AlertRequest query) {
        int tenant = query.tenant();
        Receiver receiver = new AlertState(entries.load(tenant)).receivers.get(query.name());
        if (receiver == null) {
            String stored = of(query, Kind.RECEIVER).getOrDefault(query.name(), "");
            throw Secrets.isLocked(stored)
                    ? AlertingException.unavailable(
                            Json.tree(stored).path("locked").asText())
                    : AlertingException.unknown("there is no receiver with this name");
        }
        long now = rounds.samples().nowMillis();
        AlertGroup group = testGroup(query.name(), true, now);
        List<CompletableFuture<Trial>> trials = new ArrayList<>();
        for (Integration integration : receiver.integrations()) {
            trials.add(trial(tenant, receiver, integration, group));
        }
        if (receiver.alertmanager() != null) {
            Page page = new Page(tenant, "", group, Recipients.ALL);
            trials.add(trial("alertmanager", receiver.alertmanager().url(), receiver, page));
        }
        List<Trial> results =
                new ArrayList<>(trials.stream().map(CompletableFuture::join).toList());
        for (int i = 0; i < receiver.integrations().size(); i++) {
            Integration integration = receiver.integrations().get(i);
            if (integration.way() == Notification.Way.PAGERDUTY
                    && results.get(i).delivered()) {
                Trial end = trial(tenant, receiver, integration, testGroup(query.name(), false, now))
                        .join();
                if (!end.delivered()) {
                    results.set(i, new Trial(end.way(), end.to(), true, "the incident is still open: " + end.result()));
                }
            }
        }
        return AlertResponse.ok(Map.of("messages", results));
    }

    private AlertGroup testGroup(String receiver, boolean isFiring, long now) {
        Map<String, String> labels = Map.of("alertname", "Test");
        Map<String, String> annotations = Map.of("summary", "This is a test of " + receiver);
        return new AlertGroup(
                receiver,
                "test",
                "{}/test:{alertname=\"Test\"}",
                labels,
                List.of(new GroupedAlert(labels, annotations, isFiring, now, now, "", "1")),
                Long.toString(now),
                rounds.courier().settings().externalUrl(),
                now);
    }

    private CompletableFuture<Trial> trial(int tenant, Receiver receiver, Integration integration, AlertGroup group) {
        String to = integration.notifications(group).get(0).to();
        return trial(
                integration.way().word(), to, receiver, new Page(tenant, integration.key(), group, Recipients.ALL));
    }

    private CompletableFuture<Trial> trial(String way, String to, Receiver receiver, Page page) {
        CompletableFuture<Sent> answer = new CompletableFuture<>();
        rounds.pager().send(receiver, page, 0, answer::complete);
        return answer.completeOnTimeout(Sent.failed("no answer"), TEST_SECONDS, TimeUnit.SECONDS)
                .thenApply(sent -> new Trial(way, Urls.masked(to), sent.isDelivered(), sent.words()));
    }

    public AlertResponse putTemplate(AlertRequest query) {
        PartsApi.checkName(query.name());
        if (query.body().isBlank()) {
            throw AlertingException.invalid("the body is empty: send the text of the file");
        }
        String stored = Json.write(Map.of("text", query.body()));
        PartsApi.checkSize(stored);
        Map<String, String> files = templateFiles(query);
        List<String> warnings = TemplateFiles.check(query.body(), files);
        if (files.size() >= TEMPLATE_FILES_MAX && !files.containsKey(query.name())) {
            throw AlertingException.invalid("there are " + TEMPLATE_FILES_MAX + " template files: delete one first");
        }
        Change change = new Change(Kind.TEMPLATE, query.name(), stored);
        entries.edit(query.tenant(), query.version(), List.of(change));
        return AlertResponse.ok(new TemplateFile(query.name(), query.body())).with(warnings);
    }

    private Map<String, String> templateFiles(AlertRequest query) {
        return templateFiles(of(query, Kind.TEMPLATE));
    }

    /** An entry has no line breaks, so it holds a template file in JSON. */
    static Map<String, String> templateFiles(Map<String, String> entries) {
        Map<String, String> files = new TreeMap<>();
        entries.forEach(
                (name, text) -> files.put(name, Json.tree(text).path("text").asText()));
        return files;
    }

    /** A template file as clients see it. */
    record TemplateFile(String name, String text) {}

    public AlertResponse templates(AlertRequest query) {
        Map<String, String> texts = templateFiles(query);
        return AlertResponse.ok(
                query.page(texts.keySet()).body("templates", name -> new TemplateFile(name, texts.get(name))));
    }

    public AlertResponse template(AlertRequest query) {
        String text = templateFiles(query).get(query.name());
        if (text == null) {
            throw AlertingException.unknown("there is no template " + query.name());
        }
        return AlertResponse.ok(new TemplateFile(query.name(), text));
    }
}
