package io.windlass.edge.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.edge.binary.ScriptedNode;
import io.windlass.edge.client.ClientException.Kind;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The blocking client throws failures on the calling thread. */
class WindlassTest {
    private static final int INSUFFICIENT_FUNDS = 1_032;

    @Test
    void aNodeThatIsNotThereIsWaitedForUntilTheTimeIsUp() throws IOException {
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        ClientOptions options = ClientOptions.at("127.0.0.1", port).withWaitBudget(Duration.ofMillis(100));
        ClientException why = assertThrows(
                ClientException.class, () -> Windlass.connect(options).close());
        assertEquals(Kind.NOT_CONNECTED, why.kind());
        assertTrue(why.getStackTrace().length > 0, "it does not tell where it was called");
    }

    @Test
    void aMissingAccountIsNamed() {
        try (ClientFixture fixture = new ClientFixture(10);
                Windlass node = Windlass.connect(fixture.options())) {
            ClientException why = assertThrows(
                    ClientException.class, () -> node.pay(UUID.randomUUID(), ScriptedNode.MISSING, "bob", 1));
            assertEquals("no handle for " + ScriptedNode.MISSING + ": account-not-found", why.getMessage());
        }
    }

    @Test
    void aPendingPaymentIsAskedForAgainUntilItHasAnOutcome() {
        try (ClientFixture fixture = new ClientFixture(10);
                Windlass node = Windlass.connect(fixture.options())) {
            List<UUID> asked = new ArrayList<>();
            fixture.run(() -> fixture.node.onTransfers(frame -> {
                asked.addAll(frame.ids());
                if (asked.size() < 3) {
                    frame.answerPending();
                } else {
                    frame.answer(INSUFFICIENT_FUNDS);
                }
            }));
            UUID id = UUID.randomUUID();

            assertEquals("insufficient-funds", node.pay(id, "alice", "bob", 1).reason());
            fixture.run(() -> assertEquals(List.of(id, id, id), asked));
        }
    }

    @Test
    void aPaymentThatStaysPendingIsNoSuccess() {
        try (ClientFixture fixture = new ClientFixture(10);
                Windlass node = Windlass.connect(fixture.options().withWaitBudget(Duration.ofSeconds(1)))) {
            fixture.run(() -> fixture.node.onTransfers(ScriptedNode.Transfers::answerPending));

            assertThrows(ClientException.class, () -> node.pay(UUID.randomUUID(), "alice", "bob", 1));
        }
    }

    @Test
    void aLifetimeThatHasPassedMakesNoEndlessHold() {
        assertThrows(
                IllegalArgumentException.class,
                () -> Leg.hold("h", "a", "b", BigDecimal.ONE, "USD", Duration.ofMillis(-300)));
    }
}
