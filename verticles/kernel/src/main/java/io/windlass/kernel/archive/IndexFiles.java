package io.windlass.kernel.archive;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.LittleEndian;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.ports.Disk;
import io.windlass.kernel.ports.DiskDraft;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The files of one table's index. A manifest names the runs, and the sealed files that they were built from.
 *
 * <pre>
 *   format u32 | runs begun u64 | count u32 | (sealed files u32 | their fingerprint u64)...
 *   | count u32 | run... | crc32c u32
 * </pre>
 */
final class IndexFiles {
    /** Must change with {@link BlockedFilter}'s layout and with {@link IdTimes#of}. */
    private static final int FORMAT = 4;

    /** Versions without an index delete all files with this suffix when they start. */
    private static final String SUFFIX = ".filter";

    /** A snapshot may lack this many of the indexed files, and still use all runs. */
    private static final int FINGERPRINTS = 64;

    private final Disk disk;
    private final SealedFileCache cache;
    private final SealedFiles sealed;
    private final String directory;
    private final String table;
    /** The listed files that are not known to be in use. */
    private final TreeSet<String> unchecked = new TreeSet<>();

    private long begun;

    /** Whether the manifest may describe files beyond the present ones, which a replay writes again. */
    private boolean isAhead = true;

    private boolean hasDrafted;
    private boolean isRevoked;

    /** The runs that hold all keys of the oldest {@code files} sealed files. */
    record Coverage(int files, List<IndexRun> runs) {}

    IndexFiles(Disk disk, SealedFileCache cache, SealedFiles sealed, String directory, String table) {
        this.disk = disk;
        this.cache = cache;
        this.sealed = sealed;
        this.directory = directory;
        this.table = table;
    }

    /** Maps the runs, as far as they are complete and were built from the present sealed files. */
    Coverage load() {
        Coverage listed = readManifest();
        int covered = listed.files();
        List<IndexRun> runs = new ArrayList<>();
        for (IndexRun run : listed.runs()) {
            try {
                runs.add(map(run));
            } catch (IOException missing) {
                covered = Math.min(covered, run.first());
            }
        }
        int end = covered;
        runs.removeIf(run -> run.first() >= end);
        runs.replaceAll(run -> run.withEnd(Math.min(end, run.end()), IdTimes.NONE));
        return new Coverage(end, runs);
    }

    private Coverage readManifest() {
        byte[] bytes;
        try {
            bytes = disk.read(path("manifest")).orElse(new byte[0]);
        } catch (IOException unreadable) {
            return new Coverage(0, List.of());
        }
        Source source = new Source(bytes);
        if (!isSound(bytes) || source.u32() != FORMAT) {
            return new Coverage(0, List.of());
        }
        begun = source.u64();
        int covered = 0;
        isAhead = false;
        for (int left = source.u32(); left > 0; left--) {
            int files = source.u32();
            long fingerprint = source.u64();
            if (files <= sealed.size() && sealed.fingerprint(files) == fingerprint) {
                covered = Math.max(covered, files);
            } else {
                isAhead = true;
            }
        }
        return new Coverage(covered, runs(bytes));
    }

    /** The runs of a manifest; none if it is damaged. */
    static List<IndexRun> runs(byte[] manifest) {
        Source source = new Source(manifest);
        if (!isSound(manifest) || source.u32() != FORMAT) {
            return List.of();
        }
        source.u64();
        source.raw(source.u32() * (Integer.BYTES + Long.BYTES));
        return IntStream.range(0, source.u32())
                .mapToObj(any -> IndexRun.read(source))
                .toList();
    }

    private static boolean isSound(byte[] manifest) {
        int crcAt = manifest.length - Integer.BYTES;
        return crcAt > 0 && LittleEndian.u32(manifest, crcAt) == Hashes.crc32c(manifest, 0, crcAt);
    }

    void save(Coverage coverage) throws IOException {
        if (isRevoked) {
            return;
        }
        int[] counts = IntStream.concat(
                        IntStream.rangeClosed(Math.max(0, coverage.files() - FINGERPRINTS), coverage.files()),
                        coverage.runs().stream().mapToInt(IndexRun::end).filter(end -> end < coverage.files()))
                .toArray();
        Sink sink = new Sink(Block.BYTES).u32(FORMAT).u64(begun).u32(counts.length);
        for (int count : counts) {
            sink.u32(count).u64(sealed.fingerprint(count));
        }
        sink.u32(coverage.runs().size());
        coverage.runs().forEach(run -> run.write(sink));
        byte[] content = sink.toBytes();
        disk.replace(
                path("manifest"),
                sink.u32(Hashes.crc32c(content, 0, content.length)).toBytes());
        isAhead = false;
    }

