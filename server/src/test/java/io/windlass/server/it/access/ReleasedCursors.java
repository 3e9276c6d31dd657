package io.windlass.server.it.access;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/** The cursors that the OpenAPI documents of releases allow. */
record ReleasedCursors(List<JsonNode> documents) {
    /** Validates the cursor of a page as a generated client does: in the answer, and as a parameter. */
    void assertAccept(String path, JsonNode page) {
        String cursor = page.get("next_cursor").asText();
        for (JsonNode document : documents) {
            JsonNode route = document.get("paths").path(path).path("get");
            String answer = route.at("/responses/200/content/application~1json/schema/$ref")
                    .asText();
            assertFits(document.at(answer.replace("#", "") + "/properties/next_cursor"), cursor);
            route.path("parameters")
                    .valueStream()
                    .filter(one -> one.path("name").asText().equals("cursor"))
                    .forEach(one -> assertFits(one.get("schema"), cursor));
        }
    }

    private static void assertFits(JsonNode schema, String cursor) {
        String pattern = switch (schema.path("format").asText()) {
            case "int64" -> "[1-9][0-9]{0,17}";
            case "date" -> "[0-9]{4}-[0-9]{2}-[0-9]{2}";
            default -> schema.path("pattern").asText(".*");
        };
        assertTrue(
                cursor.matches(pattern)
                        && cursor.length() <= schema.path("maxLength").asInt(Integer.MAX_VALUE),
                cursor + " in " + schema);
    }
}
