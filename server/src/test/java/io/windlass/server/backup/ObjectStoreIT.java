package io.windlass.server.backup;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonObject;
import io.windlass.base.client.Await;
import io.windlass.base.client.FreePort;
import io.windlass.edge.disk.FileView;
import io.windlass.kernel.ports.ObjectStore;
import io.windlass.server.LocalNode;
import io.windlass.server.cli.VerbRun;
import io.windlass.server.config.PartitionFiles;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.S3Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups and the archive in a real S3 service, also while that does not answer. */
@Tag("s3")
@Tag("full")
class ObjectStoreIT {
    private static final int TRANSFERS = 14_000;
    private static final int DESCRIPTION = 200;
    private static final String FIRST = "archive/partitions/1/00000000000000000001.logz";
    private static final String OLD = "/v1/accounts/c1/statement?limit=5";

    @TempDir
    private static Path place;

    private static S3Server s3;

    @BeforeAll
    static void start() throws IOException {
        s3 = new S3Server(place.resolve("s3"));
    }

    @AfterAll
    static void stop() {
        s3.close();
    }

    @Test
    void refusalsOfTheStoreAreNamed() throws IOException {
        verb("backup", "--list", "s3://nowhere").refused(1, "NoSuchBucket (create the bucket)");
        verb("backup", "--list", S3Server.BUCKET, "--set", "s3.key=test-key", "--set", "s3.secret=wrong")
                .refused(1, "SignatureDoesNotMatch (check s3.key");
        verb("backup", "--verify", S3Server.BUCKET + "/empty").refused(3, "has no complete backup");
        ObjectStore odd = s3.store("Zürich 1+1%");
        odd.put("a/b", new byte[] {7});
        assertEquals(
                List.of("a/b"),
                odd.list("a").stream().map(ObjectStore.Listed::key).toList());
        assertArrayEquals(new byte[] {7}, odd.get("a/b").orElseThrow());
        odd.delete("a/b");
        odd.delete("a/b");
        assertEquals(Optional.empty(), odd.get("a/b"));
    }

    @Test
    void theWalletGoesOnWithoutTheStoreAndItsHistoryComesBack() throws Exception {
        Path data = place.resolve("data");
        String old;
        try (LocalNode node = new LocalNode(data, settings())) {
            Books books = new Books(node.client()).open();
            fill(books, 0, TRANSFERS);
            old = books.http().get(OLD).expect(200).at("/rows/4/position");
            assertTrue(PartitionFiles.log(1).segments(new FileView(data)).size() > 3, "the log is too short");
        }
        try (LocalNode node = new LocalNode(data, settings())) {
            Await.until(() -> Files.exists(data.resolve(FIRST + ".stored")) && !Files.exists(data.resolve(FIRST)));
            node.client().get(OLD).expect(200).has("/rows/4/position", old);
        }
        s3.freeze(true);
        try (LocalNode node = new LocalNode(data, settings())) {
            Books books = new Books(node.client());
            CompletableFuture<Got> waiting = books.http().startGet(OLD, "Accept", "application/json");
            books.pay(TRANSFERS, TRANSFERS + 10, DESCRIPTION);
            assertTrue(books.http()
                    .post(
                            Bodies.TRANSFER_PATH,
                            books.transfer(TRANSFERS)
                                    .replace("}", ",\"description\":\"" + "x".repeat(DESCRIPTION) + "\"}"))
                    .isReplay());
            assertFalse(waiting.isDone(), "the transfers have waited for the old read");
            assertTrue(waiting.get().expect(503).at("/detail").contains("has not answered"), waiting.get()::body);
            s3.freeze(false);
            Await.until(() -> books.http().get(OLD).status() == 200);
            books.pay(0, 10, DESCRIPTION);
            assertEquals(TRANSFERS + 10, books.settled());
            verb("replay", "--data", data.toString()).done();
            backUpTwice(data, books);
        } finally {
            s3.freeze(false);
        }
        Path restored = place.resolve("restored");
        verb("restore", "--from", S3Server.BUCKET + "/backups", "--data", restored.toString())
                .done();
        try (LocalNode node = new LocalNode(restored, List.of("systems=wallet"))) {
            node.client().get(OLD).expect(200).has("/rows/4/position", old);
            assertEquals(TRANSFERS + 20, new Books(node.client()).settled());
        }
    }

    /** The second backup succeeds without the archive, so it has not read it. */
    private static void backUpTwice(Path data, Books books) throws IOException {
        String[] backup = {
            "backup", "--data", data.toString(), "--to", S3Server.BUCKET + "/backups", "--keep", "1", "--json"
        };
        JsonObject first = verb(backup).done().json();
        books.pay(TRANSFERS + 10, TRANSFERS + 20, DESCRIPTION);
        ObjectStore archive = s3.store("archive");
        for (ObjectStore.Listed object : archive.list("node-1/" + FIRST)) {
            archive.delete(object.key());
        }
        verb("replay", "--data", data.toString(), "--verify").refused(1, "is missing");

        JsonObject second = verb(backup).done().json();

        assertTrue(second.getLong("added_bytes") < first.getLong("added_bytes") / 2, second::encode);
        JsonObject verified = verb("backup", "--verify", S3Server.BUCKET + "/backups", "--json")
                .done()
                .json();
        assertEquals(second.getString("id"), verified.getString("id"));
    }

