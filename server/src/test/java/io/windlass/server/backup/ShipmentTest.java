package io.windlass.server.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonObject;
import io.windlass.base.client.Await;
import io.windlass.edge.disk.DirectoryStore;
import io.windlass.edge.disk.FileView;
import io.windlass.server.LocalNode;
import io.windlass.server.PlacedNodes;
import io.windlass.server.cli.VerbRun;
import io.windlass.server.config.GroupKind;
import io.windlass.server.config.PartitionFiles;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A shipped log continues its backup, in every group. */
@Tag("slow")
class ShipmentTest {
    private static final List<String> WALLET = List.of("systems=wallet");

    @TempDir
    private Path place;

    /** The lost history ends with a start, whose frame the second one has too if it is as long. */
    @ParameterizedTest
    @ValueSource(ints = {1, 5, 9})
    void aDiskThatWentBackGetsANewBackupAndTheOldOneStays(int transfers) throws IOException {
        try (LocalNode node = start("data", WALLET)) {
            new Books(node.client()).open();
        }
        try (Stream<Path> all = Files.walk(place.resolve("data"))) {
            for (Path path : all.toList()) {
                Files.copy(
                        path,
                        place.resolve("snapshot").resolve(place.resolve("data").relativize(path)));
            }
        }
        StoredBackup base = backUp();
        pay("data", "c1", 5);
        pay("data", "c1", 0);
        ship(base);
        Holders holders = new Holders(new FileView(place.resolve("snapshot")), List.of(), List.of());
        FileView other = new FileView(place.resolve("data"));
        holders.requireContinued(other, PartitionFiles.log(1));
        pay("snapshot", "c2", transfers);
        assertThrows(IOException.class, () -> holders.requireContinued(other, PartitionFiles.log(1)));

        try (LocalNode node = start("snapshot", shipping("systems=wallet", "backup.keep=1"))) {
            node.client();
            Await.until(() -> repository().ids().size() == 2);
        }

        restore("new");
        restore("old", "--id", base.id());
        assertTrue(balances("new").contains(transfers + ".00"));
        assertEquals(balances("snapshot"), balances("new"));
        assertEquals(balances("data"), balances("old"));
    }

    @Test
    void groupsThatAreFoundedAfterTheBackupAreShippedToo() throws IOException {
        List<String> settings = List.of("systems=wallet,friends,queue", "groups.live.partitions=2");
        String before;
        try (LocalNode node = start("data", shipping(settings.toArray(String[]::new)))) {
            Client http = node.client();
            Await.until(() -> !repository().ids().isEmpty());
            Await.until(() -> http.put("/v1/users/eve", "{\"name\":\"Eve\"}").status() < 300);
            Await.until(() -> http.put("/v1/topics/early", "{}").status() < 300);
            before = awaitShipment(http).toString();
            Await.until(() -> http.post("/v1/users/eve/erase", "{}").status() == 200);
            http.put("/v1/topics/late", "{}").expect(201);
            awaitShipment(http);
        }

        VerbRun.of("backup", "--verify", at("copy")).done();
        assertTrue(restore("all").getInstant("live_moment").isAfter(Instant.parse(before)));
        JsonObject partial = restore("partial", "--no-log-of", "live");
        assertTrue(partial.getInstant("live_moment").isBefore(Instant.parse(before)));
        assertTrue(partial.getInstant("money_moment").isAfter(Instant.parse(before)));
        backUp();
        assertEquals(before, restore("past", "--time", before).getString("queue_moment"));
        try (LocalNode all = start("all", settings);
                LocalNode past = start("past", settings)) {
            assertFalse(all.client().get("/v1/users/eve").body().contains("Eve"));
            all.client().get("/v1/topics/late").expect(200);
            past.client().get("/v1/users/eve").has("/name", "Eve");
            past.client().get("/v1/topics/late").expect(404);
        }
    }

    @Test
    @SuppressWarnings("ListRemoveAmbiguous")
    void aNewLeaderContinuesTheShippedLogAndReportsItsLag() throws IOException {
        String[] settings = shipping("systems=wallet").toArray(String[]::new);
        try (PlacedNodes nodes = new PlacedNodes(place, 3, settings)) {
            List<Integer> running = new ArrayList<>(List.of(1, 2, 3));
            new Books(nodes.client(1)).open();
            Await.until(() -> !repository().ids().isEmpty());
            List<String> backups = repository().ids();

            Integer first = payAndShip(nodes, running, 0);
            running.remove(first);
            nodes.stop(first);
            payAndShip(nodes, running, 1);

            VerbRun.of("backup", "--data", at(first.toString()), "--to", at("copy"), "--keep", "1")
                    .refused(3, "behind the repository");
            assertEquals(backups, repository().ids());
        }
        restore("all");
        try (LocalNode restored = start("all", WALLET)) {
            assertEquals(2, new Books(restored.client()).settled());
        }
    }

