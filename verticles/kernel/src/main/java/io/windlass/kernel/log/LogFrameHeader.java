package io.windlass.kernel.log;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;

/**
 * The header of a frame: one entry of the replicated log. Little-endian.
 *
 * <pre>
 *    0        4        8  9  10     12       16       20       24
 *   +--------+--------+--+--+------+--------+--------+--------+
 *   | length | crc32c |f |k | 0    | decided| term   | count  |
 *   |        |        |  |  |      | term   |        |        |
 *   +--------+--------+--+--+------+--------+--------+--------+
 *   24               32               40               48               56
 *   +----------------+----------------+----------------+----------------+
 *   | index          | first sequence | time           | commit index   | payload, zeros to
 *   |                |                | (nanoseconds)  | known          | a multiple of 8
 *   +----------------+----------------+----------------+----------------+
 *
 *   length   of the whole frame in bytes, a multiple of 8
 *   crc32c   of everything behind it, to the frame's end
 *   f        format, 1
 *   k        kind: 1 events, 2 new term (no payload), 3 members, 4 gap (no payload)
 * </pre>
 *
 * @param length the whole frame in bytes
 * @param kind what the payload is
 * @param decidedTerm the term it was decided in; the frame is void if this differs from {@code
 *     term}
 * @param term the term of its entry
 * @param count how many events it has
 * @param index its index in the replicated log, from 1
 * @param firstSequence the sequence of its first event
 * @param timeNanos its time, nanoseconds since 1970
 * @param commitIndex the newest commit index known when it was encoded
 */
public record LogFrameHeader(
        int length,
        Kind kind,
        int decidedTerm,
        int term,
        int count,
        long index,
        long firstSequence,
        long timeNanos,
        long commitIndex) {
    /** Bytes before the payload. */
    public static final int BYTES = 56;

    /** The length of every frame is a multiple of this power of two. */
    static final int ALIGNMENT = 8;

    private static final int FORMAT = 1;
    private static final int CHECKED_FROM = 8;
    private static final byte[][] PADDINGS =
            IntStream.range(0, 8).mapToObj(byte[]::new).toArray(byte[][]::new);

    /** The content of a frame. */
    public enum Kind {
        /** Events of features. */
        EVENTS(1),
        /** Nothing: the first entry of a leader's term. */
        NEW_TERM(2),
        /** A change of the group's members. */
        MEMBERS(3),
        /** Nothing: the sequences before its first one are skipped, see {@link RestoreGap}. Since format 4. */
        GAP(4);

        private static final Kind[] ALL = values();

        private final byte code;

        Kind(int code) {
            this.code = (byte) code;
        }

        private static Optional<Kind> of(byte code) {
            for (Kind kind : ALL) {
                if (kind.code == code) {
                    return Optional.of(kind);
                }
            }
            return Optional.empty();
        }
    }

    /** The length of a frame with a payload of {@code payloadBytes}. */
    public static int lengthFor(int payloadBytes) {
        return (BYTES + payloadBytes + ALIGNMENT - 1) & -ALIGNMENT;
    }

    public boolean holds(long sequence) {
        return firstSequence <= sequence && sequence < firstSequence + count;
    }

    /** A hash that is the same on all replicas, and differs in another history; 0 for a frame without a time. */
    public int stamp() {
        return timeNanos == 0 ? 0 : (Long.hashCode(timeNanos) * 31 + Long.hashCode(firstSequence)) * 31 + length;
    }

    /** Returns a copy with another commit index. */
    public LogFrameHeader knowing(long otherCommitIndex) {
        return new LogFrameHeader(
                length, kind, decidedTerm, term, count, index, firstSequence, timeNanos, otherCommitIndex);
    }

    /** Writes a whole frame at the target's position, checksum included. */
    public void write(ByteBuffer target, byte[] payload) {
        target.order(ByteOrder.LITTLE_ENDIAN).put(head(payload)).put(payload);
        target.put(padding(payload));
    }

    /** Encodes the header, with the checksum of the whole frame. */
    public byte[] head(byte[] payload) {
        ByteBuffer head = ByteBuffer.allocate(BYTES).order(ByteOrder.LITTLE_ENDIAN);
        head.putInt(length).putInt(0);
        head.put((byte) FORMAT).put(kind.code).putShort((short) 0);
        head.putInt(decidedTerm).putInt(term).putInt(count);
        head.putLong(index).putLong(firstSequence).putLong(timeNanos).putLong(commitIndex);
        CRC32C crc = new CRC32C();
        crc.update(head.array(), CHECKED_FROM, BYTES - CHECKED_FROM);
        crc.update(payload);
        crc.update(padding(payload));
        return head.putInt(Integer.BYTES, (int) crc.getValue()).array();
    }

    /** The zeros after the payload. */
    public byte[] padding(byte[] payload) {
        return PADDINGS[length - BYTES - payload.length];
    }

    /**
     * Reads the header of the frame that begins at an offset and checks the whole frame.
     *
     * @return empty if no whole, undamaged frame of this format begins there
     */
    public static Optional<LogFrameHeader> read(ByteBuffer source, int at) {
        return peek(source, at).filter(header -> isSound(source.slice(at, header.length), LogFrameHeader::checksum));
    }

    /** Like {@link #read}, but touches only the header, and so leaves the checksum unchecked. */
    public static Optional<LogFrameHeader> peek(ByteBuffer source, int at) {
        if (source.limit() - at < BYTES) {
            return Optional.empty();
        }
        int length = source.getInt(at);
        Optional<Kind> kind = Kind.of(source.get(at + 9));
        if (!isPlausible(length, source.limit() - at) || source.get(at + 8) != FORMAT || kind.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new LogFrameHeader(
                length,
                kind.get(),
                source.getInt(at + 12),
                source.getInt(at + 16),
                source.getInt(at + 20),
                source.getLong(at + 24),
                source.getLong(at + 32),
                source.getLong(at + 40),
                source.getLong(at + 48)));
    }

    private static boolean isPlausible(int length, int available) {
        return length >= BYTES && length % 8 == 0 && length <= available;
    }

    /** Whether a buffer with exactly one frame has the checksum that {@code crc32c} computes. */
    public static boolean isSound(ByteBuffer frame, ToIntFunction<ByteBuffer> crc32c) {
        return frame.order(ByteOrder.LITTLE_ENDIAN).getInt(Integer.BYTES)
                == crc32c.applyAsInt(frame.slice(CHECKED_FROM, frame.capacity() - CHECKED_FROM));
    }

    private static int checksum(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }
}
