package io.windlass.server.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.Splits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A split in format 5 spreads the users and businesses that 0.4.0 has kept together by the text before their colon. */
@Tag("release")
@Tag("upgrades")
class WholeIdsIT {
    private static final List<String> PATHS = IntStream.range(0, 24)
            .boxed()
            .flatMap(i -> Stream.of("/v1/users/app:" + 7_919 * i, "/v1/businesses/app:" + 7_919 * i))
            .toList();

    @Test
    void storedIdsSpreadAndStayReachable(@TempDir Path directory) throws IOException {
        try (var released =
                Launch.on(directory).from(Release.FORMAT_4.checkout()).startReady()) {
            putAll(released.client(), 201);
            Splits.split(released.client(), "live", 2);
            released.terminate();
        }
        try (var server = Launch.on(directory).asProcess().startReady()) {
            assertEquals(1, putAll(server.client(), 200));
            Splits.split(server.client(), "live", 4);
            assertEquals(2, putAll(server.client(), 200));
            Splits.split(server.client(), "live", 8);
        }
        try (var server = Launch.on(directory).startReady()) {
            assertEquals(4, putAll(server.client(), 200));
        }
    }

    /** Returns the number of partitions that have answered. */
    private static long putAll(Client node, int status) {
        return PATHS.stream()
                .map(path -> node.put(
                        path,
                        path.contains("users")
                                ? "{\"name\":\"U\"}"
                                : "{\"name\":\"B\",\"latitude\":48,\"longitude\":16}"))
                .map(got -> got.expect(status).header("Windlass-Position").split(":", 2)[0])
                .distinct()
                .count();
    }
}
