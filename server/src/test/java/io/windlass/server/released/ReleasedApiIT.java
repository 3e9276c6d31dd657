package io.windlass.server.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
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
        }
    }
}
