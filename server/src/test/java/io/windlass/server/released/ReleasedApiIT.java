package io.windlass.server.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code OpenApiIT} holds a node to its own document; this holds that to the released ones. */
@Tag("quick")
class ReleasedApiIT {
    @Test
    void everyReleasedRouteFieldAndAnswerMemberIsStillThere(@TempDir Path data) throws IOException {
        try (RunningServer server = Launch.on(data).startReady()) {
            JsonNode current = server.client().get("/openapi.json").expect(200).json();
            for (Release release : EnumSet.complementOf(EnumSet.of(Release.FORMAT_1))) {
                assertEquals(
                        List.of(), ApiBreaks.between(ApiBreaks.releasedDocument(release), current), release.name());
            }
            Set<String> lost = classNames(ApiBreaks.releasedDocument(Release.FORMAT_3));
            lost.addAll(classNames(ApiBreaks.releasedDocument(Release.FORMAT_4)));
            lost.addAll(classNames(ApiBreaks.releasedDocument(Release.FORMAT_5)));
            lost.removeAll(classNames(current));
            assertEquals(Set.of(), lost);
        }
    }

    /** The names from which generators make classes. */
    private static Set<String> classNames(JsonNode document) {
        JsonNode schemas = document.at("/components/schemas");
        Set<String> names = new TreeSet<>(schemas.findValuesAsText("title"));
        schemas.fieldNames().forEachRemaining(names::add);
        for (JsonNode operation : document.findParents("operationId")) {
            if (operation.at("/requestBody/content/application~1json/schema").has("properties")) {
                String id = operation.get("operationId").asText();
                names.add(Character.toUpperCase(id.charAt(0)) + id.substring(1) + "Request");
            }
        }
        return names;
    }
}
