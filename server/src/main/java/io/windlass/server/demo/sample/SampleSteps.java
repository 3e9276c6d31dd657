package io.windlass.server.demo.sample;

import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.pointer.JsonPointer;
import io.windlass.server.nodeapi.NodeApi;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;

/**
 * Sends steps of the sample. Every step is safe to repeat, and has these members:
 *
 * <pre>
 *   request   the method and the path
 *   body      its JSON
 *   key       its Idempotency-Key
 *   each      the name of a list: the step is sent for each of its values, as ${item}
 *   cycle     the same, for one value in each tick
 *   positive  an amount: the step is left out unless it is above 0
 *   may       codes of refusals that mean that there is nothing to do
 *   until     values by JSON pointer: the step is repeated until its answer has them; null is no value
 *   only      the same: the rest of the list is left out unless the answer has them
 *   optional  true if the list counts as sent although its rest is left out
 *   pages     the member of a list: the answer gets the items of all its pages
 *   keep      JSON pointers by name: these parts of the answer become values
 * </pre>
 */
final class SampleSteps {
    private static final Duration PAUSE = Duration.ofMillis(250);
    private static final int TRIES = 120;
    private static final int REFUSED = 300;
    private static final int TOO_MANY = 429;
    private static final int UNAVAILABLE = 503;
    private static final int UNKNOWN = 504;
    private static final JsonObject NONE = new JsonObject(Map.of());

    private final NodeApi node;
    private final Placeholders values;
    private int tick;

    SampleSteps(NodeApi node, Placeholders values) {
        this.node = node;
        this.values = values;
    }

    void tick(int number) {
        tick = number;
        values.put("tick", number);
    }

    /** Sends the steps in order; false if one of them ended the list by its {@code only}. */
    boolean send(JsonArray steps) throws IOException {
        for (Object next : steps) {
            JsonObject step = (JsonObject) next;
            for (Object item : items(step)) {
                values.put("item", item);
                if (isPositive(step) && !send(step)) {
                    return step.getBoolean("optional", false);
                }
            }
        }
        return true;
    }

    private boolean send(JsonObject step) throws IOException {
        String[] request = values.fill(step.getString("request")).toString().split(" ", 2);
        JsonObject answer = exchange(step, request);
        if (step.containsKey("pages")) {
            String member = step.getString("pages");
            JsonObject page = answer;
            while (page.getString("next_cursor") != null) {
                page = exchange(step, request[0], request[1] + "&cursor=" + page.getString("next_cursor"));
                answer.getJsonArray(member).addAll(page.getJsonArray(member));
            }
        }
        if (!has(answer, step.getJsonObject("only", NONE))) {
            return false;
        }
        for (Map.Entry<String, Object> kept : step.getJsonObject("keep", NONE)) {
            Object value = at(answer, kept.getValue().toString());
            if (value == null) {
                throw refusal(request, "the answer has no " + kept.getValue());
            }
            values.put(kept.getKey(), value);
        }
        return true;
    }

    private JsonObject exchange(JsonObject step, String... request) throws IOException {
        Buffer body = step.containsKey("body")
                ? ((JsonObject) values.fill(step.getValue("body"))).toBuffer()
                : Buffer.buffer();
        MultiMap headers = NodeApi.headers(NodeApi.JSON);
        if (step.containsKey("key")) {
            headers.add("Idempotency-Key", values.fill(step.getString("key")).toString());
        }
        NodeApi.Response response = node.exchange(request[0], request[1], headers, body);
        for (int tries = 1; isOpen(step, response); tries++) {
            if (tries == TRIES) {
                throw refusal(
                        request,
                        response.status() < REFUSED ? "it never had " + step.getValue("until") : response.detail());
            }
            LockSupport.parkNanos(PAUSE.toNanos());
            response = node.exchange(request[0], request[1], headers, body);
        }
        JsonObject answer = response.json();
        if (response.status() >= REFUSED
                && !step.getJsonArray("may", new JsonArray()).contains(answer.getValue("code", ""))) {
            throw refusal(request, response.detail() + " (" + answer.getValue("code") + ")");
        }
        return answer;
    }

    private static boolean isOpen(JsonObject step, NodeApi.Response response) {
        int status = response.status();
        return status == TOO_MANY
                || status == UNAVAILABLE
                || status == UNKNOWN
                || (status < REFUSED && !has(response.json(), step.getJsonObject("until", NONE)));
    }

    private JsonArray items(JsonObject step) {
        if (step.containsKey("cycle")) {
            JsonArray all = values.list(step.getString("cycle"));
            return new JsonArray().add(all.getValue(tick % all.size()));
        }
        return step.containsKey("each") ? values.list(step.getString("each")) : JsonArray.of("");
    }

    private boolean isPositive(JsonObject step) {
        return new BigDecimal(values.fill(step.getString("positive", "1")).toString()).signum() > 0;
    }

    private static boolean has(JsonObject answer, JsonObject wanted) {
        return wanted.stream().allMatch(one -> Objects.equals(one.getValue(), at(answer, one.getKey())));
    }

    private static Object at(JsonObject answer, String pointer) {
        return JsonPointer.from(pointer).queryJson(answer);
    }

    private static IOException refusal(String[] request, String reason) {
        return new IOException(request[0] + " " + request[1] + ": " + reason);
    }
}
