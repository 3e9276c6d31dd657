package io.windlass.metrics.tsdb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.ports.memory.PartMemory;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WriteRequestTest {
    /** The value 0 at the time 1. */
    private static final byte[] SAMPLE = {0x12, 2, 0x10, 1};

    @TempDir
    Path directory;

    @Test
    void aMalformedSeriesIsRefusedAndCountedAndItsNeighboursAreStored() throws IOException {
        ByteArrayOutputStream message = new ByteArrayOutputStream();
        message.writeBytes(field(0x0A, label("a"), SAMPLE));
        message.writeBytes(field(0x0A, label("b"), label("c"), SAMPLE));
        message.writeBytes(field(0x0A, SAMPLE));
        message.writeBytes(field(0x0A, label("d"), SAMPLE));
        SampleRoom room = new SampleRoom(PartMemory.alone("series", 64 << 20), () -> true);

        try (SampleStore store = new SampleStore(directory, 10, () -> 1, room, 0)) {
            WireException refusal = assertThrows(
                    WireException.class,
                    () -> WriteRequest.store(message.toByteArray(), store.batch(), none -> {}, store::add));

            assertTrue(refusal.getMessage().contains("twice"), refusal.getMessage());
            assertEquals(2, store.samplesInMemory());
            assertEquals(2, room.refusedSamples());
        }
    }

    private static byte[] label(String metric) {
        return field(
                0x0A,
                field(0x0A, "__name__".getBytes(StandardCharsets.UTF_8)),
                field(0x12, metric.getBytes(StandardCharsets.UTF_8)));
    }

    private static byte[] field(int tag, byte[]... parts) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        out.write(0);
        for (byte[] part : parts) {
            out.writeBytes(part);
        }
        byte[] field = out.toByteArray();
        field[1] = (byte) (field.length - 2);
        return field;
    }
}
