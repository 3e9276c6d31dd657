package io.windlass.metrics.alerting;

import com.fasterxml.jackson.databind.JsonNode;
import io.windlass.edge.json.JsonWriter;
import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.HttpCall;
import io.windlass.kernel.effect.JsonMembers;
import io.windlass.kernel.effect.NodeCall;
import io.windlass.kernel.effect.OutboundCall;
import io.windlass.kernel.effect.Outside;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/** The entries of one tenant in memory, and receivers that answer when the test says so. */
final class FakeNode implements Outside {

    final List<Request> requests = new CopyOnWriteArrayList<>();

    /** Gets a permit for each change that is refused while {@link #isLeaderless}. */
    final Semaphore refusals = new Semaphore(0);

    volatile boolean isLeaderless;

    private final Map<List<String>, String> entries = new LinkedHashMap<>();
    private long version;

    /** A request to a receiver. */
    record Request(HttpCall call, Consumer<CallResult> onResult) {
        void answer(int status) {
            onResult.accept(CallResult.of(status, JsonMembers.NONE));
        }
    }

    @Override
    public void send(OutboundCall call, Consumer<CallResult> onResult) {
        if (call instanceof NodeCall own) {
            onResult.accept(own.endpoint().startsWith("GET") ? page(own) : change(own));
        } else {
            requests.add(new Request((HttpCall) call, onResult));
        }
    }

    private synchronized CallResult page(NodeCall call) {
        List<Map<String, Object>> shown = new ArrayList<>();
        if (call.endpoint().contains("/0?")) {
            entries.forEach(
                    (id, text) ->
                            shown.add(
                                    Map.of(
                                            "place", 0L, "kind", id.get(0), "name", id.get(1),
                                            "text", text)));
        }
        return CallResult.of(200, new JsonMembers(Map.of("version", version, "entries", shown)));
    }

    private synchronized CallResult change(NodeCall call) {
        if (isLeaderless) {
            refusals.release();
            return CallResult.of(503, JsonMembers.NONE);
        }
        JsonNode body = Json.tree(JsonWriter.write(call.body()).toString());
        if (body.path("version").asLong(version) != version) {
            return CallResult.of(409, JsonMembers.NONE);
        }
        for (JsonNode change : body.path("changes")) {
            List<String> id = List.of(change.path("kind").asText(), change.path("name").asText());
            String text = change.path("text").asText();
            if (text.length() > Entries.TEXT_CHARS_MAX) {
                return CallResult.of(400, JsonMembers.NONE);
            }
            entries.compute(id, (same, old) -> text.isEmpty() ? null : text);
        }
        version += body.path("changes").isEmpty() ? 0 : 1;
        return CallResult.of(200, new JsonMembers(Map.of("version", version)));
    }
}
