package io.windlass.server.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Iterator;

/** Compares an answer with the one that a release gave. */
final class ReleasedAnswers {
    private ReleasedAnswers() {}

    /** Later versions may add members, and change none. */
    static void assertAnswer(JsonNode expected, JsonNode actual, String of) {
        assertEquals(expected, known(expected, actual), of);
    }

    private static JsonNode known(JsonNode expected, JsonNode actual) {
        if (expected.isObject() && actual.isObject()) {
            ObjectNode known = ((ObjectNode) actual).deepCopy();
            known.retain(expected.properties().stream()
                    .map(member -> member.getKey())
                    .toList());
            expected.properties().forEach(member -> {
                JsonNode value = actual.path(member.getKey());
                known.set(member.getKey(), known(member.getValue(), value));
            });
            return known;
        }
        if (expected.isArray() && actual.isArray() && expected.size() == actual.size()) {
            Iterator<JsonNode> values = actual.elements();
            var known = new ObjectMapper().createArrayNode();
            expected.forEach(one -> known.add(known(one, values.next())));
            return known;
        }
        return actual;
    }
}
