package io.windlass.server.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.json.JsonObject;
import io.windlass.base.client.Await;
import io.windlass.edge.disk.DirectoryStore;
import io.windlass.edge.disk.FileDisk;
import io.windlass.edge.disk.FileView;
import io.windlass.edge.disk.NewDirectory;
import io.windlass.edge.store.ObjectStores;
import io.windlass.kernel.backup.ConsistentCut;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.rule.Moment;
import io.windlass.server.LocalNode;
import io.windlass.server.cli.VerbRun;
import io.windlass.server.config.PartitionFiles;
import io.windlass.server.config.StoreConfig;
import io.windlass.server.it.harness.Client;
import io.windlass.server.systems.ReplayedFeatures;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Backups of a node with three partitions of money come back as books that balance. */
class RestoreTest {
    private static final List<String> SETTINGS = List.of("groups.money.partitions=3", "snapshot.events=400");
    private static final int ROUND = 120;
    private static final String RETENTION = "{\"raw_days\":90,\"minute_days\":400,\"hour_days\":800}";

    @TempDir
    private static Path place;

    private static LocalNode node;
    private static String repository;
    private static JsonObject first;
    private static JsonObject last;
    private static String sampledAt;

    @BeforeAll
    static void workAndBackUp() throws IOException {
        node = new LocalNode(place.resolve("data"), SETTINGS);
        repository = place.resolve("repository").toString();
        Client http = node.client();
        Books books = new Books(http).open();
        http.put("/v1/retention", RETENTION).expect(200);
        books.pay(0, ROUND, 1);
        books.settled();
        first = backUp("--to", place.resolve("first").toString());
        for (int round = 1; round < 5; round++) {
            books.pay(round * ROUND, (round + 1) * ROUND, 1);
        }
        assertEquals(5 * ROUND, books.settled());
        http.put("/v1/topics/orders", "{\"partitions\":1}").expect(201);
        sampledAt = Await.until(
                () -> http.get("/api/v1/query?query=windlass_ready").at("/data/result/0/value/0"),
                time -> !time.isEmpty());
        Await.until(() -> hasSamplesOnDisk());
        backUp("--to", place.resolve("last").toString());
        last = backUp("--to", repository, "--incremental");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void aRestoreHasEverythingAndOverwritesNothing() throws IOException {
        Path data = Files.createDirectories(place.resolve("whole/lost+found")).getParent();
        Files.createDirectories(data.resolve("archive/lost+found"));

        JsonObject restored = restore(repository, data).done().json();

        assertEquals(last.getString("positions"), restored.getString("positions"));
        restore(repository, data).refused(2, "nothing is overwritten");
        restore(repository, place.resolve("data")).refused(2, "nothing is overwritten");
        try (LocalNode again = new LocalNode(data, SETTINGS)) {
            Client http = again.client();
            assertEquals(5 * ROUND, new Books(http).settled());
            assertEquals(RETENTION, http.get("/v1/retention").body().strip());
            http.get("/api/v1/query?query=windlass_ready&time=" + sampledAt).has("/data/result/0/value/0", sampledAt);
            http.get("/v1/topics/orders").expect(200);
        }
    }

    @Test
    void transfersInFlightAtTheTimeEndExactlyOnce() throws IOException {
        // The first transfers of the third round have left the bank, and have not arrived.
        String time =
                node.client().get("/v1/accounts/bank/statement?limit=1000").at("/rows/" + (2 * ROUND + 10) + "/time");
        Path data = place.resolve("past");

        JsonObject restored = restore(repository, data, "--time", time).done().json();

        assertTrue(restored.getLong("dropped_events") > 0, restored::encode);
        try (LocalNode again = new LocalNode(data, SETTINGS)) {
            Books books = new Books(again.client());
            int arrived = books.settled();
            assertTrue(arrived > 2 * ROUND && arrived <= 3 * ROUND, arrived + " have arrived");
            again.client().get("/v1/topics/orders").expect(200);
            books.pay(0, 5 * ROUND, 1);
            assertEquals(5 * ROUND, books.settled());
        }
    }

    /** As from a replica that lags, or a leader whose clock is ahead. */
    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void partitionsThatAreAheadOfAnotherAreRolledBack(int behind) throws IOException {
        Path mixed = place.resolve("mixed-" + behind);
        mix(mixed, behind);
        Path data = place.resolve("unmixed-" + behind);

        JsonObject restored = restore(mixed.toString(), data).done().json();

        assertTrue(restored.getLong("dropped_events") > 0, restored::encode);
        assertEquals(cut(mixed, 1_000_000), cut(mixed, 60));
        try (LocalNode again = new LocalNode(data, SETTINGS)) {
            Books books = new Books(again.client());
            assertTrue(books.settled() >= ROUND);
            books.pay(0, 2 * ROUND, 1);
            books.pay(5 * ROUND, 6 * ROUND, 1);
            assertEquals(3 * ROUND, books.settled());
        }
    }

    @Test
    void noNodeStartsOnAPlainCopyWhosePartitionsDoNotFit() throws IOException {
        Path mixed = place.resolve("plain");
        mix(mixed, 2);

        try (LocalNode refused = new LocalNode(mixed, SETTINGS)) {
            Exception why = assertThrows(Exception.class, refused::client);
            assertTrue(why.getMessage().contains("windlass restore"), why::toString);
        }
    }

    @Test
    void aBackupThatAWrongClockDatedAheadHidesNoLaterOne() throws IOException {
        Path folder = place.resolve("misdated");
        Repository misdated = new Repository(new DirectoryStore(folder));
        ObjectStores stores = any -> misdated.store();
        Instant today = Instant.parse(last.getString("moment")).truncatedTo(ChronoUnit.SECONDS);
        for (int hours : List.of(72, 1, 1, 2)) {
            Instant now = today.plus(Duration.ofHours(hours));
            new BackupSchedule(
                            Optional.of(new StoreConfig.Schedule("here", Duration.ofHours(1), 2)),
                            stores,
                            () -> BackupSource.of(new FileView(place.resolve("data")), stores, Optional.empty()),
                            () -> true,
                            now::toEpochMilli)
                    .look();

            assertEquals(now, misdated.newest(any -> true).orElseThrow().time());
        }

        assertEquals(2, misdated.ids().size());
        assertEquals(
                today.plus(Duration.ofHours(1)),
                misdated.open(misdated.ids().get(1)).time());
    }

    @Test
    void aTimeOutsideOfTheBackupAndAnInterruptedRestoreAreRefused() throws IOException {
        Path data = place.resolve("refused");
        restore(repository, data, "--time", "2999-01-01T00:00:00Z").refused(2, "the backup ends at");
        restore(repository, data, "--time", "2001-01-01T00:00:00+01:00").refused(2, "is that old");
        restore(repository, data, "--id", "../x").refused(2, "has no backup ../x");
        Files.createDirectories(data.resolve("~restore/partitions"));

        IOException refused = assertThrows(IOException.class, () -> FileDisk.open(data));

        assertTrue(refused.getMessage().contains("was interrupted"), refused::toString);
        assertEquals(
                first.getString("positions"),
                restore(place.resolve("first").toString(), data).done().json().getString("positions"));
    }

    @Test
    void theScheduleMakesOneBackupAnIntervalWhoeverIsInCharge() throws IOException {
        Path scheduled = place.resolve("scheduled");
        long[] now = {Instant.parse(last.getString("moment")).toEpochMilli()};
        int[] leader = {0};
        List<BackupSchedule> nodes = new ArrayList<>();
        SimpleMeterRegistry meters = new SimpleMeterRegistry();
        ObjectStores stores = any -> new DirectoryStore(scheduled);
        for (int number : List.of(0, 1)) {
            nodes.add(new BackupSchedule(
                    Optional.of(new StoreConfig.Schedule("here", Duration.ofHours(1), 2)),
                    stores,
                    () -> BackupSource.of(new FileView(place.resolve("data")), stores, Optional.empty()),
                    () -> leader[0] == number,
                    () -> now[0]));
        }
        nodes.get(0).register(meters);
        Files.writeString(scheduled, "a file where the directory should be");
        nodes.forEach(BackupSchedule::look);
        assertEquals(1, meters.get("windlass.backup.failing").gauge().value());
        Files.delete(scheduled);

        Set<String> seen = new HashSet<>();
        for (int half = 0; half < 6; half++) {
            now[0] += Duration.ofMinutes(30).toMillis();
            leader[0] = (half + 1) % 2;
            nodes.forEach(BackupSchedule::look);
            seen.addAll(new Repository(stores.at("")).ids());
        }

        assertEquals(3, seen.size());
        assertEquals(
                2,
                VerbRun.of("backup", "--verify", scheduled.toString())
                        .done()
                        .output()
                        .lines()
                        .count());
        assertEquals(0, meters.get("windlass.backup.failing").gauge().value());
        assertEquals(1_800, meters.get("windlass.backup.age.seconds").gauge().value());
    }

    private static boolean hasSamplesOnDisk() throws IOException {
        try (Stream<Path> files = Files.list(place.resolve("data/metrics/0"))) {
            return files.anyMatch(
                    file -> file.toString().endsWith(".head") && file.toFile().length() > 0);
        }
    }

    private static List<Moment> cut(Path backup, int countersMax) throws IOException {
        FileView disk = new FileView(backup);
        List<LogSettings> logs = Stream.of(1, 2, 3).map(PartitionFiles::log).toList();
        return new ConsistentCut(disk, logs, ReplayedFeatures.of(disk).get(1), (partition, at, of) -> {}, countersMax)
                .upTo(Long.MAX_VALUE);
    }

    /** Makes a backup with one partition of the first one, and all else of the last. */
    private static void mix(Path mixed, int behind) throws IOException {
        SortedMap<Integer, Long> sequences = new TreeMap<>();
        try (NewDirectory target = NewDirectory.begin(mixed)) {
            for (String name : List.of("last", "first")) {
                Path from = place.resolve(name);
                BackupManifest manifest = BackupManifest.decode(Files.readAllBytes(from.resolve(BackupManifest.NAME)));
                sequences.putAll(
                        name.equals("last")
                                ? manifest.sequences()
                                : Map.of(behind, manifest.sequences().get(behind)));
                for (NewDirectory.Written file : manifest.files()) {
                    if (file.path().startsWith("partitions/" + behind + "/") == name.equals("first")) {
                        target.append(file.path(), ByteBuffer.wrap(Files.readAllBytes(from.resolve(file.path()))));
                    }
                }
            }
            target.append(
                    BackupManifest.NAME,
                    ByteBuffer.wrap(
                            BackupManifest.of(1, sequences, target.written()).encode()));
            target.publish();
        }
    }

    private static JsonObject backUp(String... options) {
        return verb(List.of("backup", "--data", place.resolve("data").toString()), options)
                .done()
                .json();
    }

    private static VerbRun restore(String from, Path data, String... options) {
        return verb(List.of("restore", "--from", from, "--data", data.toString()), options);
    }

    private static VerbRun verb(List<String> words, String... options) {
        return VerbRun.of(Stream.of(words, List.of(options), List.of("--json"))
                .flatMap(List::stream)
                .toArray(String[]::new));
    }
}
