package io.windlass.server.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.base.client.FreePort;
import io.windlass.edge.disk.DirectoryStore;
import io.windlass.edge.disk.FileView;
import io.windlass.kernel.log.CommitHint;
import io.windlass.server.LocalNode;
import io.windlass.server.cli.VerbRun;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A site is lost, or its loss is rehearsed, while its clients and receivers live on. */
class SiteLossTest {
    private static final List<String> THREE = List.of("groups.money.partitions=3", "groups.queue.partitions=2");

    @TempDir
    private Path place;

    @Test
    void theShippedLogBringsBackTheMoneyAfterTheBackup() throws IOException {
        List<String> shipping = new ArrayList<>(THREE);
        shipping.addAll(List.of("backup.to=" + at("copy"), "backup.log.seconds=1"));
        Repository repository = new Repository(new DirectoryStore(place.resolve("copy")));
        List<Instant> times = new ArrayList<>();
        // The second start has another term, and goes on where the repository ends.
        for (int round = 0; round < 2; round++) {
            try (LocalNode node = new LocalNode(place.resolve("data"), shipping)) {
                Books books = new Books(node.client());
                Await.until(() -> repository.ids().size() == 1);
                (round == 0 ? books.open() : books).pay(round * 50, round * 50 + 50, 1);
                books.settled();
                Instant settled = Instant.now();
                times.add(settled);
                Await.until(() -> {
                    node.client().put("/v1/accounts/a" + System.nanoTime(), "{\"currency\":\"USD\"}");
                    return Instant.parse(tail(repository).manifest().moment()).isAfter(settled);
                });
            }
        }
        VerbRun.of("backup", "--verify", at("copy")).done();
        assertEquals(100, transfersIn(restore("all")));
        assertEquals(50, transfersIn(restore("half", "--time", times.get(0).toString())));

        StoredBackup tail = tail(repository);
        repository
                .store()
                .delete(tail.chunks().get("partitions/1/commit-hint").get(0).key(tail.folder()));
        assertEquals(3, VerbRun.of("backup", "--verify", at("copy")).exit());
        VerbRun.of("restore", "--from", at("copy"), "--data", at("none")).refused(3, "is missing");
        restore("none", "--no-log");
        VerbRun.of("backup", "--data", at("data"), "--to", at("copy"), "--keep", "1")
                .done();
        assertEquals(List.of(), repository.store().list(ShippedLog.FOLDER));
    }

    @Test
    void aCleanStopShipsTheLastWrites() throws IOException {
        Repository repository = new Repository(new DirectoryStore(place.resolve("copy")));
        List<String> shipping = List.of("backup.to=" + at("copy"), "backup.log.seconds=60");
        try (LocalNode node = new LocalNode(place.resolve("data"), shipping)) {
            Books books = new Books(node.client()).open();
            Await.until(() -> repository.ids().size() == 1);
            books.pay(0, 10, 1);
        }

        assertEquals(10, transfersIn(restore("all")));
    }

    @Test
    void aLongBackupHasTheMoneyThatWasShippedMeanwhile() throws IOException {
        Repository repository = new Repository(new DirectoryStore(place.resolve("copy")));
        List<String> shipping = List.of("backup.to=" + at("copy"), "backup.log.seconds=1");
        try (LocalNode node = new LocalNode(place.resolve("data"), shipping)) {
            Books books = new Books(node.client()).open();
            Await.until(() -> repository.ids().size() == 1);
            Instant begun = Instant.now();
            BackupSource source =
                    BackupSource.of(new FileView(place.resolve("data")), any -> repository.store(), Optional.empty());
            BackupRun slow = new BackupRun(source, (partition, frames, of) -> {
                books.pay(0, 10, 1);
                Await.until(() -> {
                    node.client().put("/v1/accounts/a" + System.nanoTime(), "{\"currency\":\"USD\"}");
                    return Instant.parse(tail(repository).manifest().moment()).isAfter(begun);
                });
            });
            try (Lease lease = Lease.take(repository.store(), Lease.Work.BACKUP, Set.of(), System::currentTimeMillis)
                    .orElseThrow()) {
                slow.to(repository, lease, begun);
            }
            restore("all");
        }
        assertEquals(10, transfersIn(place.resolve("all")));

        String manifest = tail(repository).folder() + "/manifest";
        repository.store().put(manifest, new byte[1]);
        VerbRun.of("restore", "--from", at("copy"), "--data", at("base")).refused(3, "delete it");
        repository.store().delete(manifest);
        assertEquals(0, transfersIn(restore("base")));
    }

