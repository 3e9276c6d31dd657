package io.windlass.edge.binary;

import io.netty.buffer.ByteBuf;

/**
 * The result of one reported score, an item of a SCORES_REPLY frame: laid out like {@link
 * TransferResult}, with the score and the sub-score in place of the balances.
 *
 * @param index of the command in its frame, from 0
 * @param code 0 on success, otherwise an error code up to 65,535
 * @param flags {@link TransferResult#REPLAYED}
 * @param sequence of the event in its partition, 0 if nothing was logged
 * @param timeNanos of the event, nanoseconds since 1970; 0 if nothing was logged
 * @param score the user's score after the event
 * @param subScore the user's sub-score after the event
 * @param partition the partition of the event, not negative
 */
public record ScoreResult(
        int index, int code, int flags, long sequence, long timeNanos, long score, long subScore, int partition) {
    /** The result at an offset. */
    static ScoreResult read(ByteBuf bytes, int at) {
        TransferResult same = TransferResult.read(bytes, at);
        return new ScoreResult(
                same.index(),
                same.code(),
                same.flags(),
                same.sequence(),
                same.timeNanos(),
                same.fromBalance(),
                same.toBalance(),
                same.partition());
    }
}
