package io.windlass.server.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.edge.disk.DirectoryStore;
import io.windlass.edge.disk.FileView;
import io.windlass.kernel.partition.events.CommittedFrames;
import io.windlass.kernel.partition.events.LogReplay;
import io.windlass.server.LocalNode;
import io.windlass.server.cli.VerbRun;
import io.windlass.server.config.PartitionFiles;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Splits;
import io.windlass.server.systems.ReplayedFeatures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Backups, restores and replays of a node whose money has split twice. */
@Tag("full")
class SplitBackupIT {
    private static final int ROUND = 60;
    private static final List<String> SETTINGS = List.of("systems=wallet", "snapshot.events=100");

    @TempDir
    private static Path place;

    /** For each generation: a time after its transfers, and the balances then. */
    private static final List<String> TIMES = new ArrayList<>();

    private static final List<List<String>> BALANCES = new ArrayList<>();
    private static String overtaken;

    @BeforeAll
    static void splitTwiceWhileShipping() throws IOException {
        List<String> shipping = new ArrayList<>(SETTINGS);
        shipping.addAll(List.of("backup.to=" + at("copy"), "backup.log.seconds=1"));
        Repository repository = new Repository(new DirectoryStore(place.resolve("copy")));
        try (LocalNode node = new LocalNode(place.resolve("data"), shipping)) {
            Books books = new Books(node.client()).open();
            for (int generation = 0; generation < 3; generation++) {
                int backups = generation + 1;
                Await.until(() -> repository.ids().size() == backups);
                books.pay(generation * ROUND, backups * ROUND, 1);
                books.settled();
                TIMES.add(Instant.now().toString());
                BALANCES.add(balances(TIMES.get(generation)));
                if (generation < 2) {
                    overtaken = splitDuringABackup(books.http(), 2 << generation);
                }
            }
            Instant settled = Instant.now();
            Await.until(() -> {
                books.http().put("/v1/accounts/a" + System.nanoTime(), "{\"currency\":\"USD\"}");
                return Instant.parse(
                                ShippedLog.of(repository.open(repository.ids().get(0)))
                                        .tail()
                                        .manifest()
                                        .moment())
                        .isAfter(settled);
            });
        }
    }

    private static String splitDuringABackup(Client http, int count) throws IOException {
        BackupSource source = BackupSource.of(
                new FileView(place.resolve("data")), any -> new DirectoryStore(place), Optional.empty());
        Splits.split(http, "money", count);
        Await.until(() -> source.holders().logs().stream()
                .noneMatch(log -> Files.exists(place.resolve("data").resolve(log.directory()))));
        BackupRun run = new BackupRun(source, (partition, frames, of) -> {});
        return assertThrows(IOException.class, () -> run.to(place.resolve("overtaken")))
                .getMessage();
    }

