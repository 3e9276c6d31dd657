package io.windlass.edge.kafkawire;

import io.windlass.base.wire.Hashes;
import io.windlass.kernel.ports.MemoryPool;
import io.windlass.kernel.spi.queue.Unpacker;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The records of the batches that were decompressed last. A batch is found by all its compressed bytes, so no reader
 * can get those of another. Any thread.
 */
public final class UnpackedBatches {
    /** The cache takes one part in so many of the memory for batches. */
    private static final int PARTS = 8;

    private static final int ENTRIES_MAX = 1_024;

    private final MemoryPool memory;
    private final Map<Packed, byte[]> entries = new LinkedHashMap<>(16, 0.75f, /* accessOrder= */ true);
    private long bytes;

    private record Packed(int codec, int checksum, ByteBuffer bytes) {
        @Override
        public int hashCode() {
            return checksum;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Packed same && codec == same.codec && bytes.equals(same.bytes);
        }
    }

    UnpackedBatches(MemoryPool memory) {
        this.memory = memory;
    }

    /** The records of {@code packed}. A batch that is damaged or too large is read from {@code stream} each time. */
    InputStream open(int codec, ByteBuffer packed, Supplier<InputStream> stream) {
        int checksum = Hashes.crc32c(packed.array(), packed.arrayOffset() + packed.position(), packed.remaining());
        Packed key = new Packed(codec, checksum, packed);
        byte[] records = find(key).orElseGet(() -> keep(key, unpack(stream)));
        return records.length == 0 ? stream.get() : new ByteArrayInputStream(records);
    }

    private byte[] unpack(Supplier<InputStream> stream) {
        try (InputStream in = stream.get()) {
            byte[] records = in.readNBytes((int) Math.min(Unpacker.BYTES_MAX, memory.limit() / PARTS / 2));
            return in.read() < 0 ? records : new byte[0];
        } catch (IOException | RuntimeException | StackOverflowError damaged) {
            return new byte[0];
        }
    }

    private synchronized Optional<byte[]> find(Packed key) {
        return Optional.ofNullable(entries.get(key));
    }

    private synchronized byte[] keep(Packed key, byte[] records) {
        // The compressed bytes may be a slice of a whole frame.
        ByteBuffer copy = ByteBuffer.allocate(key.bytes.remaining())
                .put(key.bytes.duplicate())
                .flip();
        if (entries.put(new Packed(key.codec, key.checksum, copy), records) == null) {
            bytes += copy.remaining() + records.length;
            memory.acquire(copy.remaining() + records.length);
        }
        var oldest = entries.entrySet().iterator();
        while (bytes > memory.limit() / PARTS || entries.size() > ENTRIES_MAX) {
            Map.Entry<Packed, byte[]> entry = oldest.next();
            int freed = entry.getKey().bytes.remaining() + entry.getValue().length;
            bytes -= freed;
            memory.release(freed);
            oldest.remove();
        }
        return records;
    }
}
