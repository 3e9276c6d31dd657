package io.windlass.edge.binary;

import io.netty.buffer.ByteBuf;
import io.windlass.base.layout.TransferLayout;
import java.util.UUID;

/**
 * One command of a TRANSFERS frame; see {@link TransferLayout}.
 *
 * @param op what to do
 * @param id of the transaction, by value
 * @param debit the handle of the source account; for a capture, a void or a reversal the high half
 *     of the id that it refers to
 * @param credit the handle of the destination account; for those operations, the low half of the id
 * @param amount in the currency's smallest unit
 * @param currency number in the node's table, 0 to 65,535
 * @param flags the flags of {@link TransferLayout}
 * @param code the user's own category, 0 to 65,535
 * @param ttlSeconds the lifetime of a hold, 0 to 2^32-1; 0 if it never expires
 * @param expectedVersion the version that the source account must have, 0 to 2^32-1; 0 for any
 * @param metadataHash of metadata that is kept elsewhere, 0 if there is none
 */
record TransferCommand(
        TransferOp op,
        UUID id,
        long debit,
        long credit,
        long amount,
        int currency,
        int flags,
        int code,
        long ttlSeconds,
        long expectedVersion,
        long metadataHash) {

    private static final int FLAGS = TransferLayout.LINKED | TransferLayout.FINAL | TransferLayout.TCC;

    /** Whether the command at {@code at} has a known operation and no reserved bits set. */
    static boolean isSound(ByteBuf bytes, int at) {
        return TransferOp.of(bytes.getUnsignedByte(at + TransferLayout.OP_AT)).isPresent()
                && (bytes.getUnsignedByte(at + TransferLayout.FLAGS_AT) & ~FLAGS) == 0
                && bytes.getShortLE(at + TransferLayout.RESERVED_AT) == 0;
    }

    /** Reads the command at {@code at}, which must have passed {@link #isSound}. */
    static TransferCommand read(ByteBuf bytes, int at) {
        return new TransferCommand(
                TransferOp.of(bytes.getUnsignedByte(at + TransferLayout.OP_AT)).orElseThrow(),
                new UUID(bytes.getLongLE(at), bytes.getLongLE(at + Long.BYTES)),
                bytes.getLongLE(at + TransferLayout.DEBIT_AT),
                bytes.getLongLE(at + TransferLayout.CREDIT_AT),
                bytes.getLongLE(at + TransferLayout.AMOUNT_AT),
                bytes.getUnsignedShortLE(at + TransferLayout.CURRENCY_AT),
                bytes.getUnsignedByte(at + TransferLayout.FLAGS_AT),
                bytes.getUnsignedShortLE(at + TransferLayout.CODE_AT),
                bytes.getUnsignedIntLE(at + TransferLayout.TTL_SECONDS_AT),
                bytes.getUnsignedIntLE(at + TransferLayout.EXPECTED_VERSION_AT),
                bytes.getLongLE(at + TransferLayout.METADATA_HASH_AT));
    }

    /** Appends this command to {@code target}. */
    void write(ByteBuf target) {
        int at = target.writerIndex();
        target.writeZero(TransferLayout.BYTES);
        target.setLongLE(at, id.getMostSignificantBits());
        target.setLongLE(at + Long.BYTES, id.getLeastSignificantBits());
        target.setLongLE(at + TransferLayout.DEBIT_AT, debit);
        target.setLongLE(at + TransferLayout.CREDIT_AT, credit);
        target.setLongLE(at + TransferLayout.AMOUNT_AT, amount);
        target.setShortLE(at + TransferLayout.CURRENCY_AT, currency);
        target.setByte(at + TransferLayout.OP_AT, op.number());
        target.setByte(at + TransferLayout.FLAGS_AT, flags);
        target.setShortLE(at + TransferLayout.CODE_AT, code);
        target.setIntLE(at + TransferLayout.TTL_SECONDS_AT, (int) ttlSeconds);
        target.setIntLE(at + TransferLayout.EXPECTED_VERSION_AT, (int) expectedVersion);
        target.setLongLE(at + TransferLayout.METADATA_HASH_AT, metadataHash);
    }
}
