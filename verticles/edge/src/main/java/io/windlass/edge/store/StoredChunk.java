package io.windlass.edge.store;

import io.windlass.edge.disk.FileSum;
import io.windlass.kernel.ports.ObjectStore;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * A piece of a file, which an object holds as gzip (RFC 1952) under the hash of its content.
 *
 * @param sha256 of the plain bytes, as 64 hexadecimal digits
 * @param bytes the plain size
 */
public record StoredChunk(String sha256, int bytes) {
    /** The word that begins a chunk's line in a list of them. */
    public static final String LINE = "chunk ";

    private static final int BUFFER_BYTES = 1 << 16;

    /** The chunk with the first {@code bytes} bytes of {@code content}. */
    public static StoredChunk of(byte[] content, int bytes) {
        FileSum sum = new FileSum();
        sum.add(ByteBuffer.wrap(content, 0, bytes));
        return new StoredChunk(sum.value().sha256(), bytes);
    }

    /** Reads a {@link #line}. */
    public static StoredChunk parse(String line) {
        String[] words = line.split(" ", 3);
        return new StoredChunk(words[2], Integer.parseInt(words[1]));
    }

    /** The chunk as {@code chunk BYTES SHA-256}. */
    public String line() {
        return LINE + bytes + " " + sha256;
    }

    /** The key of its object. */
    public String key(String folder) {
        return folder + "/" + sha256;
    }

    /** Writes its object, and returns the size of that. */
    public int put(ObjectStore store, String folder, byte[] content) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream(BUFFER_BYTES);
        try (OutputStream out = new FastGzip(packed)) {
            out.write(content, 0, bytes);
        }
        store.put(key(folder), packed.toByteArray());
        return packed.size();
    }

    /**
     * Reads and verifies its object.
     *
     * @throws DamagedObjectException if that is missing or has other bytes
     */
    public byte[] get(ObjectStore store, String folder) throws IOException {
        String name = "the object " + store.place() + "/" + key(folder);
        byte[] packed = store.get(key(folder)).orElseThrow(() -> new DamagedObjectException(name + " is missing"));
        byte[] content = new byte[bytes];
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(packed), BUFFER_BYTES)) {
            if (in.readNBytes(content, 0, bytes) == bytes && of(content, bytes).equals(this)) {
                return content;
            }
        } catch (IOException notGzip) {
            throw new DamagedObjectException(name + " is damaged (" + notGzip + ")");
        }
        throw new DamagedObjectException(name + " is damaged (checksum mismatch)");
    }

    private static final class FastGzip extends GZIPOutputStream {
        FastGzip(OutputStream out) throws IOException {
            super(out, BUFFER_BYTES);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }
}
