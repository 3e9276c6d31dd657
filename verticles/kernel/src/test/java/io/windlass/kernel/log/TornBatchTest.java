package io.windlass.kernel.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.kernel.feature.contract.Seeds;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;
import java.util.Random;
import java.util.function.LongFunction;

/** Loses a sector of a journal's last batch. The simulation of a node rarely tears one that is long enough. */
public class TornBatchTest implements LongFunction<Optional<String>> {
    private static final int SECTOR = JournalBatch.ALIGNMENT;

    @Seeds(20)
    void aTornBatchIsNotRead(long seed) {
        assertEquals(Optional.empty(), apply(seed));
    }

    @Override
    public Optional<String> apply(long seed) {
        Random random = new Random(seed);
        ByteBuffer journal = ByteBuffer.allocate(32 * SECTOR).put(batch(random));
        int last = journal.position();
        int sectors = (journal.put(batch(random)).position() - last) / SECTOR;
        // The final sector may be almost all padding.
        journal.put(last + random.nextInt(sectors - 1) * SECTOR, new byte[SECTOR]);
        int read = JournalBatch.readAll(journal.clear()).size();
        return read == 1 ? Optional.empty() : Optional.of(read + " batches are read, and one is whole");
    }

    private static ByteBuffer batch(Random random) {
        byte[] frames = new byte[SECTOR + random.nextInt(8 * SECTOR)];
        random.nextBytes(frames);
        ByteBuffer batch =
                ByteBuffer.allocate(16 * SECTOR).order(ByteOrder.LITTLE_ENDIAN).position(JournalBatch.HEADER_BYTES);
        new JournalBatch.Write("log", 0, ByteBuffer.wrap(frames)).encode(batch);
        return JournalBatch.seal(batch, 1, new byte[SECTOR]);
    }
}
