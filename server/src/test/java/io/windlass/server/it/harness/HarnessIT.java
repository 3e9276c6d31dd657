package io.windlass.server.it.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node in the JVM of a test shows what a process would, or refuses. */
class HarnessIT {
    @TempDir
    private Path data;

    @Test
    void eachNodeHasTheLinesOfItsOwnThreadsAsAProcessPrintsThem() throws IOException {
        try (RunningServer one = Launch.on(data.resolve("one")).startReady();
                RunningServer three = Launch.on(data.resolve("three"))
                        .with("groups.money.partitions=3")
                        .startReady()) {
            three.awaitError("partition 3 ");

            assertTrue(one.stderr().matches("(?s)\\S+Z INFO  Main - windlass .*partition 1 .*"), one::stderr);
            assertFalse(one.stderr().contains("partition 3 "), one::stderr);
        }
    }

    @Test
    void aKillIsNeverTakenForACleanStop() throws IOException {
        try (RunningServer node = Launch.on(data).startReady()) {
            String refusal = assertThrows(AssertionError.class, node::kill).getMessage();

            assertTrue(refusal.contains("asProcess()"), refusal);
            node.client().get("/health/ready").expect(200);
        }
    }

    @Test
    void aStartThatFailsNamesItsCauseAndFreesTheDirectory() throws IOException {
        try (RunningServer first = Launch.on(data.resolve("first")).startReady()) {
            int taken = first.client().base().getPort();
            Launch second = Launch.on(data.resolve("second"));

            Throwable failure = assertThrows(AssertionError.class, second.with("http.port=" + taken)::startReady);

            assertTrue(failure.getCause().getMessage().contains("" + taken), failure.getCause()::toString);
            assertThrows(RuntimeException.class, second.with("binary.credit=0")::startReady);
            second.startReady().close();
        }
    }

    @ParameterizedTest(name = "as a process: {0}")
    @ValueSource(booleans = {false, true})
    void aHoldOfADayExpiresWhenTheTestMovesTheClock(boolean isProcess) throws IOException {
        WallClock clock = WallClock.at(Instant.parse("2020-02-29T12:00:00Z"));
        Launch launch = Launch.on(data).at(clock);
        try (RunningServer node = (isProcess ? launch.asProcess() : launch).startReady()) {
            Client http = node.client();
            http.put("/v1/accounts/bank", Bodies.account("external")).expect(201);
            http.put("/v1/accounts/shop", Bodies.account("customer")).expect(201);
            String hold = Bodies.transfer("bank", "shop", "5.00", "h").replace("}", ",\"expires_in\":86400}");
            String end = http.post("/v1/holds", hold).expect(201).at("/expires_at");
            assertTrue(end.startsWith("2020-03-01T12:"), end);

            clock.set(clock.now().plus(Duration.ofDays(1)));

            Await.untilAsserted(() -> {
                http.post("/v1/cluster/clock", "").expect(200);
                assertEquals(
                        "EXPIRED", http.get("/v1/holds/h?from_account=bank").at("/status"));
            });
        }
    }
}
