package io.windlass.features.queue.batch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.kernel.spi.queue.KeyedValue;
import io.windlass.kernel.spi.queue.Unpacker;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class BatchTest {
    @Test
    void keysFindThePartitionsThatKafkasClientsChoose() {
        assertEquals(-973_932_308, Murmur2.hash(bytes("21")));
        assertEquals(-790_332_482, Murmur2.hash(bytes("foobar")));
        assertEquals(-985_981_536, Murmur2.hash(bytes("a-little-bit-long-string")));
        assertEquals(-1_486_304_829, Murmur2.hash(bytes("a-little-bit-longer-string")));
        assertEquals(479_470_107, Murmur2.hash(bytes("abc")));
    }

    @Seeds(50)
    void aBatchIsReadAsItWasWritten(long seed) {
        List<KeyedValue> messages = messages(new Random(seed));
        Batch batch = BatchWriter.write(messages);
        assertTrue(batch.isSound());
        assertEquals("", check(batch));
        assertEquals(messages, read(batch));
    }

    @Seeds(200)
    void whateverAProducerSendsIsReadToSomeEnd(long seed) {
        Random random = new Random(seed);
        byte[] bytes = BatchWriter.write(messages(random)).bytes().array().clone();
        for (int i = random.nextInt(8); i >= 0; i--) {
            bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));
        }
        Batch broken = Batch.of(bytes);
        assertFalse(broken.isSound() && bytes[Batch.MAGIC] != Batch.VERSION);
        assertTrue(read(broken).size() <= Math.max(0, broken.count()));
    }

    @Test
    void aBatchThatWouldStopConsumersIsRefusedDespiteItsChecksum() {
        assertTrue(changed(Batch.MAX_TIME, 1).isSound());
        assertFalse(changed(Batch.ATTRIBUTES + 1, 0x20).isSound(), "a control batch");
        assertFalse(changed(Batch.ATTRIBUTES + 1, 7).isSound(), "an unknown codec");
        assertEquals("invalid-record", check(changed(Batch.HEAD, 2)), "a record of the wrong length");
    }

    @Test
    void aCompressedBatchMustHoldTheRecordsThatItAnnounces() {
        Batch three = Batches.of(3, 50_000, 2);

        assertEquals("", check(Batches.gzipped(three, 3)));
        assertEquals("invalid-record", check(Batches.gzipped(three, 1)));
        assertEquals("invalid-record", check(Batches.gzipped(three, 1_000)));
        assertEquals("unsound-batch", check(Batches.changed(three, Batch.ATTRIBUTES + 1, 1)));
        assertEquals("invalid-record", check(Batches.gzipped(Batches.of(1, 0, 10_001), 1)));
    }

    @Test
    void aCompressedBatchIsCheckedAsAStreamUpToItsLimit() {
        assertEquals("", check(Batches.gzipped(Batches.of(1, 8_000_000, 0), 1)));
        assertEquals("", check(Batches.gzippedMegabytes(134)));
        assertEquals("command-too-large", check(Batches.gzippedMegabytes(135)));
    }

    /** The code of the refusal; empty if there is none. */
    private static String check(Batch batch) {
        Unpacker unpacker = Batches.unpacker(4_000_000);
        try {
            RecordBatchReader.check(batch, unpacker);
            return "";
        } catch (BatchException refused) {
            return refused.refusal().code();
        } finally {
            assertEquals(0, unpacker.memory().used());
        }
    }

    private static Batch changed(int index, int value) {
        return Batches.changed(BatchWriter.write(messages(new Random(1))), index, value);
    }

    private static List<KeyedValue> read(Batch batch) {
        return Batches.messages(batch);
    }

    private static List<KeyedValue> messages(Random random) {
        List<KeyedValue> messages = new ArrayList<>();
        for (int i = random.nextInt(5); i >= 0; i--) {
            List<KeyedValue.Header> headers = new ArrayList<>();
            for (int header = random.nextInt(3); header > 0; header--) {
                headers.add(new KeyedValue.Header("näme" + header, some(random)));
            }
            long time = 1_800_000_000_000L + random.nextInt(100_000) - 50_000;
            messages.add(new KeyedValue(time, some(random), some(random), headers));
        }
        return messages;
    }

    private static Optional<ByteBuffer> some(Random random) {
        byte[] bytes = new byte[random.nextInt(300)];
        random.nextBytes(bytes);
        return random.nextInt(4) == 0 ? Optional.empty() : Optional.of(ByteBuffer.wrap(bytes));
    }

    private static ByteBuffer bytes(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
    }
}
