package io.windlass.metrics.alerting;

import com.fasterxml.jackson.databind.JsonNode;
import io.windlass.metrics.alerting.Alert.State;
import io.windlass.metrics.config.AlertingException;
import io.windlass.metrics.config.Json;
import io.windlass.metrics.config.Section;
import io.windlass.metrics.promql.limits.QueryException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Takes the alerts of other programs, such as a Prometheus that evaluates rules of its own. */
final class PostedAlerts {
    /** The year of a time that a program written in Go has not set. */
    private static final String NO_TIME = "0001-";

    private PostedAlerts() {}

    /**
     * Parses the body of a request.
     *
     * @throws AlertingException if it is no list, or too long
     */
    static JsonNode list(String body) {
        JsonNode sent = Json.sent(body);
        if (sent.isArray() && sent.size() <= AlertState.ALERTS_MAX) {
            return sent;
        }
        throw AlertingException.invalid("the body must be a list of at most " + AlertState.ALERTS_MAX + " alerts");
    }

    /** Notes the valid alerts on the board, and returns the reason for each of the others. */
    static List<String> note(JsonNode list, AlertState board, AlertMemory memory, long now) {
        List<String> refusals = new ArrayList<>();
        for (int i = 0; i < list.size(); i++) {
            try {
                note(board, memory, alert(list.get(i), now, board.resolveMillis()), now);
            } catch (AlertingException | QueryException invalid) {
                refusals.add("alert " + i + ": " + invalid.getMessage());
            }
        }
        return refusals;
    }

    private static void note(AlertState board, AlertMemory memory, Alert alert, long now) {
        if (alert.isTooLong()) {
            throw AlertingException.invalid(Alert.TOO_LONG);
        }
        Alert before = board.alerts.get(alert.key());
        boolean goesOn = before != null && before.firing();
        if (alert.endsAt() <= now && !goesOn) {
            return;
        }
        Optional<String> refusal = board.admit(alert, memory);
        if (refusal.isPresent() && before == null) {
            throw AlertingException.invalid(refusal.get());
        }
        // A known alert goes on with its old texts, since it would resolve otherwise.
        Alert texts = refusal.isEmpty() ? alert : before;
        board.note(new Alert(
                "",
                alert.labels(),
                texts.annotations(),
                "",
                alert.endsAt() <= now ? State.RESOLVED : State.FIRING,
                goesOn ? Math.min(before.activeAt(), alert.activeAt()) : alert.activeAt(),
                goesOn ? before.firedAt() : now,
                0,
                alert.endsAt(),
                before != null && before.isAnnounced(),
                texts.generatorUrl()));
        if (refusal.isPresent()) {
            throw AlertingException.invalid("it keeps its old annotations: " + refusal.get());
        }
    }

    private static Alert alert(JsonNode one, long now, long resolveMillis) {
        Section.of(one).checkLabels();
        Map<String, String> labels = new TreeMap<>(Json.texts(one.path("labels")));
        labels.values().removeIf(String::isEmpty);
        if (labels.isEmpty() || labels.containsKey("")) {
            throw AlertingException.invalid("at least one label pair required, each with a name");
        }
        String start = one.path("startsAt").asText("");
        String end = one.path("endsAt").asText("");
        boolean isOpen = end.isEmpty() || end.startsWith(NO_TIME);
        boolean isNew = start.isEmpty() || start.startsWith(NO_TIME);
        long startsAt = isNew ? now : Math.min(now, Silence.millis(start));
        long endsAt = isOpen ? now + resolveMillis : Silence.millis(end);
        String link = one.path("generatorURL").asText("");
        Map<String, String> annotations = Json.texts(one.path("annotations"));
        long activeAt = Math.min(startsAt, endsAt);
        Function<String, Alert> linked =
                url -> new Alert("", labels, annotations, "", State.FIRING, activeAt, now, 0, endsAt, false, url);
        // The link holds the whole query of a rule; the alert matters more.
        return link.isEmpty() || linked.apply(link).isTooLong() ? linked.apply(null) : linked.apply(link);
    }
}
