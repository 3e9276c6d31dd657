package io.windlass.server.demo;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.windlass.server.manual.PageCommands;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class DemoPagesTest {
    @Test
    void theCommandsOfThePagesHaveOptionsThatExist() throws IOException {
        List<List<String>> commands = PageCommands.of("scripts/demo");
        assertFalse(commands.isEmpty());
        for (List<String> command : commands) {
            assertDoesNotThrow(() -> DemoOptions.of(command), command::toString);
        }
    }
}