    @Test
    void aSurvivorThatNamesItsClusterIsRefusedAfterARestore() throws IOException {
        String header = "Windlass-Cluster";
        String old;
        try (LocalNode node = new LocalNode(place.resolve("data"), List.of())) {
            old = new Books(node.client()).open().http().get("/v1/info").at("/cluster_id");
            backUp();
        }
        try (LocalNode node = new LocalNode(restore("again"), List.of())) {
            Client http = node.client();
            for (String path : List.of("/v1/events?from=1:2", "/v1/topics/jobs")) {
                http.startGet(path, header, old).join().expect(400).has("/code", "unknown-position");
            }
            String freeze = "/v1/accounts/c0/freeze";
            String body = "{\"direction\":\"both\",\"if_version\":1}";
            http.post(freeze, body, header, old).expect(400).has("/code", "unknown-position");
            http.post(freeze, body, header, http.get("/v1/info").at("/cluster_id"))
                    .expect(200);
        }
    }

    @Test
    void aStoppedNodeIsCopiedBeyondTheCommitHintsThatItHasLost() throws IOException {
        try (LocalNode node = new LocalNode(place.resolve("data"), THREE)) {
            new Books(node.client()).open().pay(0, 30, 1);
        }
        for (int partition = 1; partition <= 3; partition++) {
            Files.write(place.resolve("data/partitions/" + partition + "/commit-hint"), CommitHint.file(1));
        }
        backUp();

        assertEquals(30, transfersIn(restore("again")));
    }

    /** The backup has no queue, and the nodes that join the restored one have no data at all. */
    @Test
    void receiptsAndReconciliationsGetNewIdsOnEveryNode() throws IOException {
        String receipt;
        try (LocalNode node = new LocalNode(place.resolve("data"), List.of())) {
            Client http = node.client();
            backUp();
            receipt = receipt(http, "jobs");
            assertTrue(reconcile(http).matches("run-[0-9-]{10}-[0-9]+"));
        }
        String peers = "peers.nodes=a=127.0.0.1:" + FreePort.next() + ",b=127.0.0.1:" + FreePort.next();
        try (LocalNode first = new LocalNode(restore("a"), List.of("node.id=a", peers));
                LocalNode second = new LocalNode(place.resolve("b"), List.of("node.id=b", peers))) {
            first.client();
            Client http = second.client();
            assertTrue(http.get("/v1/info").at("/cluster_id").startsWith("R"));
            String again = receipt(http, "jobs");
            acknowledge(http, receipt).has("/counted", "0");
            acknowledge(http, again).has("/counted", "1");
            String run = reconcile(http);
            assertTrue(run.matches("run-[0-9-]{10}-[0-9]+-[0-9a-z]+"), run);
            http.get("/v1/reconciliations/" + run + "?consistency=strong").expect(200);
        }
        VerbRun.of("replay", "--data", at("a"), "--diff").done();
    }

