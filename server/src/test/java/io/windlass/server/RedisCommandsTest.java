package io.windlass.server;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.contract.OptionalParts;
import io.windlass.kernel.protocol.RespCommand;
import io.windlass.server.it.harness.ManualPages;
import io.windlass.server.systems.Features;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class RedisCommandsTest {
    @Test
    void theManualHasEveryCommand() throws IOException {
        String page = ManualPages.read("redis");
        for (Feature<?> feature : Features.all()) {
            for (RespCommand<?> command : OptionalParts.respCommands(feature)) {
                String line = "\n" + (command.name() + " " + command.usage()).strip() + "\n";
                assertTrue(page.contains(line), () -> "the page about Redis lacks" + line);
            }
        }
    }
}
