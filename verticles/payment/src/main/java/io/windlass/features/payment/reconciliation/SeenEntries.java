package io.windlass.features.payment.reconciliation;

import io.windlass.base.wire.Hashes;
import io.windlass.features.payment.settlement.SettlementItem;
import java.util.Arrays;

/** A set of entries that keeps only 64 bits of SHA-256 for each, in open addressing. */
final class SeenEntries {
    private long[] slots = new long[1 << 10];
    private int size;

    /** Adds an entry; false if the set has it. */
    boolean add(SettlementItem.Id id) {
        long hash = hash(id);
        int slot = slot(slots, hash);
        if (slots[slot] == hash) {
            return false;
        }
        slots[slot] = hash;
        size++;
        if (size > slots.length / 4 * 3) {
            long[] larger = new long[2 * slots.length];
            Arrays.stream(slots).filter(one -> one != 0).forEach(one -> larger[slot(larger, one)] = one);
            slots = larger;
        }
        return true;
    }

    boolean contains(SettlementItem.Id id) {
        long hash = hash(id);
        return slots[slot(slots, hash)] == hash;
    }

    long memoryBytes() {
        return (long) slots.length * Long.BYTES;
    }

    /** Never 0, which marks a free slot. */
    private static long hash(SettlementItem.Id id) {
        return Hashes.ofTenantText(id.tenant(), id.name()).high() | Long.MIN_VALUE;
    }

    private static int slot(long[] slots, long hash) {
        int slot = (int) hash & (slots.length - 1);
        while (slots[slot] != 0 && slots[slot] != hash) {
            slot = (slot + 1) & (slots.length - 1);
        }
        return slot;
    }
}
