package io.windlass.server.backup;

import io.windlass.base.wire.Hashes;
import io.windlass.edge.disk.FileSum;
import io.windlass.edge.disk.NewDirectory.Written;
import io.windlass.edge.store.StoredChunk;
import io.windlass.server.cli.ExitCode;
import io.windlass.server.cli.VerbFailure;
import io.windlass.server.partitions.Restore;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The list of a backup's files, as text.
 *
 * <pre>
 *   windlass-backup 1
 *   moment 2026-11-22T08:30:00.123456789Z
 *   positions 1:900,2:874
 *   file 4096 0a1b2c3d 0123...cdef partitions/1/commit-hint       bytes, CRC32C, SHA-256, path
 *   ...
 *   end 4d5e6f70                                                  CRC32C of everything before
 * </pre>
 *
 * <p>In a repository the first line has the version 3, a line {@code cluster ID [BEGAN]} follows the
 * positions, and each file is followed by the lines of its chunks.
 *
 * @param moment the point in time of the backup, in ISO 8601
 * @param positions of the newest events, by partition
 * @param files all files but the manifest
 * @param stored the additions for a repository
 * @param isExact see {@link BackupSource#isExact}
 */
record BackupManifest(String moment, String positions, List<Written> files, Optional<Stored> stored, boolean isExact) {
    /** The suffix of the positions of logs that need no cut. */
    private static final String EXACT = " exact";

    static final String NAME = Restore.MANIFEST;
    private static final String FORMAT = "windlass-backup ";
    private static final String VERSION = "1";
    private static final String STORED_VERSION = "3";
    private static final String END = "end ";

    /**
     * The additions for a repository.
     *
     * @param cluster the id of the cluster whose data it is
     * @param chunks of each file, by path
     * @param began the time at which the backup began, if its id has a later one
     */
    record Stored(String cluster, Map<String, List<StoredChunk>> chunks, Optional<Instant> began) {
        Stored(String cluster, Map<String, List<StoredChunk>> chunks) {
            this(cluster, chunks, Optional.empty());
        }

        private String line() {
            return "cluster " + cluster + began.map(time -> " " + time).orElse("") + "\n";
        }

        private static Stored parse(String line, Map<String, List<StoredChunk>> chunks) {
            String[] words = line.split(" ", -1);
            return new Stored(
                    words[1], chunks, words.length > 2 ? Optional.of(Instant.parse(words[2])) : Optional.empty());
        }
    }

    /** The manifest of a directory. */
    BackupManifest(String moment, String positions, List<Written> files) {
        this(moment, positions, files, Optional.empty(), false);
    }

    BackupManifest exactIf(boolean isSo) {
        return new BackupManifest(moment, positions, files, stored, isSo);
    }

    /** The manifest for a repository. */
    BackupManifest with(Stored more) {
        return new BackupManifest(moment, positions, files, Optional.of(more), isExact);
    }

    /** The manifest of {@code files}, whose partitions have these last events. */
    static BackupManifest of(long timeNanos, SortedMap<Integer, Long> sequences, List<Written> files) {
        String positions = sequences.entrySet().stream()
                .map(last -> last.getKey() + ":" + last.getValue())
                .collect(Collectors.joining(","));
        return new BackupManifest(Instant.ofEpochSecond(0, timeNanos).toString(), positions, files);
    }

    /** The sequence of the last event of each partition. */
    SortedMap<Integer, Long> sequences() {
        SortedMap<Integer, Long> all = new TreeMap<>();
        for (String position : positions.split(",", -1)) {
            String[] parts = position.split(":", 2);
            all.put(Integer.valueOf(parts[0]), Long.valueOf(parts[1]));
        }
        return all;
    }

    /** Whether a top-level file is copied; the manifest and the restore marker are not. */
    static boolean isOfData(String name) {
        return !name.equals(NAME) && !name.equals(Restore.UNDER_WAY);
    }

    long bytes() {
        return files.stream().mapToLong(file -> file.sum().bytes()).sum();
    }

    byte[] encode() {
        StringBuilder text = new StringBuilder(FORMAT + (stored.isEmpty() ? VERSION : STORED_VERSION) + "\n");
        text.append("moment ").append(moment).append('\n');
        text.append("positions ").append(positions).append(isExact ? EXACT : "").append('\n');
        stored.ifPresent(more -> text.append(more.line()));
        for (Written file : files) {
            FileSum.Value sum = file.sum();
            text.append("file ")
                    .append(sum.bytes())
                    .append(' ')
                    .append(sum.crc32c())
                    .append(' ');
            text.append(sum.sha256()).append(' ').append(file.path()).append('\n');
            stored.ifPresent(more -> more.chunks()
                    .get(file.path())
                    .forEach(chunk -> text.append(chunk.line()).append('\n')));
        }
        String end = END + crc(text.toString()) + "\n";
        return text.append(end).toString().getBytes(StandardCharsets.US_ASCII);
    }

    static BackupManifest decode(byte[] content) throws VerbFailure {
        String text = new String(content, StandardCharsets.US_ASCII);
        String version = text.lines().findFirst().orElse("");
        if (!version.startsWith(FORMAT)) {
            throw damaged("it does not begin with " + FORMAT + VERSION);
        }
        boolean isStored = version.equals(FORMAT + STORED_VERSION);
        if (!isStored && !version.equals(FORMAT + VERSION)) {
            throw damaged("its format is unknown to this version: " + version);
        }
        int end = text.lastIndexOf(END);
        if (end < 0 || !text.substring(end).strip().equals(END + crc(text.substring(0, end)))) {
            throw damaged("it was truncated or modified");
        }
        List<String> lines = text.substring(0, end).lines().toList();
        List<Written> files = new ArrayList<>();
        Map<String, List<StoredChunk>> chunks = new HashMap<>();
        for (String line : lines.subList(isStored ? 4 : 3, lines.size())) {
            if (line.startsWith(StoredChunk.LINE)) {
                chunks.get(files.get(files.size() - 1).path()).add(StoredChunk.parse(line));
                continue;
            }
            String[] part = line.split(" ", 5);
            FileSum.Value sum = new FileSum.Value(Long.parseLong(part[1]), part[2], part[3]);
            files.add(new Written(part[4], sum));
            chunks.put(part[4], new ArrayList<>());
        }
        return new BackupManifest(
                value(lines.get(1)),
                value(lines.get(2)).replace(EXACT, ""),
                List.copyOf(files),
                isStored ? Optional.of(Stored.parse(lines.get(3), chunks)) : Optional.empty(),
                lines.get(2).endsWith(EXACT));
    }

    private static String value(String line) {
        return line.substring(line.indexOf(' ') + 1);
    }

    private static VerbFailure damaged(String how) {
        return new VerbFailure(ExitCode.UNSOUND, NAME + " is not what was written, " + how);
    }

    private static String crc(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
        return HexFormat.of().toHexDigits(Hashes.crc32c(bytes, 0, bytes.length));
    }
}
