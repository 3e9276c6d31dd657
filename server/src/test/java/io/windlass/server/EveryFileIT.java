package io.windlass.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.edge.disk.FileView;
import io.windlass.kernel.scrub.FileKind;
import io.windlass.kernel.scrub.FileKind.Repair;
import io.windlass.kernel.snapshot.SnapshotChecks;
import io.windlass.server.cli.VerbRun;
import io.windlass.server.files.DataFiles;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.partitions.Restore;
import io.windlass.server.production.MainFlow;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Flips a bit in every file of a data directory that has all systems. */
@Tag("full")
class EveryFileIT {
    private static final List<String> SMALL = List.of(
            "ids.hot=100",
            "ids.sealed=200",
            "snapshot.bytes=1048576",
            "log.archive.days=0",
            "groups.live.partitions=2");
    private static final Set<String> HARMLESS =
            Set.of("commit hint", "marker", "catch-up times", "forwarding notes", "unfinished", "draft");
    private static final Set<String> NOT_IN_THIS_DIRECTORY = Set.of(
            "journal",
            "remains of a journal",
            "leftover note",
            "waiting action",
            "stored file",
            "loss mark",
            "placement",
            "forwarding queue");
    private static final List<MainFlow> FLOWS =
            List.of(MainFlow.WALLET, MainFlow.LEADERBOARD, MainFlow.FRIENDS, MainFlow.QUEUE, MainFlow.METRICS);
    private static final String HISTORY = "/v1/users/a-ann/locations";
    private static final String SAMPLES = "/api/v1/query?query=sum(count_over_time(load%5B4d%5D))";

    @TempDir
    private Path directory;

    @Test
    void aSingleNodeNamesAllDamageAndRepairsWhatItCan() throws IOException {
        Path data = directory.resolve("data");
        String place = directory.resolve("backups").toString();
        String[] backup = {"backup", "--data", data.toString(), "--to", place, "--incremental", "--keep", "1"};
        try (LocalNode node = new LocalNode(data, SMALL)) {
            fill(node.client(), data);
            eachFlipIsFound(data, path -> path.startsWith("journal/"));
        }
        try (LocalNode node = new LocalNode(data, SMALL)) {
            age(node.client(), data);
            VerbRun.of(backup).done();
        }
        deleteUnfinishedSnapshots(data);
        String sound = VerbRun.of("backup", "--list", place).done().output();
        Set<String> absent =
                new TreeSet<>(DataFiles.KINDS.stream().map(FileKind::name).toList());
        new FileView(data).walk("").forEach(path -> absent.remove(kind(path).name()));
        absent.removeAll(HARMLESS);
        assertEquals(NOT_IN_THIS_DIRECTORY, absent);
        eachFlipIsFound(data, path -> true);

        List<String> flipped = flipAll(data, EveryFileIT::needsNoReplica);
        String report = verify(data).refused(1, "damaged").output();
        assertTrue(
                flipped.stream()
                        .filter(path -> !path.matches(".*[.](part|filter)"))
                        .allMatch(report::contains),
                report);
        try (LocalNode node = new LocalNode(data, SMALL)) {
            Client http = node.client().plain();
            Await.until(() -> damaged(data), left -> left.stream().allMatch(path -> path.endsWith(FileKind.LOSS)));
            assertTrue(http.get(SAMPLES).at("/warnings/0").contains("damaged"));
            VerbRun.of(backup).refused(3, "accept the loss and delete");
            List<String> listed =
                    VerbRun.of("backup", "--list", place).output().lines().toList();
            assertEquals(sound.lines().count() + 1, listed.size(), "the sound backup stays beside the new one");
            VerbRun.of("backup", "--verify", place).refused(3, FileKind.LOSS);
            VerbRun.of(
                            "restore",
                            "--from",
                            place,
                            "--data",
                            directory.resolve("restored").toString())
                    .done();
            for (String mark : damaged(data)) {
                Files.delete(data.resolve(mark));
            }
            VerbRun.of(backup).done();
            VerbRun.of("backup", "--verify", place).done();
            verify(data).done();
            MainFlow.WALLET.verify(http, "a");
        }
        try (LocalNode node = new LocalNode(directory.resolve("restored"), SMALL)) {
            MainFlow.WALLET.verify(node.client(), "a");
            Await.until(() -> node.client().get(SAMPLES).at("/warnings/0").contains("damaged"));
        }
    }

