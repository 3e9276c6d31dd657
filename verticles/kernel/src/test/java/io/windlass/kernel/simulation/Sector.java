package io.windlass.kernel.simulation;

import java.util.Map;
import java.util.TreeMap;

/** One version of a sector, with the bit flips that it has suffered since it was written. */
final class Sector {
    private final byte[] bytes;

    /** The original values of the damaged bytes, by offset. */
    private final Map<Integer, Byte> before = new TreeMap<>();

    Sector() {
        this(new byte[Sectors.BYTES]);
    }

    private Sector(byte[] bytes) {
        this.bytes = bytes;
    }

    byte[] bytes() {
        return bytes;
    }

    /** A new version in which a range is about to be overwritten; damage outside it stays. */
    Sector rewritten(int start, int count) {
        Sector next = new Sector(bytes.clone());
        before.forEach((at, old) -> {
            if (at < start || at >= start + count) {
                next.before.put(at, old);
            }
        });
        return next;
    }

    void flip(int at, int mask) {
        before.putIfAbsent(at, bytes[at]);
        bytes[at] ^= (byte) mask;
    }

    /** The original values of the damaged bytes, by offset. */
    Map<Integer, Byte> damage() {
        return before;
    }

    boolean isDamaged() {
        return !before.isEmpty();
    }

    void repair() {
        before.forEach((at, old) -> bytes[at] = old);
        before.clear();
    }
}
