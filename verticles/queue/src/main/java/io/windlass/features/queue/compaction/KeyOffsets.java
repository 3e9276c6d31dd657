package io.windlass.features.queue.compaction;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Id128;
import io.windlass.features.queue.batch.Bytes;
import java.nio.ByteBuffer;

/** The newest offset of each key, in bounded memory. A key stands as 128 bits of its SHA-256. */
final class KeyOffsets {
    /** The two words of a hash, and the offset plus one, which is 0 in a free slot. */
    private static final int WORDS = 3;

    /** The memory of a slot, with its half in the table that is left behind by a growth. */
    static final int SLOT_BYTES = WORDS * Long.BYTES * 3 / 2;

    static final int SLOTS_MIN = 16;

    private final int slotsMax;
    private long[] table = new long[SLOTS_MIN * WORDS];
    private int count;

    /** Creates an empty map; {@code slotsMax} is a power of two. */
    KeyOffsets(int slotsMax) {
        this.slotsMax = slotsMax;
    }

    /** Notes the next message; false if its key is new and the map is full. */
    boolean put(ByteBuffer key, long offset) {
        Id128 hash = Hashes.sha256Of128(Bytes.array(key));
        int at = find(hash.high(), hash.low());
        if (table[at + 2] == 0) {
            int slots = table.length / WORDS;
            if (count >= slots - slots / 8) {
                if (slots >= slotsMax) {
                    return false;
                }
                grow();
                at = find(hash.high(), hash.low());
            }
            count++;
        }
        table[at] = hash.high();
        table[at + 1] = hash.low();
        table[at + 2] = offset + 1;
        return true;
    }

    /** Whether a message after {@code offset} has this key. */
    boolean hasLater(ByteBuffer key, long offset) {
        Id128 hash = Hashes.sha256Of128(Bytes.array(key));
        return table[find(hash.high(), hash.low()) + 2] > offset + 1;
    }

    private int find(long high, long low) {
        int mask = table.length / WORDS - 1;
        int at = ((int) low & mask) * WORDS;
        while (table[at + 2] != 0 && (table[at] != high || table[at + 1] != low)) {
            at = (at + WORDS) % table.length;
        }
        return at;
    }

    private void grow() {
        long[] old = table;
        table = new long[2 * old.length];
        for (int at = 0; at < old.length; at += WORDS) {
            if (old[at + 2] != 0) {
                System.arraycopy(old, at, table, find(old[at], old[at + 1]), WORDS);
            }
        }
    }
}