    @Test
    void theRecordsOfStoredFilesAreWrittenAgainFromTheStore() throws IOException {
        Path data = directory.resolve("data");
        List<String> storing = new ArrayList<>(SMALL);
        storing.add("log.archive.store=" + directory.resolve("store"));
        try (LocalNode node = new LocalNode(data, SMALL)) {
            fill(node.client(), data);
        }
        try (LocalNode node = new LocalNode(data, storing)) {
            age(node.client(), data);
            awaitKinds(data, "stored file");
        }
        Predicate<String> isRecord = path -> path.endsWith(".stored");
        eachFlipIsFound(data, isRecord);
        flipAll(data, isRecord);
        try (LocalNode node = new LocalNode(data, storing)) {
            Await.until(() -> damaged(data), List::isEmpty);
            MainFlow.WALLET.verify(node.client(), "a");
        }
        awaitKinds(data, "stored file");
        verify(data).done();
    }

    @Test
    @Tag("release")
    void aNodeOfAClusterBecomesWholeByItself() throws IOException {
        String[] settings =
                Stream.concat(SMALL.stream(), Stream.of("peers.replicas=3")).toArray(String[]::new);
        try (PlacedNodes nodes = new PlacedNodes(directory, 3, settings)) {
            Path data = nodes.data(3);
            fill(nodes.client(3), data);
            String history = nodes.client(3).get(HISTORY).expect(200).body();
            List<Predicate<String>> rounds = List.of(
                    path -> needsNoReplica(path) || path.equals("placement/current"),
                    path -> path.matches(".*([.]sealed|[.]logz|/kept/.*log)"),
                    path -> !path.equals("groups"));
            for (Predicate<String> round : rounds) {
                nodes.stop(3);
                eachFlipIsFound(data, round);
                flipAll(data, round);
                assertEquals(
                        round.test("placement/current"),
                        Restore.cluster(new FileView(data)).isEmpty());
                nodes.start(3);
                Client http = nodes.client(3).plain();
                Await.until(() -> damaged(data), List::isEmpty);
                Await.untilAsserted(() -> {
                    http.get("/health/ready").expect(200);
                    http.get("/-/ready").expect(200);
                    http.get(SAMPLES).has("/data/result/0/value/1", "200");
                    assertEquals(history, http.get(HISTORY).body());
                    Stream.of(MainFlow.WALLET, MainFlow.QUEUE).forEach(flow -> flow.verify(http, "a"));
                });
            }
        }
    }

    /** The log of the queue is trimmed, so it needs one of its snapshots. */
    private static boolean needsNoReplica(String path) {
        return Set.of(Repair.REWRITE, Repair.DELETE, Repair.SALVAGE)
                        .contains(kind(path).repair())
                && !path.matches("groups.copy|partitions/2001/.*");
    }

    private static void fill(Client http, Path data) {
        FLOWS.forEach(flow -> Await.untilAsserted(() -> flow.run(http, "a")));
        Await.untilAsserted(() -> MainFlow.FRIENDS.verify(http, "a"));
        http.post("/v1/leaderboards/a/seasons/1/end", "{}").expect(200);
        http.put("/v1/topics/dead", "{\"partitions\":1}").expect(201);
        for (int i = 0; i < 50; i++) {
            http.post("/v1/topics/dead/messages", "{\"messages\":[{\"value\":\"" + "x".repeat(100_000) + "\"}]}")
                    .expect(200);
        }
        http.delete("/v1/topics/dead").expect(200);
        for (int batch = 0; batch < 60; batch++) {
            String lines = IntStream.range(250 * batch, 250 * batch + 250)
                    .mapToObj(i -> Bodies.transfer("b:bank", "b:ann", "1.00", "t-" + i) + "\n")
                    .collect(Collectors.joining());
            MainFlow.WALLET.run(http, "b");
            http.send("POST", "/v1/transfers/batch", "application/x-ndjson", lines)
                    .expect(200);
        }
        long start = Long.parseLong(
                        http.get("/api/v1/query?query=floor(vector(time()))").at("/data/result/0/value/1"))
                - 600;
        String points = IntStream.range(0, 200)
                .mapToObj(i -> "{'timeUnixNano':'" + (start + i) + "000000000','asDouble':" + i + "}")
                .collect(Collectors.joining(","));
        String export = "{'resourceMetrics':[{'scopeMetrics':[{'metrics':[{'name':'load','gauge':{'dataPoints':["
                + points + "]}}]}]}]}";
        http.post("/api/v1/otlp/v1/metrics", export.replace('\'', '"')).expect(200);
        // A deletion writes the samples to a block.
        http.post("/api/v1/admin/tsdb/delete_series?match%5B%5D=none", "").expect(204);
        awaitKinds(data, "kept file", "final file", "snapshot", "locations", "sample block", "id index");
    }

