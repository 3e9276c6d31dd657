package io.windlass.kernel.log;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * The writes of one round in a {@link RaftJournal}. A batch begins at a block boundary; numbers are little-endian.
 *
 * <pre>
 *   CRC32C of the rest u32 | length u32 | epoch u64 | writes
 *   write: length of the path u16 | path | offset u64 | length u32 | bytes
 * </pre>
 *
 * <p>The epoch is random and new after each checkpoint, so neither older batches nor a client's bytes pass for one.
 *
 * @param at its offset in the journal
 */
public record JournalBatch(int at, ByteBuffer body) {
    /** The sector size, of which the size of a block is a multiple. */
    static final int ALIGNMENT = 512;

    static final int HEADER_BYTES = 16;
    private static final int WRITE_HEADER_BYTES = 14;
    private static final int LENGTH_AT = 4;
    private static final int EPOCH_AT = 8;

    /** Bytes that belong at an offset of a segment. */
    record Write(String path, long offset, ByteBuffer bytes) {
        int encodedBytes() {
            return WRITE_HEADER_BYTES + path.length() + bytes.remaining();
        }

        void encode(ByteBuffer batch) {
            batch.putShort((short) path.length()).put(path.getBytes(StandardCharsets.US_ASCII));
            batch.putLong(offset).putInt(bytes.remaining()).put(bytes.duplicate());
        }
    }

    /** Pads the writes in {@code batch} to whole blocks with zeros, adds the header, and flips the buffer. */
    static ByteBuffer seal(ByteBuffer batch, long epoch, byte[] zeroBlock) {
        batch.put(zeroBlock, 0, Math.floorMod(-batch.position(), zeroBlock.length))
                .flip();
        batch.putInt(LENGTH_AT, batch.limit()).putLong(EPOCH_AT, epoch);
        return batch.putInt(0, checksum(batch, 0, batch.limit()));
    }

    /** The intact batches of the current epoch, which the first one names; none if that is unreadable. */
    public static List<JournalBatch> readAll(ByteBuffer content) {
        ByteBuffer journal = content.duplicate().order(ByteOrder.LITTLE_ENDIAN);
        List<JournalBatch> batches = new ArrayList<>();
        if (isIntact(journal, 0)) {
            long epoch = journal.getLong(EPOCH_AT);
            for (int at = 0; at + HEADER_BYTES <= journal.limit(); at += ALIGNMENT) {
                if (journal.getLong(at + EPOCH_AT) == epoch && isIntact(journal, at)) {
                    int length = journal.getInt(at + LENGTH_AT);
                    batches.add(new JournalBatch(at, journal.slice(at + HEADER_BYTES, length - HEADER_BYTES)));
                }
            }
        }
        return batches;
    }

    /** Whether an unreadable batch of the same epoch follows this one in {@code content}. */
    boolean isFollowedByTorn(ByteBuffer content) {
        return end() + HEADER_BYTES <= content.limit()
                && content.getLong(end() + EPOCH_AT) == content.getLong(EPOCH_AT);
    }

    /** The offset of the next batch. */
    public int end() {
        return at + HEADER_BYTES + body.remaining();
    }

    List<Write> writes() {
        ByteBuffer rest = body.duplicate().order(ByteOrder.LITTLE_ENDIAN);
        List<Write> writes = new ArrayList<>();
        while (rest.remaining() > WRITE_HEADER_BYTES && rest.getShort(rest.position()) != 0) {
            byte[] path = new byte[rest.getShort()];
            long offset = rest.get(path).getLong();
            int length = rest.getInt();
            writes.add(new Write(
                    new String(path, StandardCharsets.US_ASCII), offset, rest.slice(rest.position(), length)));
            rest.position(rest.position() + length);
        }
        return writes;
    }

    private static boolean isIntact(ByteBuffer journal, int at) {
        int left = journal.limit() - at;
        int length = left < HEADER_BYTES ? 0 : journal.getInt(at + LENGTH_AT);
        return length >= HEADER_BYTES && length <= left && journal.getInt(at) == checksum(journal, at, length);
    }

    private static int checksum(ByteBuffer bytes, int at, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes.slice(at + LENGTH_AT, length - LENGTH_AT));
        return (int) crc.getValue();
    }
}
