package io.windlass.metrics.alerting;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.windlass.metrics.alerting.routing.Conditions;
import io.windlass.metrics.alertstore.AlertsCommand.Change;
import io.windlass.metrics.alertstore.Entry.Kind;
import io.windlass.metrics.config.AlertingException;
import io.windlass.metrics.config.Json;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.syntax.Matcher;
import io.windlass.metrics.promql.syntax.Matchers;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/** The API of Alertmanager, version 2. */
public final class AlertManagerApi {

    private final AlertRounds rounds;
    private final Entries entries;
    private final String version;
    private final long startedAt;

    public AlertManagerApi(AlertRounds rounds, String version) {
        this.rounds = rounds;
        this.entries = rounds.entries();
        this.version = version;
        this.startedAt = now();
    }

    private long now() {
        return rounds.samples().nowMillis();
    }

    private AlertState board(AlertRequest query) {
        return entries.state(query.tenant());
    }

    public AlertResponse status(AlertRequest query) {
        String config = AlertmanagerConfigApi.routing(entries.load(query.tenant()));
        Map<String, String> versions = new LinkedHashMap<>();
        for (String name : List.of("branch", "buildDate", "buildUser", "goVersion")) {
            versions.put(name, "");
        }
        // amtool compares its own version with that of Alertmanager.
        versions.put("version", "0.25.0");
        versions.put("revision", version);
        return AlertResponse.ok(Map.of(
                "cluster",
                Map.of("status", "disabled", "peers", List.of()),
                "versionInfo",
                versions,
                "config",
                Map.of("original", config),
                "uptime",
                Silence.time(startedAt)));
    }

    public AlertResponse receivers(AlertRequest query) {
        return AlertResponse.ok(board(query).receivers.keySet().stream()
                .map(name -> Map.of("name", name))
                .toList());
    }

    public AlertResponse alerts(AlertRequest query) {
        return AlertResponse.ok(new AlertListing(board(query), query, rounds.externalUrl(), now()).alerts());
    }

    public AlertResponse groups(AlertRequest query) {
        return AlertResponse.ok(new AlertListing(board(query), query, rounds.externalUrl(), now()).groups());
    }

    /** Stores the valid alerts of a request, and refuses it if there are others. */
    public AlertResponse post(AlertRequest query) {
        JsonNode sent = PostedAlerts.list(query.body());
        List<String> refusals = entries.exclusively(query.tenant(), () -> {
            AlertState board = board(query);
            List<String> reasons = PostedAlerts.note(sent, board, entries.memory(query.tenant()), now());
            entries.accept(query.tenant(), board.changes());
            return reasons;
        });
        if (refusals.isEmpty()) {
            return new AlertResponse(200, "");
        }
        rounds.meters().refusedAlerts.add(refusals.size());
        throw AlertingException.invalid("%d of %d alerts are refused, the others are stored: %s"
                .formatted(refusals.size(), sent.size(), refusals.get(0)));
    }

    public AlertResponse silences(AlertRequest query) {
        List<Matcher> filter = Conditions.of(Map.of(), query.all("filter"));
        return AlertResponse.ok(board(query).silences.values().stream()
                .filter(silence -> isMeant(silence, filter))
                .map(this::shown)
                .toList());
    }

    /** Whether the texts of a silence's conditions pass a filter. */
    private static boolean isMeant(Silence silence, List<Matcher> filter) {
        Map<String, String> texts = new TreeMap<>();
        silence.matchers().forEach(one -> texts.put(one.name(), one.value()));
        return Matchers.match(filter, Labels.of(texts));
    }

    private JsonNode shown(Silence silence) {
        ObjectNode shown = Json.MAPPER.valueToTree(silence);
        shown.putObject("status").put("state", silence.state(now()));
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
        Silence silence = Silence.parse(query.body(), newId, now());
        if (!silence.id().equals(newId) && !board(query).silences.containsKey(silence.id())) {
            throw AlertingException.unknown("silence not found");
        }
        evictExpired(query.tenant());
        note(query, silence);
        return AlertResponse.ok(Map.of("silenceID", silence.id()));
    }

    /** Removes the oldest expired silences near the limit, early enough for concurrent requests. */
    private void evictExpired(int tenant) {
        Entries.Snapshot stored = entries.load(tenant);
        if (stored.of(Kind.SILENCE).size() + Entries.SHORT_AT_ONCE >= Kind.SILENCE.countMax()) {
            long now = now();
            List<Change> removals = new AlertState(stored)
                    .silences.values().stream()
                            .filter(silence -> silence.end() <= now)
                            .sorted(Comparator.comparingLong(Silence::end))
                            .limit(Entries.SHORT_AT_ONCE)
                            .map(silence -> new Change(Kind.SILENCE, silence.id(), ""))
                            .toList();
            entries.accept(tenant, removals);
        }
    }

    public AlertResponse expire(AlertRequest query) {
        Silence silence = find(query);
        try {
            note(query, silence.ended(now()));
        } catch (AlertingException full) {
            // A node without room for the ended silence still admits its removal.
            entries.change(query.tenant(), new Change(Kind.SILENCE, silence.id(), ""));
        }
        return new AlertResponse(200, "");
    }

    private void note(AlertRequest query, Silence silence) {
        entries.accept(query.tenant(), List.of(new Change(Kind.SILENCE, silence.id(), Json.write(silence))));
    }
}