    /** Adds the files that only the passing of a day leaves. */
    private static void age(Client http, Path data) throws IOException {
        for (String path : new FileView(data).walk("")) {
            Path file = data.resolve(path);
            if (path.startsWith("partitions/1/snapshots/")) {
                Files.copy(
                        file,
                        Files.createDirectories(data.resolve("archive/partitions/1/snapshots"))
                                .resolve(file.getFileName()));
            }
        }
        http.get(HISTORY).expect(200);
        awaitKinds(data, "archived segment", "location index");
    }

    /** A stop can interrupt a snapshot before its manifest is written. Nothing reads or checks such parts. */
    private static void deleteUnfinishedSnapshots(Path data) throws IOException {
        for (String path : new FileView(data).walk("")) {
            if (!Files.exists(data.resolve(SnapshotChecks.manifestOf(path)))) {
                Files.delete(data.resolve(path));
            }
        }
    }

    private static void awaitKinds(Path data, String... names) {
        Await.until(
                () -> new FileView(data)
                        .walk("").stream().map(path -> kind(path).name()).collect(Collectors.toSet()),
                found -> found.containsAll(List.of(names)));
    }

    private static FileKind kind(String path) {
        return FileKind.of(DataFiles.KINDS, path)
                .orElseThrow(() -> new AssertionError(path + " is of no kind in DataFiles"));
    }

    private static void eachFlipIsFound(Path data, Predicate<String> isChosen) throws IOException {
        assertEquals(List.of(), damaged(data));
        FileView files = new FileView(data);
        for (String path : files.walk("")) {
            if (isChosen.test(path) && flip(data, path)) {
                boolean isFound = FileKind.damage(DataFiles.KINDS, files, path)
                        .filter(text -> text.contains(path))
                        .isPresent();
                assertTrue(isFound || HARMLESS.contains(kind(path).name()) || isReplacedFilter(data, path), path);
                flip(data, path);
            }
        }
    }

    /** The filter of a merged run waits for its deletion, and no start reads it. */
    private static boolean isReplacedFilter(Path data, String path) throws IOException {
        Matcher name = Pattern.compile("(.*-index-)(\\w+)-[0-9]+[.]filter").matcher(path);
        if (!name.matches()) {
            return false;
        }
        String id = HexFormat.of().toHexDigits(Long.reverseBytes(Long.parseUnsignedLong(name.group(2), 16)));
        return !HexFormat.of()
                .formatHex(Files.readAllBytes(data.resolve(name.group(1) + "manifest.filter")))
                .contains(id);
    }

    private static List<String> flipAll(Path data, Predicate<String> isChosen) throws IOException {
        List<String> flipped = new ArrayList<>();
        for (String path : new FileView(data).walk("")) {
            if (isChosen.test(path) && flip(data, path)) {
                flipped.add(path);
            }
        }
        return flipped;
    }

    /** Flips a bit in the middle, or early in a file that may be preallocated; false for an empty file. */
    private static boolean flip(Path data, String path) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(data.resolve(path).toFile(), "rw")) {
            long offset = path.matches("journal/.*|.*[.]log") ? 100 : file.length() / 2;
            file.seek(offset);
            int value = file.read();
            if (value >= 0) {
                file.seek(offset);
                file.write(value ^ 16);
            }
            return value >= 0;
        }
    }

    private static List<String> damaged(Path data) throws IOException {
        FileView files = new FileView(data);
        List<String> damaged = new ArrayList<>();
        for (String path : files.walk("")) {
            FileKind.damage(List.of(kind(path)), files, path).ifPresent(text -> damaged.add(path));
        }
        return damaged;
    }

    private static VerbRun verify(Path data) {
        return VerbRun.of("replay", "--data", data.toString(), "--verify");
    }
}