    @Test
    @Tag("slow")
    void moneyIsShippedWhileTheNodesOfAnotherGroupAreDown() throws IOException {
        String[] settings = shipping("systems=wallet,queue", "peers.replicas=1").toArray(String[]::new);
        try (PlacedNodes nodes = new PlacedNodes(place, 3, settings)) {
            new Books(nodes.client(1)).open();
            Await.until(() -> nodes.client(1).put("/v1/topics/jobs", "{}").status() < 300);
            Await.until(() -> !repository().ids().isEmpty());
            int money = nodes.cluster(1).at("/partitions/0/replicas/0").asInt();
            int queue = nodes.cluster(1).at("/partitions/1/replicas/0").asInt();
            Await.until(() -> nodes.client(money).get("/v1/topics/jobs").status() == 200);
            nodes.stop(queue);
            nodes.stop(money);
            nodes.start(money);

            assertEquals(money, payAndShip(nodes, List.of(money), 0));
        }
    }

    /** Returns the one node that has a lag. */
    private int payAndShip(PlacedNodes nodes, List<Integer> running, int number) {
        Books books = new Books(nodes.client(running.get(0)));
        Await.untilAsserted(() ->
                books.http().post(Bodies.TRANSFER_PATH, books.transfer(number)).has("/status", "SUCCEEDED"));
        books.settled();
        String position = books.http().get("/v1/audit/digest?partition=1").at("/position");
        Await.until(() -> ShippedLog.of(repository().newest(any -> true).orElseThrow())
                        .tail()
                        .manifest()
                        .sequences()
                        .get(1)
                >= Long.parseLong(position.substring("1:".length())));
        return Await.until(
                        () -> running.stream()
                                .filter(node -> !nodes.client(node)
                                        .get("/metrics")
                                        .body()
                                        .contains("windlass_backup_log_lag_seconds 0.0\n"))
                                .toList(),
                        lagging -> lagging.size() == 1)
                .get(0);
    }

    @Test
    void theManifestKeepsNoLineForEachRound() throws IOException {
        try (LocalNode node = start("data", WALLET)) {
            Books books = new Books(node.client()).open();
            StoredBackup base = backUp();
            for (int round = 0; round < 70; round++) {
                books.pay(round, round + 1, 1);
                ship(base);
            }
            assertTrue(ShippedLog.of(base).tail().chunks().values().stream()
                            .mapToInt(List::size)
                            .sum()
                    < 20);
        }
        restore("all");
        assertEquals(balances("data"), balances("all"));
    }

    /** Writes to three groups until the newest backup has shipped all that came before, and returns a time after it. */
    private Instant awaitShipment(Client http) {
        Instant written = Instant.now();
        Await.until(() -> {
            String name = "n" + UUID.randomUUID();
            http.put("/v1/accounts/" + name, Bodies.account("customer"));
            http.put("/v1/users/" + name, "{\"name\":\"Bob\"}");
            http.post("/v1/topics/early/messages", "{\"messages\":[{\"value\":\"x\"}]}");
            ShippedLog log = ShippedLog.of(repository().newest(any -> true).orElseThrow());
            return log.tails().values().stream()
                            .filter(tail -> tail.end().isAfter(written))
                            .count()
                    == 3;
        });
        return Instant.now();
    }

    private void pay(String data, String customer, int transfers) throws IOException {
        try (LocalNode node = start(data, WALLET)) {
            Client http = node.client();
            for (int i = 0; i < transfers; i++) {
                http.post(Bodies.TRANSFER_PATH, Bodies.transfer("bank", customer, "1.00", "t-" + i))
                        .has("/status", "SUCCEEDED");
            }
        }
    }

    private void ship(StoredBackup base) throws IOException {
        BackupSource source =
                BackupSource.of(new FileView(place.resolve("data")), any -> base.store(), Optional.empty());
        try (Shipment shipment = new Shipment(base, GroupKind.MONEY)) {
            assertTrue(shipment.run(source, base.end()));
        }
    }

    private StoredBackup backUp() throws IOException {
        VerbRun.of("backup", "--data", at("data"), "--to", at("copy"), "--incremental")
                .done();
        return repository().newest(any -> true).orElseThrow();
    }

    private JsonObject restore(String name, String... options) {
        Stream<String> words = Stream.of("restore", "--json", "--from", at("copy"), "--data", at(name));
        return VerbRun.of(Stream.concat(words, Stream.of(options)).toArray(String[]::new))
                .done()
                .json();
    }

    private String balances(String data) {
        return VerbRun.of("replay", "--data", at(data), "--to", "2200-01-01T00:00:00Z")
                .done()
                .output();
    }

    private List<String> shipping(String... others) {
        return Stream.concat(Stream.of("backup.to=" + at("copy"), "backup.log.seconds=1"), Stream.of(others))
                .toList();
    }

    private LocalNode start(String data, List<String> settings) throws IOException {
        return new LocalNode(place.resolve(data), settings);
    }

    private Repository repository() {
        return new Repository(new DirectoryStore(place.resolve("copy")));
    }

    private String at(String name) {
        return place.resolve(name).toString();
    }
}
