package io.windlass.edge.kafkawire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.ports.MemoryPool;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.CompressionType;
import org.apache.kafka.common.record.MemoryRecords;
import org.apache.kafka.common.record.SimpleRecord;
import org.junit.jupiter.api.Test;

class RecordUnpackerTest {
    private static final int HEAD = 61;
    private static final int SNAPPY = CompressionType.SNAPPY.id;

    private final RecordUnpacker unpacker = new RecordUnpacker();

    @Test
    void whatKafkasClientsCompressNeedsSmallBuffers() throws IOException {
        for (CompressionType type : CompressionType.values()) {
            ByteBuffer batch = MemoryRecords.withRecords(
                            Compression.of(type).build(), new SimpleRecord(new byte[500_000]))
                    .buffer();
            ByteBuffer packed = batch.slice(HEAD, batch.limit() - HEAD);

            assertTrue(unpacker.bufferBytes(type.id, packed) < 500_000, type.name);
            try (InputStream in = unpacker.open(type.id, packed)) {
                assertEquals(500_011, in.readAllBytes().length);
            }
        }
    }

    @Test
    void aSnappyBlockIsJudgedByWhatItAnnounces() throws IOException {
        String head = "82534e41505059000000000100000001";
        String twoGigabytes = "ffffffff07";

        assertTrue(unpacker.bufferBytes(SNAPPY, bytes(twoGigabytes)) > Integer.MAX_VALUE);
        assertTrue(unpacker.bufferBytes(SNAPPY, bytes(head + "00000005" + twoGigabytes)) > Integer.MAX_VALUE);
        assertThrows(IOException.class, () -> unpacker.bufferBytes(SNAPPY, bytes(head + "1fffffff00")));
    }

    @Test
    void compressionStopsOnceItsResultIsTooLargeForABatch() throws IOException {
        byte[] noise = new byte[1 << 20];
        new Random(1).nextBytes(noise);

        try (OutputStream records = unpacker.pack(SNAPPY, OutputStream.nullOutputStream())) {
            assertThrows(IOException.class, () -> {
                for (int i = 0; i < 20; i++) {
                    records.write(noise);
                }
            });
        }
    }

    private static ByteBuffer bytes(String hex) {
        return ByteBuffer.wrap(HexFormat.of().parseHex(hex));
    }

    @Test
    void aBatchIsUnpackedOnceAndTheCacheKeepsToItsPart() {
        MemoryPool memory = new MemoryPool("batches", 80_000);
        UnpackedBatches cache = new UnpackedBatches(memory);
        List<Integer> unpacked = new ArrayList<>();
        for (int size : List.of(4_000, 4_000, 4_001, 4_000, 4_002, 4_000, 4_001)) {
            InputStream in = cache.open(1, ByteBuffer.allocate(4).putInt(0, size), () -> {
                unpacked.add(size);
                return new ByteArrayInputStream(new byte[size]);
            });
            assertEquals(size, ((ByteArrayInputStream) in).available());
        }

        assertEquals(List.of(4_000, 4_001, 4_002, 4_001), unpacked);
        assertEquals(8_009, memory.used());
    }
}
