package io.windlass.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.windlass.edge.http.openapi.Edition;
import io.windlass.edge.http.openapi.OpenApi;
import io.windlass.server.systems.Features;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class GlossaryTest {
    private final List<String> silent = new ArrayList<>();
    private int members;

    @Test
    void theDescriptionSaysWhatEachMemberMeans() throws IOException {
        byte[] document = OpenApi.of(Edition.STABLE, "1", Features.all(), feature -> List.of(), List.of());

        look("", new ObjectMapper().readTree(document));

        assertEquals(List.of(), silent, "add them to the glossary of their feature");
        assertTrue(members > 200);
    }

    private void look(String place, JsonNode node) {
        if (node.path("properties").isObject() && node.path("type").isTextual()) {
            for (Map.Entry<String, JsonNode> member : node.path("properties").properties()) {
                members++;
                if (!member.getValue().has("description") && !member.getValue().has("$ref")) {
                    silent.add(place + "." + member.getKey());
                }
            }
        }
        for (Map.Entry<String, JsonNode> child : node.properties()) {
            if (!child.getKey().equals("example")) {
                look(place + "/" + child.getKey(), child.getValue());
            }
        }
    }
}
