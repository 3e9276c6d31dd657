package io.windlass.kernel.table;

import io.windlass.base.check.Invariant;
import io.windlass.base.wire.Hashes;
import java.util.Arrays;

/**
 * The committed byte strings, in chunks that are copied on write while a {@link Cut} shares them.
 *
 * <pre>
 *   string      length u16, 1 or more | bytes
 *   free room   0 u16 | size u8, 3 to 254 | zeros            the size includes the header
 *   free room   0 u16 | 255 | size u24 | zeros
 *   rest of a chunk that was too short for a string, or is not used yet: zeros
 * </pre>
 *
 * <p>A reference is the offset of the length plus 1. A string never spans chunks. Adjacent free
 * blocks (rooms) may have separate headers here; {@link ByteRooms} merges them.
 */
final class CommittedBytes implements ByteStore {
    static final int CHUNK = 1 << 17;
    private static final int LENGTH_BYTES = 2;
    private static final int WIDE = 0xFF;
    private static final int WIDE_BYTES = 6;

    private final ByteRooms rooms = new ByteRooms();
    private byte[][] chunks = new byte[4][];
    private int[] ownedSince = new int[4];
    private int cuts;
    private long end;
    private long digest;

    /** The first offset at or after {@code from} where {@code size} bytes fit within one chunk. */
    static long place(long from, int size) {
        long room = CHUNK - from % CHUNK;
        return room < size ? from + room : from;
    }

    /** The stored size of a string, including its length prefix. */
    static int size(int length) {
        return LENGTH_BYTES + length;
    }

    static void checkLength(byte[] value) {
        Invariant.hold(value.length >= 1 && value.length <= 0xFFFF, "a byte string has 1 to 65,535 bytes");
    }

    static byte[] read(byte[][] chunks, long reference) {
        long at = reference - 1;
        byte[] chunk = chunks[(int) (at / CHUNK)];
        int offset = (int) (at % CHUNK);
        int from = offset + LENGTH_BYTES;
        return Arrays.copyOfRange(chunk, from, from + u16(chunk, offset));
    }

    /** The allocator, which includes uncommitted changes. */
    ByteRooms rooms() {
        return rooms;
    }

    @Override
    public long add(byte[] value) {
        checkLength(value);
        long at = rooms.take(size(value.length));
        put(at, value);
        return at + 1;
    }

    @Override
    public void remove(long reference) {
        long at = reference - 1;
        rooms.give(at, erase(at));
    }

    @Override
    public byte[] get(long reference) {
        return read(chunks, reference);
    }

    /** The stored size of the string at {@code at}. */
    int sizeAt(long at) {
        int length = u16(chunks[(int) (at / CHUNK)], (int) (at % CHUNK));
        Invariant.hold(length > 0, "there is no byte string under a reference");
        return size(length);
    }

    /** Writes {@code value} into the block allocated at {@code at}. */
    void put(long at, byte[] value) {
        int size = size(value.length);
        int offset = (int) (at % CHUNK);
        boolean isBehind = at >= end;
        byte[] chunk = isBehind ? chunk((int) (at / CHUNK)) : writable((int) (at / CHUNK));
        int rest = isBehind ? 0 : restOfRoom(chunk, offset, size);
        chunk[offset] = (byte) value.length;
        chunk[offset + 1] = (byte) (value.length >>> 8);
        System.arraycopy(value, 0, chunk, offset + LENGTH_BYTES, value.length);
        if (rest > 0) {
            mark(chunk, offset + size, rest);
        }
        end = Math.max(end, at + size);
        digest += digest(at, chunk, offset);
    }

    /** Marks the string at {@code at} as free and returns its stored size. */
    int erase(long at) {
        int size = sizeAt(at);
        int offset = (int) (at % CHUNK);
        byte[] chunk = writable((int) (at / CHUNK));
        digest -= digest(at, chunk, offset);
        Arrays.fill(chunk, offset, offset + size, (byte) 0);
        mark(chunk, offset, size);
        return size;
    }

