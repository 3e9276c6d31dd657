package io.windlass.server.production;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.windlass.server.cli.VerbRun;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The main flow of every system on one node with the default settings. */
@Tag("quick")
class DefaultNodeIT {
    @TempDir
    private Path directory;

    @Test
    void everyMainFlowHasItsEffectOnceAndSurvivesAKill() throws IOException {
        for (int start = 0; start < 2; start++) {
            try (RunningServer node = Launch.on(directory).asProcess().startReady()) {
                for (MainFlow flow : MainFlow.values()) {
                    String id = flow.name().toLowerCase(Locale.ROOT);
                    if (start > 0) {
                        flow.awaitEffect(node.client(), id);
                    }
                    flow.runToEnd(node.client(), id);
                    flow.awaitEffect(node.client(), id);
                }
                assertFalse(node.stderr().contains("\tat io.windlass"), node::stderr);
                node.kill();
            }
        }
        VerbRun.of("replay", "--data", directory.toString()).done();
    }

    @Test
    void theWalletsWebhooksArrive() throws IOException {
        try (RunningServer node = Launch.on(directory).startReady()) {
            WebhookFlow.run(node.client());
        }
    }
}
