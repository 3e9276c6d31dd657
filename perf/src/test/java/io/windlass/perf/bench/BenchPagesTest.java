package io.windlass.perf.bench;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.server.manual.PageCommands;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class BenchPagesTest {
    private static final Set<String> SCRIPTS = Set.of(
            "against",
            "jobs",
            "last-room",
            "placement",
            "leaderboard",
            "report",
            "two-stores",
            "queue",
            "fetches",
            "metrics",
            "sample-bytes",
            "queue-ids");

    @Test
    void theCommandsOfThePagesHaveOptionsThatExist() throws IOException {
        List<List<String>> commands = PageCommands.of("scripts/bench");
        assertTrue(commands.size() > SCRIPTS.size(), commands::toString);
        for (List<String> command : commands) {
            if (!SCRIPTS.contains(command.get(0))) {
                String[] arguments = command.toArray(String[]::new);
                assertDoesNotThrow(() -> new CommandLine(Bench.class).parseArgs(arguments), command::toString);
            }
        }
    }
}
