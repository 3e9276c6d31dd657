package io.windlass.server.backup;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.edge.disk.DirectoryStore;
import io.windlass.server.cli.VerbFailure;
import io.windlass.server.cli.VerbRun;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A repository never shows a part of a backup, and never loses a chunk that a backup needs. */
class RepositoryTest {
    private static final int MIB = 1 << 20;
    private static final Instant START = Instant.parse("2026-11-22T08:00:00Z");

    @TempDir
    private Path place;

    private Repository repository;
    private long nowMillis;
    private int made;

    @BeforeEach
    void open() {
        repository = new Repository(new DirectoryStore(place));
    }

    @Test
    void aFileThatHasGrownCostsItsLastChunk() throws IOException {
        byte[] log = random(1, 9 * MIB);
        backUp("c", Map.of("log", Arrays.copyOf(log, 5 * MIB)));
        assertEquals(2, repository.marks().size());

        String id = backUp("c", Map.of("log", log));

        assertEquals(4, repository.marks().size());
        assertArrayEquals(log, repository.open(id).read("log").orElseThrow());
    }

    @Test
    void whateverIsMadeCutOffAndPrunedTheListedBackupsAreWhole() throws IOException {
        Random random = new Random(7);
        Map<String, Map<String, byte[]>> model = new TreeMap<>();
        for (int step = 0; step < 25; step++) {
            Map<String, byte[]> files = new TreeMap<>();
            for (String path : List.of("a", "b/c", "b/d")) {
                files.put(path, random(random.nextInt(6), random.nextInt(3) * 100));
            }
            if (random.nextInt(4) == 0) {
                try (Lease lease = lease()) {
                    write(lease, files);
                }
            } else {
                String id = backUp("c", files);
                model.put(id, files);
                int keep = 1 + random.nextInt(4);
                repository.prune(id, keep);
                model.keySet()
                        .retainAll(model.keySet().stream()
                                .sorted(Comparator.reverseOrder())
                                .limit(keep)
                                .toList());
            }
            assertTrue(repository.sweep(() -> nowMillis));
            assertHoldsJust(model);
        }
    }

    @Test
    void theChunksOfABackupThatRunsAreNotSwept() throws IOException {
        try (Lease lease = lease()) {
            write(lease, Map.of("a", random(1, 10), "b", random(2, 10)));

            assertFalse(repository.sweep(() -> nowMillis));
            assertEquals(1, repository.marks().size());
            assertEquals(List.of(), repository.ids());
        }
    }

    @Test
    void theLockOfAKilledBackupExpiresAndItsHolderCannotPublish() throws IOException {
        try (Lease lease = lease()) {
            ChunkWriter writer = write(lease, Map.of("a", random(1, 10), "b", new byte[0]));
            Path lock = place.resolve(repository.store().list("locks").get(0).key());
            Files.setLastModifiedTime(
                    lock, FileTime.fromMillis(Files.getLastModifiedTime(lock).toMillis() - 200_000));
            nowMillis += 200_000;

            assertTrue(repository.sweep(() -> nowMillis));

            assertEquals(Set.of(), repository.marks());
            assertThrows(IOException.class, () -> publish(writer, "c"));
            assertEquals(List.of(), repository.ids());
        }
    }

    @Test
    void aClusterDeletesOnlyItsOwnOlderBackups() throws IOException {
        String precious = backUp("lost", Map.of("a", random(1, 10)));
        backUp("empty", Map.of("a", random(2, 10)));
        String own = backUp("empty", Map.of("a", random(3, 10)));
        String newer = backUp("empty", Map.of("a", random(4, 10)));

        assertEquals(1, repository.prune(own, 1));

        assertEquals(List.of(newer, own, precious), repository.ids());
        VerbRun.of("restore", "--from", place.toString(), "--data", place + "-data")
                .refused(2, "has backups of 2 clusters");
        Files.delete(Path.of(place + "-data", "~lock"));
        Files.delete(Path.of(place + "-data"));
    }

