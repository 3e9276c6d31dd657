package io.windlass.edge.cluster;

import io.windlass.base.wire.LittleEndian;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * A message from one node to another. Little-endian.
 *
 * <pre>
 *    0         4      5                13        17
 *   +---------+------+----------------+---------+- - - - - -
 *   | payload | kind | number         | crc32c  | payload
 *   | bytes   |      |                |         |
 *   +---------+------+----------------+---------+- - - - - -
 *
 *   kind     {@link FrameKind}
 *   number   of a partition or a request, by kind; else 0
 *   crc32c   of the 13 bytes before it and the payload
 * </pre>
 *
 * @param parts the payload, as consecutive parts that must not be modified afterwards
 * @param payloadBytes their total size
 */
public record Frame(FrameKind kind, long number, List<byte[]> parts, int payloadBytes) {
    /** The header size. */
    static final int HEAD_BYTES = 17;

    private static final int KIND_AT = 4;
    private static final int NUMBER_AT = 5;
    private static final int CRC_AT = 13;

    /** A frame with a payload in any number of parts. */
    static Frame of(FrameKind kind, long number, byte[]... parts) {
        return of(kind, number, List.of(parts));
    }

    static Frame of(FrameKind kind, long number, List<byte[]> parts) {
        int bytes = 0;
        for (byte[] part : parts) {
            bytes += part.length;
        }
        return new Frame(kind, number, parts, bytes);
    }

    /** The frame size including the header. */
    int bytes() {
        return HEAD_BYTES + payloadBytes;
    }

    /** Encodes the header. */
    byte[] head() {
        byte[] head = new byte[HEAD_BYTES];
        LittleEndian.u32(head, 0, payloadBytes);
        head[KIND_AT] = kind.code();
        LittleEndian.u64(head, NUMBER_AT, number);
        LittleEndian.u32(head, CRC_AT, checksum(head, parts));
        return head;
    }

    static int payloadBytes(byte[] head) {
        return LittleEndian.u32(head, 0);
    }

    static int kind(byte[] head) {
        return head[KIND_AT];
    }

    static long number(byte[] head) {
        return LittleEndian.u64(head, NUMBER_AT);
    }

    /** Verifies the checksum in {@code head} against the header and {@code payload}. */
    static boolean fits(byte[] head, byte[] payload) {
        return LittleEndian.u32(head, CRC_AT) == checksum(head, List.of(payload));
    }

    /** CRC32C (RFC 3720, appendix B.4). */
    private static int checksum(byte[] head, List<byte[]> parts) {
        CRC32C crc = new CRC32C();
        crc.update(head, 0, CRC_AT);
        for (byte[] part : parts) {
            crc.update(part, 0, part.length);
        }
        return (int) crc.getValue();
    }
}
