package io.windlass.metrics.alerting;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.windlass.metrics.alerting.Alert.State;
import io.windlass.metrics.alertstore.AlertsCommand.Change;
import io.windlass.metrics.alertstore.Entry.Kind;
import io.windlass.metrics.config.AlertingException;
import io.windlass.metrics.config.Json;
import io.windlass.metrics.promql.Labels;
import io.windlass.metrics.promql.Matcher;
import io.windlass.metrics.promql.Matchers;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.LongConsumer;

/** The API of Alertmanager, version 2. */
public final class AlertManagerApi {

    /** The time after which an alert of another program ends, if it names none. */
    private static final long RESOLVED_MILLIS = 5 * 60_000;

    private static final int ALERTS_MAX = 1_000;

    /** The year of a time that a program written in Go has not set. */
    private static final String NO_TIME = "0001-";

    private final Entries entries;
    private final String version;
    private final long startedAt = System.currentTimeMillis();

    public AlertManagerApi(AlertRounds rounds, String version) {
        this.entries = rounds.entries();
        this.version = version;
    }

    private AlertState board(AlertRequest query) {
        return new AlertState(entries.load(query.tenant()));
    }

    public AlertResponse status(AlertRequest query) {
        Map<String, String> versions = new LinkedHashMap<>();
        for (String name : List.of("branch", "buildDate", "buildUser", "goVersion", "revision")) {
            versions.put(name, "");
        }
        versions.put("version", version);
        return AlertResponse.ok(
                Map.of(
                        "cluster",
                        Map.of("status", "disabled", "peers", List.of()),
                        "versionInfo",
                        versions,
                        "config",
                        Map.of("original", ""),
                        "uptime",
                        Silence.time(startedAt)));
    }

    public AlertResponse receivers(AlertRequest query) {
        return AlertResponse.ok(
                board(query).receivers.keySet().stream()
                        .map(name -> Map.of("name", name))
                        .toList());
    }

    public AlertResponse alerts(AlertRequest query) {
        AlertState board = board(query);
        Muting muting = new Muting(board, System.currentTimeMillis());
        return AlertResponse.ok(
                selected(query, board, muting).stream()
                        .map(alert -> shown(board, alert, muting))
                        .toList());
    }

    /** The firing alerts that pass the filters of a request. */
    private static List<Alert> selected(AlertRequest query, AlertState board, Muting muting) {
        List<Matcher> filter = Conditions.of(Map.of(), query.all("filter"));
        LongConsumer memory = Matchers.limit();
        List<Matcher> wanted =
                query.all("receiver").stream()
                        .filter(text -> !text.isEmpty())
                        .map(text -> Matcher.of("name", Matcher.Kind.MATCHES, text, memory))
                        .toList();
        List<Alert> selected = new ArrayList<>();
        for (Alert alert : board.alerts.values()) {
            List<String> silences = muting.silencedBy(alert);
            List<String> inhibitors = muting.inhibitedBy(alert);
            boolean isActive = silences.isEmpty() && inhibitors.isEmpty();
            boolean isWanted =
                    alert.firing()
                            && Conditions.pass(filter, alert)
                            && (wanted.isEmpty()
                                    || receivers(board, alert).stream()
                                            .anyMatch(
                                                    one -> Matchers.match(wanted, Labels.of(one))))
                            && (!isActive || query.isWanted("active"))
                            && (silences.isEmpty() || query.isWanted("silenced"))
                            && (inhibitors.isEmpty() || query.isWanted("inhibited"));
            if (isWanted) {
                selected.add(alert);
            }
        }
        return selected;
    }

    private static Map<String, Object> shown(AlertState board, Alert alert, Muting muting) {
        List<String> silences = muting.silencedBy(alert);
        List<String> inhibitors = muting.inhibitedBy(alert);
        boolean isActive = silences.isEmpty() && inhibitors.isEmpty();
        Map<String, Object> status = new LinkedHashMap<>();
        status.put("inhibitedBy", inhibitors);
        status.put("silencedBy", silences);
        status.put("mutedBy", List.of());
        status.put("state", isActive ? "active" : "suppressed");
        Map<String, Object> shown = new LinkedHashMap<>();
        shown.put("annotations", alert.annotations());
        long end =
                alert.endsAt() == 0 ? System.currentTimeMillis() + RESOLVED_MILLIS : alert.endsAt();
        shown.put("endsAt", Silence.time(end));
        shown.put("fingerprint", alert.fingerprint());
        shown.put("receivers", receivers(board, alert));
        shown.put("startsAt", Silence.time(alert.activeAt()));
        shown.put("status", status);
        shown.put("updatedAt", Silence.time(alert.firedAt()));
        shown.put("generatorURL", "");
        shown.put("labels", alert.labels());
        return shown;
    }

    private static List<Map<String, String>> receivers(AlertState board, Alert alert) {
        return board.routes.values().stream()
                .filter(route -> Conditions.pass(route.conditions(), alert))
                .map(AlertRoute::receiver)
                .distinct()
                .map(name -> Map.of("name", name))
                .toList();
    }

