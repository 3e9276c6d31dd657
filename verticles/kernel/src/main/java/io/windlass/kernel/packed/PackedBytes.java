package io.windlass.kernel.packed;

import io.windlass.base.wire.Id128;
import io.windlass.base.wire.LittleEndian;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.rule.CommandId;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Fixed-size packed commands in one array, each starting with its id, and their results.
 *
 * @param <S> the state of the feature
 */
public abstract class PackedBytes<S> implements Packed<S> {
    private final int kind;
    private final Packed.Caller caller;
    private final byte[] bytes;
    private final int size;
    private final int count;
    private final PackedResults results;

    /**
     * Wraps commands that have no results yet.
     *
     * @param kind see {@link io.windlass.kernel.protocol.PackedKind#number}
     * @param bytes the commands, a multiple of {@code size} bytes; this object takes ownership
     * @param size the size of one command, in bytes
     */
    protected PackedBytes(int kind, Packed.Caller caller, byte[] bytes, int size) {
        this.kind = kind;
        this.caller = caller;
        this.bytes = bytes;
        this.size = size;
        this.count = bytes.length / size;
        this.results = new PackedResults(count);
    }

    /** The sender of the commands. */
    protected final Packed.Caller caller() {
        return caller;
    }

    /** The results of these commands. */
    protected final PackedResults noted() {
        return results;
    }

    /** The bytes of all commands. */
    protected final byte[] bytes() {
        return bytes;
    }

    /** The 64 bits at an offset of a command. */
    protected final long word(int index, int at) {
        return LittleEndian.u64(bytes, index * size + at);
    }

    /** The id of a command. */
    protected final CommandId id(int index) {
        return CommandId.of(new Id128(word(index, 0), word(index, Long.BYTES)));
    }

    @Override
    public final OptionalInt chargedTenant() {
        return OptionalInt.of(caller.tenant());
    }

    @Override
    public final int count() {
        return count;
    }

    @Override
    public final byte[] results() {
        return results.bytes();
    }

    @Override
    public final Frame frame(int[] indexes) {
        if (indexes.length == count()) {
            return new Frame(kind, caller, bytes);
        }
        byte[] some = new byte[indexes.length * size];
        for (int i = 0; i < indexes.length; i++) {
            System.arraycopy(bytes, indexes[i] * size, some, i * size, size);
        }
        return new Frame(kind, caller, some);
    }

    @Override
    public final void take(int[] indexes, byte[] elsewhere) {
        results.take(indexes, elsewhere);
    }

    @Override
    public final Optional<Unavailable.Reason> unavailable(int index) {
        return results.unavailable(index);
    }
}
