package io.windlass.server.it.wallet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.windlass.base.client.Await;
import io.windlass.edge.client.Leg;
import io.windlass.edge.client.Memo;
import io.windlass.edge.client.StatementPage;
import io.windlass.edge.client.Windlass;
import io.windlass.kernel.endpoint.Slots;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One node with four partitions: ids of a striped payer, the typed client, and business events. */
class PaysOnceIT {
    private static final List<String> CUSTOMERS = IntStream.rangeClosed(0, 3)
            .mapToObj(index -> Slots.idIn(0, index, 4))
            .toList();

    @TempDir
    private static Path data;

    private static RunningServer server;
    private static Client http;
    private static Windlass node;

    @BeforeAll
    static void start() throws IOException {
        int port = Launch.freePort();
        server = Launch.on(data)
                .with("groups.money.partitions=4")
                .with("binary.port=" + port)
                .startReady();
        http = server.client();
        node = Windlass.connect("127.0.0.1", port);
        node.openAccount("bank", "USD", "external");
        CUSTOMERS.forEach(customer -> node.openAccount(customer, "USD"));
    }

    @AfterAll
    static void stop() {
        node.close();
        server.close();
    }

    @Test
    void anIdOfAStripedPayerPaysOnceOnEveryPath() {
        node.openAccount("payroll", "USD", "external");
        UUID id = UUID.randomUUID();
        List<String> items = CUSTOMERS.stream()
                .map(to -> Bodies.transfer("payroll", to, "1.00", id.toString()))
                .toList();

        JsonNode results = http.post("/v1/transfers/batch", "{\"transfers\":[" + String.join(",", items) + "]}")
                .json();

        assertEquals(Collections.nCopies(3, "idempotency-mismatch"), results.findValuesAsText("code"));
        http.send("POST", "/v1/transfers/batch", "application/x-ndjson", String.join("\n", items));
        for (int i = 1; i < items.size(); i++) {
            http.post("/v1/transfers", items.get(i)).has("/code", "idempotency-mismatch");
            assertEquals(
                    "idempotency-mismatch",
                    node.pay(id, "payroll", CUSTOMERS.get(i), 100).reason());
        }
        assertEquals(new BigDecimal("-1.00"), node.balance("payroll").posted());
    }

    @Test
    void theClientTakesComputedAmountsAndDescriptions() {
        BigDecimal fee = new BigDecimal("10.00").multiply(new BigDecimal("0.10"));
        Leg leg = Leg.transfer("bank", "ann", fee, "USD");
        node.openAccount("ann", "USD");

        node.transfer("m-1", "bank", "ann", fee, "USD", new Memo("fee", Map.of("order", "7")));
        node.group("m-2", List.of(leg, leg), new Memo("both"));
        node.reverse("m-3", "m-1", "bank", fee, new Memo("back"));
        node.hold("m-4", "ann", "bank", fee, "USD", Duration.ZERO);
        node.capture("m-5", "m-4", "ann", new Memo("taken"));

        Await.untilAsserted(() -> assertEquals(
                List.of("fee", "both", "both", "back", "taken"),
                node.statement("ann").rows().stream()
                        .skip(1)
                        .map(StatementPage.Row::description)
                        .toList()));
        http.get("/v1/transfers/m-1?from_account=bank").has("/metadata/order", "7");
        assertEquals(
                "source-not-found",
                node.transfer("m-6", "nobody", "ann", fee, "USD").reason());
    }

    @Test
    void theClientDividesAnAmountWithAReferenceAndAValueDate() {
        List.of("s:1", "s:2").forEach(id -> node.openAccount(id, "USD", "customer", false));
        Memo memo = new Memo("sale").withReference("order-9").withValueDate(LocalDate.of(2026, 1, 2));
        List<Leg> legs = List.of(
                Leg.rest("bank", "s:1", "USD").share(true),
                Leg.percent("bank", "s:2", new BigDecimal("2.5"), "USD").share(true),
                Leg.percent("bank", "s:2", BigDecimal.TEN, "USD").share(false));

        assertTrue(node.group("sale", new BigDecimal("40"), legs, memo).succeeded());

        assertEquals(new BigDecimal("39.00"), node.balance("s:1").posted());
        assertEquals(new BigDecimal("5.00"), node.balance("s:2").posted());
        http.get("/v1/transfers?reference=order-9").has("/transfers/0/value_date", "2026-01-02");
    }

    @Test
    void theClientHoldsCapturesAndRefunds() {
        String buyer = "buyer";
        String shop = CUSTOMERS.get(1);
        BigDecimal four = new BigDecimal("4.00");
        node.openAccount(buyer, "USD");
        assertTrue(node.pay(UUID.randomUUID(), "bank", buyer, 10_00).succeeded());

        assertTrue(node.hold("h", buyer, shop, BigDecimal.TEN, "USD", Duration.ZERO)
                .succeeded());
        assertEquals(
                Optional.of(new BigDecimal("6.00")),
                node.capture("c", "h", buyer, four, false).remaining());
        assertTrue(node.voidHold("v", "h", buyer).succeeded());
        assertEquals(
                OptionalInt.of(1),
                node.group(
                                "g",
                                List.of(
                                        Leg.transfer(buyer, shop, four, "USD"),
                                        Leg.transfer(buyer, "bank", four, "USD")))
                        .failedLeg());
        Await.until(() -> node.balance(shop).posted().compareTo(four) >= 0);
        assertTrue(node.reverse("r", "c", buyer).succeeded());

        assertEquals(
                "reversal-exceeds-original", node.reverse("r-2", "c", buyer).reason());
        StatementPage statement = node.statement(buyer);
        assertEquals(new BigDecimal("10.00"), statement.closing());
        assertEquals(
                List.of("c", "r"),
                statement.rows().stream()
                        .skip(2)
                        .map(StatementPage.Row::transactionId)
                        .toList());
    }

    @Test
    void aBusinessEventReachesWebhooksAndItsCounter() {
        http.put(
                        "/v1/webhooks/w",
                        "{\"url\":\"http://127.0.0.1:%d/\",\"events\":[\"account.frozen\"]}"
                                .formatted(Launch.freePort()))
                .expect(201);
        node.openAccount("suspect", "USD");

        String counted = "windlass_business_events.*account.frozen.* 1(\\.0)?";
        http.post("/v1/accounts/suspect/freeze", "{\"direction\":\"both\"}").expect(200);

        Await.untilAsserted(() -> http.get("/v1/webhooks/w/deliveries").has("/deliveries/0/event", "account.frozen"));
        Await.until(() -> http.get("/metrics").body().lines().anyMatch(line -> line.matches(counted)));
    }
}