    @Test
    void aDrillWithTheSettingsOfProductionConnectsToNobody() throws IOException {
        try (ServerSocketChannel outside =
                ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))) {
            outside.configureBlocking(false);
            String address = "127.0.0.1:" + outside.socket().getLocalPort();
            try (LocalNode node = new LocalNode(place.resolve("data"), List.of())) {
                node.client();
                backUp();
            }
            List<String> production = List.of(
                    "peers.nodes=1=127.0.0.1:" + FreePort.next() + ",2=" + address,
                    "kafka.servers=" + address,
                    "wallet.topic=money",
                    "queue.backend=kafka",
                    "redis.server=redis://" + address,
                    "metrics.forward.url=http://" + address,
                    "outbound.proxy=http://" + address,
                    "outbound.direct=",
                    "jwt.keys=https://" + address,
                    "jwt.issuer=us",
                    "jwt.audience=us",
                    "backup.to=" + at("production"),
                    "backup.log.seconds=1");
            try (LocalNode drill = new LocalNode(restore("drill", "--drill"), production)) {
                Client http = drill.client();
                assertTrue(http.get("/v1/info")
                        .has("/drill", "true")
                        .at("/cluster_id")
                        .startsWith("R"));
                http.put(
                                "/v1/webhooks/shop",
                                "{\"url\":\"http://" + address + "\",\"events\":[\"reconciliation.ended\"]}")
                        .expect(201);
                reconcile(http);
                Await.until(() -> http.get("/v1/webhooks/shop/deliveries").body(), body -> body.contains("is a drill"));
            }
            assertEquals(null, outside.accept());
            assertTrue(Files.notExists(place.resolve("production")));
        }
    }

    private static StoredBackup tail(Repository repository) throws IOException {
        return ShippedLog.of(repository.open(repository.ids().get(0))).tail();
    }

    private static String receipt(Client http, String topic) {
        Await.until(() -> http.put("/v1/topics/" + topic, "{}").status() < 300);
        http.post("/v1/topics/" + topic + "/messages", "{\"messages\":[{\"value\":\"x\"}]}");
        return Await.until(
                () -> http.post("/v1/groups/g/poll", "{\"member\":\"m\",\"topics\":[\"" + topic + "\"]}")
                        .at("/messages/0/receipt"),
                found -> !found.isEmpty());
    }

    private static Got acknowledge(Client http, String receipt) {
        return http.post("/v1/groups/g/ack", "{\"receipts\":[\"" + receipt + "\"]}");
    }

    private static String reconcile(Client http) {
        return http.post("/v1/reconciliations/run", "{}").expect(201).at("/reconciliation_id");
    }

    private static int transfersIn(Path data) throws IOException {
        try (LocalNode node = new LocalNode(data, THREE)) {
            return new Books(node.client()).settled();
        }
    }

    private void backUp() {
        VerbRun.of("backup", "--data", at("data"), "--to", at("copy")).done();
    }

    private Path restore(String name, String... options) {
        List<String> words = new ArrayList<>(List.of("restore", "--from", at("copy"), "--data", at(name)));
        words.addAll(List.of(options));
        VerbRun.of(words.toArray(String[]::new)).done();
        return place.resolve(name);
    }

    private String at(String name) {
        return place.resolve(name).toString();
    }

    @Test
    void noVersionOfALostHistoryMatchesAgain() throws IOException {
        List<String> accounts = List.of("c0", "striped", "late");
        Set<String> lost = new HashSet<>();
        try (LocalNode node = new LocalNode(place.resolve("data"), THREE)) {
            Client http = new Books(node.client()).open().http();
            http.put("/v1/accounts/striped", Bodies.account("external"))
                    .expect(201)
                    .has("/stripes", "3");
            backUp();
            lost.addAll(change(http, accounts));
        }
        for (String name : List.of("once", "twice")) {
            try (LocalNode node = new LocalNode(restore(name), THREE)) {
                Client http = node.client();
                String past = "/v1/accounts/c0/balance?at_position="
                        + http.get("/v1/accounts/c0").has("/version", "1").at("/last_position");
                List<String> fresh = change(http, accounts);
                for (String seen : lost) {
                    String[] parts = seen.split(" ", 2);
                    describe(http, parts[0], "stale", parts[1]).expect(409).has("/code", "version-mismatch");
                }
                fresh.forEach(seen -> assertTrue(lost.add(seen), seen));
                http.get(past).has("/version", "1");
                new Books(http).pay(1, 2, 1);
                assertEquals(1, new Books(http).settled());
                Got now = http.get("/v1/accounts/c1");
                http.get("/v1/accounts/c1/balance?at_position=" + now.at("/last_position"))
                        .has("/version", now.at("/version"))
                        .has("/posted", "1.00");
                http.get("/v1/accounts/c1/balance").has("/version", now.at("/version"));
                assertTrue(
                        http.get("/v1/accounts/c1/statement").expect(200).body().contains("t-1"));
            }
            VerbRun.of("replay", "--data", at(name), "--diff").done();
        }
    }

    /** Opens the account {@code late}, changes each account twice, and returns their names with each new version. */
    private static List<String> change(Client http, List<String> accounts) {
        List<String> seen = new ArrayList<>();
        seen.add("late "
                + http.put("/v1/accounts/late", Bodies.account("customer"))
                        .expect(201)
                        .at("/version"));
        for (String account : accounts) {
            for (String value : List.of("a", "b")) {
                String before = http.get("/v1/accounts/" + account).at("/version");
                seen.add(account + " "
                        + describe(http, account, value, before).expect(200).at("/version"));
            }
        }
        return seen;
    }

    private static Got describe(Client http, String account, String value, String version) {
        return http.post(
                "/v1/accounts/" + account + "/metadata",
                "{\"metadata\":{\"n\":\"%s\"},\"if_version\":%s}".formatted(value, version));
    }

    /** The backup has one partition of the topic {@code old}; the partitions of a topic lie in two logs. */
    @Test
    void aReaderMissesNothingInPartitionsThatTheBackupLacks() throws IOException {
        try (LocalNode node = new LocalNode(place.resolve("data"), THREE)) {
            Await.until(() -> node.client().put("/v1/topics/old", "{}").status() < 300);
            backUp();
        }
        Map<String, Long> next = new HashMap<>();
        for (String name : List.of("data", "once", "twice")) {
            try (LocalNode node = new LocalNode(name.equals("data") ? place.resolve(name) : restore(name), THREE)) {
                Client http = node.client();
                for (String topic : List.of("/v1/topics/old", "/v1/topics/new")) {
                    http.put(topic, "{\"partitions\":3}")
                            .expect(topic.endsWith("new") ? 201 : 200)
                            .has("/partitions", "3");
                    for (int lane = 0; lane < 3; lane++) {
                        String message = "{\"messages\":[{\"value\":\"%s\",\"partition\":%d}]}".formatted(name, lane);
                        http.post(topic + "/messages", message);
                        String read = topic + "/partitions/" + lane + "/messages?offset=";
                        Got page = http.get(read + next.getOrDefault(read, 0L)).has("/messages/0/value", name);
                        next.put(read, Long.parseLong(page.at("/messages/0/offset")) + 1);
                    }
                }
                String lanes = "/v1/topics/old/partitions";
                String end = http.get(lanes).at("/partitions/0/end_offset");
                http.put("/v1/topics/old", "{\"max_deliveries\":7}").expect(200);
                http.get(lanes).has("/partitions/0/end_offset", end);
            }
            VerbRun.of("replay", "--data", at(name), "--diff").done();
        }
    }
}
