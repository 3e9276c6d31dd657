package io.windlass.server.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonObject;
import io.windlass.base.client.Await;
import io.windlass.server.LocalNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckVerbTest {
    @TempDir
    private Path directory;

    @Test
    void aNewNodeIsToldWhatItLacks() throws IOException {
        try (LocalNode node = new LocalNode(directory, List.of("systems=payments"))) {
            VerbRun run =
                    VerbRun.of("check", "--json", "--target=" + node.client().base());

            assertEquals(
                    List.of("keys", "tls", "sandbox", "replicas", "backup", "shipping", "site"),
                    failed(run.refused(3, "checks have failed")));
            assertTrue(run.output().contains("set backup.to"), run::toString);
        }
    }

    @Test
    void onlyABackupThatWasWrittenCounts() throws IOException {
        Path blocked = Files.createFile(directory.resolve("file"));
        try (LocalNode good = backedUp("a", directory);
                LocalNode bad = backedUp("b", blocked)) {
            Await.until(() -> failedOn(good).equals(List.of("keys", "tls", "replicas", "site")));

            assertEquals(List.of("keys", "tls", "replicas", "backup", "shipping", "site"), failedOn(bad));
            VerbRun.of(
                            "check",
                            good.client().base().toString(),
                            bad.client().base().toString())
                    .refused(2, "different clusters");
        }
    }

    private LocalNode backedUp(String name, Path to) throws IOException {
        return new LocalNode(
                directory.resolve(name),
                List.of("systems=wallet", "backup.to=" + to.resolve("backups"), "backup.log.seconds=60"));
    }

    private static List<String> failedOn(LocalNode node) {
        return failed(
                VerbRun.of("check", "--json", node.client().base().toString()).refused(3, "failed"));
    }

    /** The failed checks, without the one that depends on the machine's disk. */
    static List<String> failed(VerbRun run) {
        assertTrue(run.output().contains("disk"), run::toString);
        return run.output()
                .lines()
                .map(JsonObject::new)
                .filter(line -> !line.getBoolean("ok"))
                .map(line -> line.getString("check"))
                .filter(name -> !name.equals("disk"))
                .toList();
    }
}