    public AlertResponse groups(AlertRequest query) {
        AlertState board = board(query);
        Muting muting = new Muting(board, System.currentTimeMillis());
        Map<String, Map<String, Object>> groups = new LinkedHashMap<>();
        for (Alert alert : selected(query, board, muting)) {
            for (AlertRoute route : board.routes.values()) {
                if (!Conditions.pass(route.conditions(), alert)) {
                    continue;
                }
                Labels labels = route.group(alert);
                Map<String, Object> group =
                        groups.computeIfAbsent(
                                route.receiver() + labels,
                                first -> group(labels, route.receiver()));
                @SuppressWarnings("unchecked")
                List<Object> alerts = (List<Object>) group.get("alerts");
                alerts.add(shown(board, alert, muting));
            }
        }
        return AlertResponse.ok(groups.values());
    }

    private static Map<String, Object> group(Labels labels, String receiver) {
        Map<String, Object> group = new LinkedHashMap<>();
        group.put("labels", labels.asMap());
        group.put("receiver", Map.of("name", receiver));
        group.put("alerts", new ArrayList<>());
        return group;
    }

    /** Takes alerts of other programs, such as a Prometheus that evaluates rules of its own. */
    public AlertResponse post(AlertRequest query) {
        JsonNode sent = array(query.body());
        long now = System.currentTimeMillis();
        AlertState board = board(query);
        Map<String, Change> changes = new LinkedHashMap<>();
        for (JsonNode one : sent) {
            Alert alert = alert(one, now);
            if (alert.isTooLong()) {
                throw AlertingException.invalid(Alert.TOO_LONG);
            }
            Alert before = board.alerts.get(alert.key());
            boolean goesOn = before != null && before.firing();
            if (alert.endsAt() <= now && !goesOn) {
                continue;
            }
            State state = alert.endsAt() <= now ? State.RESOLVED : State.FIRING;
            Alert noted = alert.with(state, goesOn ? before.firedAt() : now, 0, alert.endsAt());
            Alert known = noted.announced(before != null && before.isAnnounced());
            changes.put(known.key(), new Change(Kind.ALERT, known.key(), Json.write(known)));
        }
        entries.change(query.tenant(), Optional.empty(), List.copyOf(changes.values()));
        return new AlertResponse(200, "");
    }

    private static JsonNode array(String body) {
        try {
            JsonNode sent = Json.MAPPER.readTree(body);
            if (sent != null && sent.isArray() && sent.size() <= ALERTS_MAX) {
                return sent;
            }
        } catch (JsonProcessingException malformed) {
            throw AlertingException.invalid("the body is not JSON");
        }
        throw AlertingException.invalid("the body must be a list of at most 1000 alerts");
    }

    private static Alert alert(JsonNode one, long now) {
        Map<String, String> labels = new TreeMap<>(Json.texts(one.path("labels")));
        labels.values().removeIf(String::isEmpty);
        if (labels.isEmpty()) {
            throw AlertingException.invalid("at least one label pair required");
        }
        Map<String, String> annotations = Json.texts(one.path("annotations"));
        String start = one.path("startsAt").asText("");
        String end = one.path("endsAt").asText("");
        boolean isOpen = end.isEmpty() || end.startsWith(NO_TIME);
        boolean isNew = start.isEmpty() || start.startsWith(NO_TIME);
        long startsAt = isNew ? now : Math.min(now, Silence.millis(start));
        long endsAt = isOpen ? now + RESOLVED_MILLIS : Silence.millis(end);
        return new Alert(
                "", labels, annotations, "", State.FIRING, startsAt, now, 0, endsAt, false);
    }

    public AlertResponse silences(AlertRequest query) {
        List<Matcher> filter = Conditions.of(Map.of(), query.all("filter"));
        return AlertResponse.ok(
                board(query).silences.values().stream()
                        .filter(silence -> isMeant(silence, filter))
                        .map(AlertManagerApi::shown)
                        .toList());
    }

    /** Whether the texts of a silence's conditions pass a filter. */
    private static boolean isMeant(Silence silence, List<Matcher> filter) {
        Map<String, String> texts = new TreeMap<>();
        silence.matchers().forEach(one -> texts.put(one.name(), one.value()));
        return Matchers.match(filter, Labels.of(texts));
    }

    private static JsonNode shown(Silence silence) {
        ObjectNode shown = Json.MAPPER.valueToTree(silence);
        shown.putObject("status").put("state", silence.state(System.currentTimeMillis()));
        return shown;
    }

    public AlertResponse silence(AlertRequest query) {
        return AlertResponse.ok(shown(find(query)));
    }

    private Silence find(AlertRequest query) {
        Silence found = board(query).silences.get(query.name());
        if (found == null) {
            throw AlertingException.unknown("silence not found");
        }
        return found;
    }

    public AlertResponse postSilence(AlertRequest query) {
        String newId = UUID.randomUUID().toString();
        Silence silence = Silence.parse(query.body(), newId, System.currentTimeMillis());
        if (!silence.id().equals(newId) && !board(query).silences.containsKey(silence.id())) {
            throw AlertingException.unknown("silence not found");
        }
        note(query, silence);
        return AlertResponse.ok(Map.of("silenceID", silence.id()));
    }

    public AlertResponse expire(AlertRequest query) {
        Silence silence = find(query);
        try {
            note(query, silence.ended(System.currentTimeMillis()));
        } catch (AlertingException full) {
            // A node without room for the ended silence still admits its removal.
            entries.change(query.tenant(), new Change(Kind.SILENCE, silence.id(), ""));
        }
        return new AlertResponse(200, "");
    }

    private void note(AlertRequest query, Silence silence) {
        entries.change(query.tenant(), new Change(Kind.SILENCE, silence.id(), Json.write(silence)));
    }
}