    @Test
    void aDamagedManifestIsNamedAndKeepsAllChunks() throws IOException {
        String id = backUp("c", Map.of("a", random(1, 10)));
        Files.writeString(place.resolve("backups/" + id + ".manifest"), "windlass-backup 3\n");

        assertThrows(VerbFailure.class, () -> repository.sweep(() -> nowMillis));

        assertEquals(1, repository.marks().size());
        VerbRun.of("backup", "--verify", place.toString()).refused(3, id + " is damaged");
        VerbRun.of("backup", "--delete", place.toString(), "--id", id).done();
        assertEquals(Set.of(), repository.marks());
    }

    @Test
    void aDamagedChunkIsNamedAndWrittenAgainOnceItIsDeleted() throws IOException {
        Map<String, byte[]> files = Map.of("partitions/1/replica", random(1, 1_000));
        backUp("c", files);
        Path chunk = place.resolve(repository.store().list("chunks").get(0).key());
        byte[] content = Files.readAllBytes(chunk);
        content[500] ^= 1;
        Files.write(chunk, content);
        String[] verify = {"backup", "--verify", place.toString()};

        VerbRun.of(verify).refused(3, "partitions/1/replica: the object " + chunk + " is damaged");
        Files.delete(chunk);
        VerbRun.of(verify).refused(3, chunk + " is missing");
        backUp("c", files);

        VerbRun.of(verify).done();
    }

    @Test
    void wrongArgumentsAreRefusedBeforeAnythingIsSent() {
        String none = place.resolve("none").toString();
        VerbRun.of("backup", "--list", none).refused(2, "is no repository");
        VerbRun.of("backup", "--to", none, "--keep", "2").refused(2, "needs a repository");
        VerbRun.of("backup", "--delete", none).refused(2, "usage:");
        for (String wrong : List.of("s3://", "s3:/bucket", "https://host/b", "s3://bucket/../x", "")) {
            VerbRun.of("backup", "--list", wrong).refused(2, "like s3://bucket/prefix");
        }
        VerbRun.of("backup", "--list", "s3://bucket", "--set", "s3.endpoint=http://127.0.0.1:1")
                .refused(2, "needs s3.key and s3.secret");
        VerbRun.of("restore", "--from", none, "--time", "yesterday").refused(2, "--time has a date");
    }

    private void assertHoldsJust(Map<String, Map<String, byte[]>> model) throws IOException {
        assertEquals(model.keySet(), Set.copyOf(repository.ids()));
        Set<UUID> needed = new HashSet<>();
        for (String id : model.keySet()) {
            StoredBackup backup = repository.open(id);
            for (Map.Entry<String, byte[]> file : model.get(id).entrySet()) {
                assertArrayEquals(file.getValue(), backup.read(file.getKey()).orElseThrow());
                backup.chunks().get(file.getKey()).forEach(chunk -> needed.add(Repository.mark(chunk.sha256())));
            }
        }
        assertEquals(needed, repository.marks());
    }

    private String backUp(String cluster, Map<String, byte[]> files) throws IOException {
        try (Lease lease = lease()) {
            return publish(write(lease, files), cluster);
        }
    }

    private ChunkWriter write(Lease lease, Map<String, byte[]> files) throws IOException {
        ChunkWriter writer = new ChunkWriter(repository, lease);
        for (Map.Entry<String, byte[]> file : new TreeMap<>(files).entrySet()) {
            writer.append(file.getKey(), ByteBuffer.wrap(file.getValue()));
        }
        return writer;
    }

    private String publish(ChunkWriter writer, String cluster) throws IOException {
        Instant now = START.plusSeconds(made++);
        String id = repository.newId(now);
        writer.publish(writer.finish(id, now, cluster, new BackupManifest(START.toString(), "1:1", writer.written())));
        return id;
    }

    private Lease lease() throws IOException {
        return Lease.take(repository.store(), Lease.Work.BACKUP, Set.of(), () -> nowMillis)
                .orElseThrow();
    }

    private static byte[] random(long seed, int bytes) {
        byte[] content = new byte[bytes];
        new Random(seed).nextBytes(content);
        return content;
    }
}