    /**
     * Clears the headers of enough free blocks for {@code size} bytes; returns the bytes left over.
     */
    private static int restOfRoom(byte[] chunk, int offset, int size) {
        int to = offset;
        int rest = -size;
        while (rest < 0 || (rest > 0 && rest < ByteRooms.SIZE_MIN)) {
            int free = free(chunk, to);
            Invariant.hold(free > 0, "a byte string goes over another");
            Arrays.fill(chunk, to, to + Math.min(free, WIDE_BYTES), (byte) 0);
            to += free;
            rest += free;
        }
        return rest;
    }

    private static void mark(byte[] chunk, int offset, int size) {
        if (size < WIDE) {
            chunk[offset + 2] = (byte) size;
            return;
        }
        chunk[offset + 2] = (byte) WIDE;
        chunk[offset + 3] = (byte) size;
        chunk[offset + 4] = (byte) (size >>> 8);
        chunk[offset + 5] = (byte) (size >>> 16);
    }

    /** The size of the free block at {@code offset}, or 0. */
    private static int free(byte[] chunk, int offset) {
        if (offset + ByteRooms.SIZE_MIN > CHUNK || u16(chunk, offset) > 0) {
            return 0;
        }
        int size = chunk[offset + 2] & 0xFF;
        return size < WIDE ? size : u16(chunk, offset + 3) | (chunk[offset + 5] & 0xFF) << 16;
    }

    private static int u16(byte[] chunk, int offset) {
        return (chunk[offset] & 0xFF) | (chunk[offset + 1] & 0xFF) << 8;
    }

    private static long digest(long at, byte[] chunk, int offset) {
        return Hashes.mix(at ^ Hashes.hash64(chunk, offset + LENGTH_BYTES, u16(chunk, offset)));
    }

    long digest() {
        return digest;
    }

    FrozenBytes freeze() {
        cuts++;
        return new FrozenBytes(Arrays.copyOf(chunks, (int) ((end + CHUNK - 1) / CHUNK)), end);
    }

    /** Appends a part of a snapshot; all parts but the last are whole chunks. */
    void load(byte[] saved) {
        Invariant.hold(end % CHUNK == 0, "bytes were loaded behind a chunk that is not full");
        for (int from = 0; from < saved.length; from += CHUNK) {
            byte[] chunk = chunk((int) (end / CHUNK));
            int count = Math.min(CHUNK, saved.length - from);
            System.arraycopy(saved, from, chunk, 0, count);
            take(chunk, count);
            end += count;
        }
        rooms.end(end);
    }

    /** Removes all strings. */
    void clear() {
        Arrays.fill(chunks, null);
        rooms.clear();
        end = 0;
        digest = 0;
    }

    /** The memory held, in bytes, without the free blocks that new strings will reuse. */
    long memoryBytes() {
        long held = (end + CHUNK - 1) / CHUNK * CHUNK;
        return Math.max(0, held - rooms.freeBytes()) + rooms.memoryBytes();
    }

    /** Adds a loaded chunk's strings to the digest and its free blocks to the allocator. */
    private void take(byte[] chunk, int count) {
        int at = 0;
        while (at + LENGTH_BYTES <= count) {
            int length = u16(chunk, at);
            int free = free(chunk, at);
            if (length > 0) {
                digest += digest(end + at, chunk, at);
                at += size(length);
            } else if (free > 0) {
                rooms.give(end + at, free);
                at += free;
            } else {
                return;
            }
        }
    }

    private byte[] chunk(int number) {
        if (number == chunks.length) {
            chunks = Arrays.copyOf(chunks, number * 2);
            ownedSince = Arrays.copyOf(ownedSince, number * 2);
        }
        if (chunks[number] == null) {
            chunks[number] = new byte[CHUNK];
            ownedSince[number] = cuts;
        }
        return chunks[number];
    }

    /** Returns a chunk, copied first if a cut shares it. */
    private byte[] writable(int number) {
        if (ownedSince[number] < cuts) {
            chunks[number] = chunks[number].clone();
            ownedSince[number] = cuts;
        }
        return chunks[number];
    }
}
