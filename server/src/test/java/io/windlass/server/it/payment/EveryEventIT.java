package io.windlass.server.it.payment;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import io.windlass.base.client.Await;
import io.windlass.kernel.feature.contract.OptionalParts;
import io.windlass.server.it.harness.Kafka;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import io.windlass.server.systems.Features;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every event that a system declares reaches a webhook, the stream and Kafka, with the same data. */
@Tag("release")
@Tag("kafka")
class EveryEventIT {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final List<String> DECLARED = Features.all().stream()
            .flatMap(one -> OptionalParts.webhookEvents(one).stream())
            .toList();

    private final Set<String> hooked = ConcurrentHashMap.newKeySet();

    @Test
    void everyDeclaredEventArrivesAtEverySink(@TempDir Path directory) throws Exception {
        HttpServer receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        receiver.createContext("/", exchange -> {
            hooked.add(fact(JSON.readTree(exchange.getRequestBody()).toString()));
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        receiver.start();
        try (Kafka kafka = new Kafka(directory.resolve("kafka"), Launch.freePort(), Launch.freePort());
                StripeStandIn stripe = new StripeStandIn();
                RunningServer plain = launch(directory.resolve("plain"), kafka).startReady();
                RunningServer split = launch(directory.resolve("split"), kafka)
                        .with("groups.money.partitions=4")
                        .with("psp=stripe")
                        .with("stripe.key=" + StripeStandIn.KEY)
                        .with("stripe.webhook.secret=" + EventCauses.SECRET)
                        .with("stripe.url=" + stripe.url())
                        .startReady()) {
            List<EventCauses> nodes = List.of(new EventCauses(plain.client()), new EventCauses(split.client()));
            for (EventCauses node : nodes) {
                node.send(
                        "PUT",
                        "/v1/webhooks/all",
                        "{'url':'http://127.0.0.1:%d/','events':['*']}",
                        receiver.getAddress().getPort());
                node.wallet();
            }
            nodes.get(0).hotel();
            nodes.get(0).payments();
            nodes.get(0).seasonAndAlert();
            nodes.get(1).withdrawal();
            nodes.get(1).stripe(stripe);

            Await.until(this::missing, List::isEmpty);
            String stream = "/v1/events?types=" + String.join(",", DECLARED);
            Await.untilAsserted(() -> assertHooked(nodes.stream()
                    .flatMap(node -> node.http().get(stream).expect(200).body().lines())
                    .toList()));
            Await.untilAsserted(() -> assertHooked(kafka.read("facts", hooked.size()).stream()
                    .map(one -> one.value())
                    .toList()));
        } finally {
            receiver.stop(0);
        }
    }

    @Test
    void theTopicHasOnlyTheWalletByDefault(@TempDir Path directory) throws Exception {
        try (Kafka kafka = new Kafka(directory.resolve("kafka"), Launch.freePort(), Launch.freePort());
                RunningServer server = Launch.on(directory.resolve("node"))
                        .with("kafka.servers=" + kafka.servers())
                        .with("wallet.events.topic=facts")
                        .startReady()) {
            EventCauses node = new EventCauses(server.client());
            node.send("POST", "/v1/webhooks/announcements", "{'message_id':'m','event':'account.upgraded','data':{}}");
            node.send("PUT", "/v1/accounts/account", "{'currency':'USD'}");
            assertEquals(
                    "account.opened",
                    JSON.readTree(kafka.read("facts", 1).get(0).value())
                            .get("type")
                            .asText());
        }
    }

    private static Launch launch(Path directory, Kafka kafka) {
        return Launch.on(directory)
                .with("kafka.servers=" + kafka.servers())
                .with("wallet.events.topic=facts")
                .with("wallet.events.systems=all");
    }

    private List<String> missing() {
        return DECLARED.stream()
                .filter(type -> hooked.stream().noneMatch(one -> one.startsWith(type + "{")))
                .toList();
    }

    private void assertHooked(List<String> events) throws IOException {
        Set<String> facts = new HashSet<>();
        for (String event : events) {
            facts.add(fact(event));
        }
        assertEquals(hooked, facts);
    }

    private static String fact(String json) throws IOException {
        var event = JSON.readTree(json);
        return event.get("type").asText() + event.get("data");
    }
}
