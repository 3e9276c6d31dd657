package io.windlass.edge.store;

import io.windlass.base.wire.Hashes;
import io.windlass.kernel.ports.ReadableDisk;
import io.windlass.kernel.ports.StoredFileException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * The record that stands on the disk for a file in the object store, as text.
 *
 * <pre>
 *   windlass-stored 1
 *   archive/partitions/1/00000000000000000001.logz      the path
 *   s3://bucket/prefix                                  the place
 *   n1/archive/partitions/1/0...1.logz/5f1c...          the folder
 *   chunk 524288 0123...cdef
 *   ...
 *   4d5e6f70                                            CRC32C of everything before
 * </pre>
 */
record StoredFile(String path, String place, String folder, List<StoredChunk> chunks) {
    /** The ending that the record has after the name of its file. */
    static final String ENDING = ".stored";

    static final String PARTITIONS = StoredView.ARCHIVE + "partitions";

    private static final String FORMAT = "windlass-stored 1";
    private static final int HEAD_LINES = 4;

    /** The record that a file has at {@code record}; empty if there is none. */
    static Optional<StoredFile> read(ReadableDisk disk, String record) throws IOException {
        Optional<byte[]> content = disk.read(record);
        return content.isEmpty() ? Optional.empty() : Optional.of(decode(record, content.get()));
    }

    static StoredFile decode(String record, byte[] content) throws IOException {
        List<String> lines = new String(content, StandardCharsets.UTF_8).lines().toList();
        int last = lines.size() - 1;
        if (last < HEAD_LINES
                || !lines.get(0).equals(FORMAT)
                || !Arrays.equals(sealed(lines.subList(0, last)), content)) {
            throw new StoredFileException("the file " + record + " is damaged");
        }
        List<StoredChunk> chunks =
                lines.subList(HEAD_LINES, last).stream().map(StoredChunk::parse).toList();
        return new StoredFile(lines.get(1), lines.get(2), lines.get(3), chunks);
    }

    byte[] encode() {
        List<String> lines = new ArrayList<>(List.of(FORMAT, path, place, folder));
        chunks.forEach(chunk -> lines.add(chunk.line()));
        return sealed(lines);
    }

    private static byte[] sealed(List<String> lines) {
        String text = String.join("\n", lines) + "\n";
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        String sum = HexFormat.of().toHexDigits(Hashes.crc32c(bytes, 0, bytes.length));
        return (text + sum + "\n").getBytes(StandardCharsets.UTF_8);
    }

    /** The partition that has a file. */
    static int partitionOf(String path) {
        return Integer.parseInt(path.split("/", 4)[2]);
    }

    /** The path of the same file in another partition. */
    static String in(int partition, String path) {
        return PARTITIONS + "/" + partition + "/" + path.split("/", 4)[3];
    }
}
