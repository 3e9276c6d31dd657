package io.windlass.server.backup;

import io.windlass.kernel.ports.ObjectStore;
import io.windlass.server.cli.ExitCode;
import io.windlass.server.cli.VerbFailure;
import io.windlass.server.config.StorePlaces;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The backups in a bucket or a directory, which share the chunks that they have in common. */
record Repository(ObjectStore store) {
    static final String CHUNKS = "chunks";
    private static final String BACKUPS = "backups";
    private static final String ENDING = ".manifest";
    private static final Pattern MANIFEST = Pattern.compile("backups/([0-9]{8}T[0-9]{9}Z-[0-9a-f]{4})\\.manifest");

    /** A chunk, or the draft of one that a crash has left in a directory. */
    private static final Pattern CHUNK = Pattern.compile("chunks/([0-9a-f]{64})(\\.[0-9]+\\.draft)?");

    private static final Pattern SHIPPED = Pattern.compile("logs/([0-9]{8}T[0-9]{9}Z-[0-9a-f]{4})/.+");

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmssSSS'Z'").withZone(ZoneOffset.UTC);

    /** Whether a place is a repository, and not a single backup or nothing yet. */
    static boolean isAt(String place) {
        return StorePlaces.isBucket(place)
                || Stream.of(CHUNKS, BACKUPS, "locks").anyMatch(name -> Files.isDirectory(Path.of(place, name)));
    }

    /** The id of a backup that begins. It sorts after all others, also those that a wrong clock has dated ahead. */
    String newId(Instant now) throws IOException {
        Instant time = ids().stream()
                .findFirst()
                .map(newest -> timeOf(newest).plusMillis(1))
                .filter(now::isBefore)
                .orElse(now);
        return TIME.format(time) + "-" + UUID.randomUUID().toString().substring(0, 4);
    }

    static Instant timeOf(String id) {
        return Instant.from(TIME.parse(id.substring(0, id.indexOf('-'))));
    }

    /** A short form of a chunk's hash, for sets of all chunks. */
    static UUID mark(String sha256) {
        return new UUID(HexFormat.fromHexDigitsToLong(sha256, 0, 16), HexFormat.fromHexDigitsToLong(sha256, 16, 32));
    }

    /** The ids of the complete backups, the newest first. */
    List<String> ids() throws IOException {
        return store.list(BACKUPS).stream()
                .map(object -> MANIFEST.matcher(object.key()))
                .filter(Matcher::matches)
                .map(name -> name.group(1))
                .sorted(Comparator.reverseOrder())
                .toList();
    }

    /**
     * Reads the manifest of a backup.
     *
     * @throws VerbFailure if there is none, or it is damaged
     */
    StoredBackup open(String id) throws IOException {
        byte[] content = store.get(key(id)).orElseThrow(() -> unknown(id));
        try {
            BackupManifest manifest = BackupManifest.decode(content);
            if (manifest.stored().isEmpty()) {
                throw new VerbFailure(ExitCode.UNSOUND, "it has the manifest of a directory");
            }
            return new StoredBackup(store, id, manifest);
        } catch (VerbFailure damage) {
            throw new VerbFailure(ExitCode.UNSOUND, "backup " + id + " is damaged: " + damage.getMessage());
        }
    }

    /** The newest backup whose manifest can be read and that is {@code wanted}. */
    Optional<StoredBackup> newest(Predicate<StoredBackup> wanted) throws IOException {
        for (String id : ids()) {
            try {
                Optional<StoredBackup> found = Optional.of(open(id)).filter(wanted);
                if (found.isPresent()) {
                    return found;
                }
            } catch (VerbFailure damagedOrGone) {
                // An older one serves; pruning and --verify name the damage.
            }
        }
        return Optional.empty();
    }

    /** The marks of the chunks that are there. */
    Set<UUID> marks() throws IOException {
        Set<UUID> marks = new HashSet<>();
        store.list(CHUNKS, object -> {
            Matcher name = CHUNK.matcher(object.key());
            if (name.matches() && name.group(2) == null) {
                marks.add(mark(name.group(1)));
            }
        });
        return marks;
    }

    void publish(String id, BackupManifest manifest) throws IOException {
        store.put(key(id), manifest.encode());
    }

    /** Deletes a backup. Its chunks stay until {@link #sweep}. */
    void delete(String id) throws IOException {
        if (!ids().contains(id)) {
            throw unknown(id);
        }
        store.delete(key(id));
    }

    /**
     * Deletes all but {@code keep} backups of the cluster that has just made one, the oldest first.
     * Those of other clusters stay, so a node that has lost its data cannot displace them.
     *
     * @return the number of backups that were deleted
     */
    int prune(String madeId, int keep) throws IOException {
        String cluster = open(madeId).cluster();
        List<String> others = new ArrayList<>();
        for (String id : ids()) {
            if (!id.equals(madeId) && open(id).cluster().equals(cluster)) {
                others.add(id);
            }
        }
        int deleted = 0;
        // Newer ones stay, or two backups that end together could delete each other.
        for (int i = others.size() - 1; i >= keep - 1 && others.get(i).compareTo(madeId) < 0; i--) {
            store.delete(key(others.get(i)));
            deleted++;
        }
        return deleted;
    }

    /**
     * Deletes the chunks that no backup needs, also those of backups that were cut off. Deletes
     * nothing if a manifest cannot be read.
     *
     * @return false if others write to the repository, so that this is left for the next time
     */
    boolean sweep(LongSupplier clock) throws IOException {
        Optional<Lease> taken = Lease.take(store, Lease.Work.PRUNE, Set.of(Lease.Work.values()), clock);
        if (taken.isEmpty()) {
            return false;
        }
        try (Lease lease = taken.get()) {
            Set<UUID> needed = new HashSet<>();
            for (String id : ids()) {
                open(id).chunks().values().forEach(file -> file.forEach(chunk -> needed.add(mark(chunk.sha256()))));
            }
            List<String> unused = new ArrayList<>();
            store.list(CHUNKS, object -> {
                Matcher name = CHUNK.matcher(object.key());
                if (name.matches() && (name.group(2) != null || !needed.contains(mark(name.group(1))))) {
                    unused.add(object.key());
                }
            });
            List<String> ids = ids();
            store.list(ShippedLog.FOLDER, object -> {
                Matcher name = SHIPPED.matcher(object.key());
                if (name.matches() && !ids.contains(name.group(1))) {
                    unused.add(object.key());
                }
            });
            for (String key : unused) {
                lease.check();
                store.delete(key);
            }
        }
        return true;
    }

    private String key(String id) throws VerbFailure {
        String key = BACKUPS + "/" + id + ENDING;
        if (!MANIFEST.matcher(key).matches()) {
            throw unknown(id);
        }
        return key;
    }

    private VerbFailure unknown(String id) {
        return new VerbFailure(
                ExitCode.USAGE, store.place() + " has no backup " + id + ": windlass backup --list shows them");
    }
}