    /**
     * Limits the manifest to {@code coverage} before a sealed file is written. An older version may have written the
     * same rows without a time range, and then they belong into other runs.
     */
    void limitTo(Coverage coverage) throws IOException {
        if (isAhead && coverage.files() > 0) {
            save(coverage);
        } else if (isAhead) {
            disk.unlink(path("manifest"));
            isAhead = false;
        }
    }

    /** Deletes the manifest, so that the next start checks all sealed files. Needs no free space. */
    void revoke() throws IOException {
        isRevoked = true;
        disk.unlink(path("manifest"));
    }

    /** An id for a new run. The counter may repeat after a crash, so the id also depends on the content. */
    long newId(IndexRun run) {
        long id = sealed.fingerprint(run.end());
        for (long word : new long[] {
            begun++, run.first(), run.times().first(), run.filter().capacity()
        }) {
            id = Hashes.mix(id + word);
        }
        return id | 1;
    }

    String filterPath(IndexRun run, int file) {
        return path(Long.toHexString(run.id()) + "-" + file);
    }

    BlockFile entryFile(IndexRun run) {
        return new BlockFile(cache, path(Long.toHexString(run.id()) + "-entries"), (int) run.id());
    }

    HashCursor entries(IndexRun run) {
        return new HashCursor(entryFile(run), 0, run.keys(), HashCursor.ENTRY_BYTES);
    }

    /** The run with its filter mapped from its files. */
    IndexRun map(IndexRun run) throws IOException {
        List<ByteBuffer> mapped = new ArrayList<>();
        for (int file = 0; file < run.filter().files(); file++) {
            int bytes = run.filter().fileBytes(file);
            mapped.add(disk.mapped(filterPath(run, file), bytes));
            if (mapped.get(file).remaining() < bytes) {
                throw new IOException("the file " + filterPath(run, file) + " is too short");
            }
        }
        return run.stored(run.id(), run.keys(), new BlockedFilter(run.filter(), mapped, run.id()));
    }

    /** Fails if the disk is nearly full: the log needs the rest. */
    void requireRoom(long bytes) throws IOException {
        if (!disk.hasRoom(bytes)) {
            throw new IOException("no space for the index of " + table + " in " + directory);
        }
    }

    /** Starts a file. Drafts have their own directory, because those that a crash leaves cannot be listed. */
    DiskDraft draft(String path, long bytes) throws IOException {
        requireRoom(bytes);
        hasDrafted = true;
        return disk.draft(drafts() + path.substring(directory.length()), bytes);
    }

    void install(DiskDraft draft, String path) throws IOException {
        draft.finish();
        disk.move(drafts() + path.substring(directory.length()), path);
    }

    /** Lists the files of all runs, also those that earlier processes have left, for {@link #deleteStep}. */
    void listFiles() throws IOException {
        if (!hasDrafted) {
            disk.deleteTree(drafts());
        }
        unchecked.clear();
        for (String name : disk.list(directory)) {
            if (name.endsWith(SUFFIX)
                    && Stream.of("-index-", "-timed-", "-other-").anyMatch(kind -> name.startsWith(table + kind))) {
                unchecked.add(directory + "/" + name);
            }
        }
    }

    /** Takes a step of deleting the listed files that are not of {@code runs}; false if none is left. */
    boolean deleteStep(Stream<IndexRun> runs) throws IOException {
        if (unchecked.isEmpty()) {
            return false;
        }
        unchecked.remove(path("manifest"));
        runs.forEach(run -> {
            unchecked.remove(entryFile(run).path());
            IntStream.range(0, run.filter().files()).forEach(file -> unchecked.remove(filterPath(run, file)));
        });
        if (unchecked.isEmpty()) {
            return false;
        }
        cache.close();
        if (!disk.deleteStep(unchecked.first())) {
            unchecked.pollFirst();
        }
        return true;
    }

    private String drafts() {
        return directory + "/" + table + "-drafts";
    }

    private String path(String name) {
        return directory + "/" + table + "-index-" + name + SUFFIX;
    }
}
