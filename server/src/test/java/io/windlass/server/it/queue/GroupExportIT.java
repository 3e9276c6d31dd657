package io.windlass.server.it.queue;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The list of consumer groups is always strong, so it takes no position. */
class GroupExportIT {
    @Test
    void aClientThatSendsItsPositionsGetsTheGroupsAsCsv(@TempDir Path data) throws IOException {
        try (RunningServer node = Launch.on(data).startReady()) {
            Client http = node.client();
            Got made = http.put("/v1/topics/jobs", "{}").expect(201);
            assertTrue(made.header("Windlass-Position").contains(":"), made::toString);
            http.post("/v1/groups/packers/poll", "{\"member\":\"m\",\"topics\":[\"jobs\"]}")
                    .expect(200);

            Got rows = http.send("GET", "/v1/groups", "", "Accept", "text/csv");

            assertTrue(rows.expect(200).body().contains("packers"), rows::body);
        }
    }
}
