package io.windlass.edge.binary;

import io.netty.buffer.ByteBuf;
import io.windlass.base.layout.ResultLayout;

/**
 * The result of one command, an item of a TRANSFERS_REPLY frame.
 *
 * @param index of the command in its frame, from 0
 * @param code 0 on success, otherwise an error code up to 65,535
 * @param flags {@link #REPLAYED}, {@link #PENDING}, {@link #FROM_KNOWN}, {@link #TO_KNOWN}
 * @param sequence of the event in its partition, 0 if nothing was logged
 * @param timeNanos of the event, nanoseconds since 1970; 0 if nothing was logged
 * @param fromBalance the source account's posted balance after the event, in minor units
 * @param toBalance the destination account's posted balance after the event, in minor units
 * @param partition the partition of the event, not negative
 */
public record TransferResult(
        int index,
        int code,
        int flags,
        long sequence,
        long timeNanos,
        long fromBalance,
        long toBalance,
        int partition) {

    /** Flag: the command is a duplicate, and this is the original result. */
    public static final int REPLAYED = ResultLayout.REPLAYED;

    /** Flag: accepted, but another partition still has to complete it. */
    public static final int PENDING = ResultLayout.PENDING;

    /** Flag: {@code fromBalance} is known and the caller may read it. */
    public static final int FROM_KNOWN = ResultLayout.FROM_KNOWN;

    /** Flag: {@code toBalance} is known and the caller may read it. */
    public static final int TO_KNOWN = ResultLayout.TO_KNOWN;

    /** Whether the money has moved. */
    public boolean succeeded() {
        return code == 0 && !isPending();
    }

    /** Whether the outcome is still open. Only a frame sent without retries has such results. */
    public boolean isPending() {
        return code == 0 && (flags & PENDING) != 0;
    }

    /** The name of the code, for example {@code insufficient-funds}; empty after a success. */
    public String reason() {
        if (code == 0) {
            return isPending() ? "pending" : "";
        }
        return ResultCodes.name(code);
    }

    /** The result at an offset. */
    static TransferResult read(ByteBuf bytes, int at) {
        return new TransferResult(
                bytes.getIntLE(at),
                bytes.getUnsignedShortLE(at + ResultLayout.CODE_AT),
                bytes.getUnsignedShortLE(at + ResultLayout.FLAGS_AT),
                bytes.getLongLE(at + ResultLayout.SEQUENCE_AT),
                bytes.getLongLE(at + ResultLayout.TIME_AT),
                bytes.getLongLE(at + ResultLayout.FIRST_AT),
                bytes.getLongLE(at + ResultLayout.SECOND_AT),
                bytes.getIntLE(at + ResultLayout.PARTITION_AT));
    }

    /** Appends this result to {@code target}. */
    void write(ByteBuf target) {
        int at = target.writerIndex();
        target.writeZero(ResultLayout.BYTES);
        target.setIntLE(at, index);
        target.setShortLE(at + ResultLayout.CODE_AT, code);
        target.setShortLE(at + ResultLayout.FLAGS_AT, flags);
        target.setLongLE(at + ResultLayout.SEQUENCE_AT, sequence);
        target.setLongLE(at + ResultLayout.TIME_AT, timeNanos);
        target.setLongLE(at + ResultLayout.FIRST_AT, fromBalance);
        target.setLongLE(at + ResultLayout.SECOND_AT, toBalance);
        target.setIntLE(at + ResultLayout.PARTITION_AT, partition);
    }
}