    @Test
    @Tag("release")
    void aNewReplicaGetsTheHistoryAndOneNodeMakesTheScheduledBackup() throws Exception {
        String peers = peers();
        try (LocalNode one = member(1, "a", peers);
                LocalNode two = member(2, "a", peers);
                LocalNode three = member(3, "a", peers)) {
            Stream.of(two, three).forEach(LocalNode::client);
            fill(new Books(one.client()).open(), 0, TRANSFERS);
        }
        String time;
        String to = "backup.to=" + S3Server.BUCKET + "/scheduled";
        try (LocalNode one = member(1, "a", peers, to);
                LocalNode two = member(2, "a", peers, to)) {
            for (String name : List.of("a1", "a2")) {
                Await.until(() -> Files.exists(place.resolve(name).resolve(FIRST + ".stored")));
            }
            try (LocalNode fresh = member(3, "b", peers, to)) {
                assertEquals(
                        one.client().get(OLD).expect(200).json().at("/rows"),
                        fresh.client().get(OLD).expect(200).json().at("/rows"));
                assertEquals(TRANSFERS, new Books(fresh.client()).settled());
                time = two.client().get(OLD).at("/rows/4/time");
                Repository repository = new Repository(s3.store("scheduled"));
                assertEquals(
                        1, Await.until(repository::ids, ids -> !ids.isEmpty()).size());
            }
        }
        verb(
                        "restore",
                        "--from",
                        S3Server.BUCKET + "/scheduled",
                        "--time",
                        time,
                        "--data",
                        place.resolve("c2").toString())
                .done();
        try (LocalNode one = member(1, "c", peers);
                LocalNode two = member(2, "c", peers);
                LocalNode three = member(3, "c", peers)) {
            assertTrue(new Books(three.client()).settled() < TRANSFERS);
            fill(new Books(one.client()), 0, TRANSFERS);
            assertEquals(TRANSFERS, new Books(two.client()).settled());
        }
    }

    @Test
    @Tag("release")
    void aPlacedClusterIsBackedUpFromOneNodeAndComesBack() throws Exception {
        String[] placed = {peers(), "peers.replicas=2", "groups.money.partitions=3", "log.archive.store="};
        String to = S3Server.BUCKET + "/placed";
        try (LocalNode one = member(1, "p", placed);
                LocalNode two = member(2, "p", placed);
                LocalNode three = member(3, "p", placed)) {
            Stream.of(two, three).forEach(LocalNode::client);
            Books books = new Books(one.client(), "c0:bank").open();
            books.pay(0, 300, 1);
            CompletableFuture<Void> traffic = CompletableFuture.runAsync(() -> fill(books, 300, 2_300));
            verb("backup", "--data", place.resolve("p1").toString(), "--to", to).done();
            traffic.get();
            assertEquals(
                    2,
                    Stream.of(1, 2, 3)
                            .filter(number -> Files.exists(place.resolve("p1/partitions/" + number)))
                            .count());
        }
        verb("restore", "--from", to, "--data", place.resolve("q2").toString()).done();
        try (LocalNode one = member(1, "q", placed);
                LocalNode two = member(2, "q", placed);
                LocalNode three = member(3, "q", placed)) {
            Stream.of(one, three).forEach(LocalNode::client);
            Books books = new Books(two.client(), "c0:bank");
            assertTrue(books.settled() >= 300);
            fill(books, 300, 2_300);
            assertEquals(2_300, books.settled());
        }
    }

    private static String peers() {
        return "peers.nodes="
                + Stream.of(1, 2, 3)
                        .map(one -> one + "=127.0.0.1:" + FreePort.next())
                        .collect(Collectors.joining(","));
    }

    private static LocalNode member(int id, String disk, String... more) throws IOException {
        List<String> all = new ArrayList<>(settings());
        all.add("node.id=" + id);
        all.add("log.archive.store=" + S3Server.BUCKET + "/cluster");
        all.addAll(List.of(more));
        return new LocalNode(place.resolve(disk + id), all);
    }

    private static List<String> settings() {
        List<String> all = new ArrayList<>(s3.settings());
        all.addAll(List.of(
                "node.id=1",
                "systems=wallet",
                "snapshot.bytes=1048576",
                "log.archive.days=0",
                "log.archive.store=" + S3Server.BUCKET + "/archive"));
        return all;
    }

    private static void fill(Books books, int from, int to) {
        for (int at = from; at < to; at += 500) {
            books.pay(at, at + 500, DESCRIPTION);
        }
    }

    private static VerbRun verb(String... arguments) {
        return VerbRun.with(s3.variables(), arguments);
    }
}
