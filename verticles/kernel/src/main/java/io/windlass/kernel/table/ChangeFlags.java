package io.windlass.kernel.table;

import java.util.BitSet;

/**
 * The bits by which one table tells its {@link Tables} that it has changed, so that a frame visits no others.
 *
 * @param index the table's bit in both sets
 */
record ChangeFlags(BitSet decidedTables, BitSet committedTables, int index) {
    /** The open frame has a row of this table. */
    void decided() {
        decidedTables.set(index);
    }

    /** Its committed rows have changed. */
    void committed() {
        committedTables.set(index);
    }
}