    @Test
    void aBackupThatASplitOvertakesFails() {
        assertEquals("the partitions of money have split meanwhile: try again", overtaken);
        assertFalse(Files.exists(place.resolve("overtaken")));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aTimeBringsBackItsPartitionsWhichSplitAgain(int generation) throws IOException {
        String name = "past" + generation;
        VerbRun.of("restore", "--from", at("copy"), "--data", at(name), "--time", TIMES.get(generation))
                .done();
        try (LocalNode node = new LocalNode(place.resolve(name), SETTINGS)) {
            Books books = new Books(node.client());
            assertEquals(1 << generation, Splits.count(books.http(), "money"));
            assertEquals((generation + 1) * ROUND, books.settled());
            Splits.split(books.http(), "money", 2 << generation);
            books.pay(0, 4 * ROUND, 1);
            assertEquals(4 * ROUND, books.settled());
        }
        VerbRun.of("replay", "--data", at(name), "--diff").done();
    }

    @Test
    void theShippedLogGoesOnAfterASplit() throws IOException {
        VerbRun.of("backup", "--verify", at("copy")).done();
        VerbRun.of("restore", "--from", at("copy"), "--data", at("all")).done();
        try (LocalNode node = new LocalNode(place.resolve("all"), SETTINGS)) {
            assertEquals(3 * ROUND, new Books(node.client()).settled());
        }
    }

    @Test
    void aReplayHasTheBalancesOfEachGeneration() {
        VerbRun.of("replay", "--data", at("data"), "--verify").done();
        VerbRun.of("replay", "--data", at("data")).done();
        assertEquals(BALANCES, TIMES.stream().map(SplitBackupIT::balances).toList());
    }

    /** At the time of a child's first event, some of the others have none yet. Its parent's last one is paused. */
    @ParameterizedTest
    @CsvSource({"8001, -1", "8001, 0", "8002, 0", "8003, 0", "8004, 0"})
    void aTimeWithinASplitLosesNothing(int child, int afterItsFirst) throws IOException {
        FileView data = new FileView(place.resolve("data"));
        LogReplay replay = new LogReplay(
                data, PartitionFiles.log(child), ReplayedFeatures.of(data).get(child), false);
        List<Long> times = new ArrayList<>();
        List<Integer> generations = new ArrayList<>();
        try (CommittedFrames frames = replay.frames()) {
            for (var block = frames.next(); block.isPresent(); block = frames.next()) {
                replay.apply(block.get(), Long.MAX_VALUE, (newest, digest) -> {
                    times.add(newest.timeNanos());
                    generations.add(replay.ancestry().ends().size());
                });
            }
        }
        String time = Instant.ofEpochSecond(0, times.get(generations.indexOf(2) + afterItsFirst))
                .toString();
        String restored = "within" + child + afterItsFirst;
        assertEquals(BALANCES.get(1), balances(time));
        VerbRun.of("restore", "--from", at("copy"), "--data", at(restored), "--time", time)
                .done();
        try (LocalNode node = new LocalNode(place.resolve(restored), SETTINGS)) {
            Books books = new Books(node.client());
            Splits.await(books.http(), "money", 4);
            assertEquals(2 * ROUND, books.settled());
            books.pay(0, 3 * ROUND, 1);
            assertEquals(3 * ROUND, books.settled());
        }
    }

    @Test
    @Tag("release")
    void bothChildrenReadTheStoredSegmentsAndMendTheirRecords() throws IOException {
        List<String> archiving = List.of(
                "systems=wallet", "snapshot.bytes=1048576", "log.archive.days=0", "log.archive.store=" + at("store"));
        Path data = place.resolve("archiving");
        String first = "archive/partitions/%d/00000000000000000001.logz.stored";
        try (LocalNode node = new LocalNode(data, archiving)) {
            Books books = new Books(node.client()).open();
            for (int at = 0; at < 14_000; at += 500) {
                books.pay(at, at + 500, 200);
            }
        }
        try (LocalNode node = new LocalNode(data, archiving)) {
            Await.until(() -> Files.exists(data.resolve(first.formatted(1))));
            Splits.split(node.client(), "money", 2);
        }
        Path record = data.resolve(first.formatted(4002));
        String sound = Files.readString(record);
        Files.delete(record);
        Files.writeString(record, sound.replace("chunk", "chunx"));
        try (LocalNode node = new LocalNode(data, archiving)) {
            Client http = node.client();
            Await.until(() -> Files.readString(record).equals(sound));
            for (int i = 0; i < Books.CUSTOMERS; i++) {
                assertTrue(http.get("/v1/accounts/c" + i + "/statement?limit=5")
                        .expect(200)
                        .at("/rows/4/position")
                        .startsWith("1:"));
            }
        }
        VerbRun.of("replay", "--data", data.toString(), "--verify").done();
    }

    /** The id and the posted balance of each account. */
    private static List<String> balances(String time) {
        return VerbRun.of("replay", "--data", at("data"), "--to", time)
                .done()
                .output()
                .lines()
                .map(line -> String.join(",", List.of(line.split(",", -1)).subList(0, 5)))
                .sorted()
                .toList();
    }

    private static String at(String name) {
        return place.resolve(name).toString();
    }
}
