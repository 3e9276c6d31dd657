package io.windlass.perf.bench.load;

import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.UUID;

/** Generates transaction ids (UUIDs, RFC 9562) without allocating an object for each. */
public final class Ids {
    private static final long VERSION_MASK = 0xF000;
    private static final long RANDOM_VERSION = 0x4000;
    private static final long TIME_VERSION = 0x7000;
    private static final int TIME_SHIFT = 16;
    private static final long LOW_TIME_MASK = 0xFFFF;
    private static final byte[] DIGITS = Http.ascii("0123456789abcdef");
    private static final byte[] ORDER = Http.ascii("order-");
    private static final byte DASH = '-';

    private final SplittableRandom random = new SplittableRandom();
    private final Kind kind;
    private long high;
    private long low;

    private enum Kind {
        RANDOM,
        TIME,
        TEXT
    }

    private Ids(Kind kind) {
        this.kind = kind;
    }

    /**
     * The kind of ids that {@code --ids} names: {@code random} is version 4, {@code time} version
     * 7, and {@code text} a random text that is no UUID.
     */
    public static Ids of(String kind) {
        return switch (kind.toLowerCase(Locale.ROOT)) {
            case "random" -> new Ids(Kind.RANDOM);
            case "time" -> new Ids(Kind.TIME);
            case "text" -> new Ids(Kind.TEXT);
            default -> throw new BenchException("--ids is " + kind + "; see --help");
        };
    }

    public static Ids random() {
        return new Ids(Kind.RANDOM);
    }

    /** Generates the next id. */
    void next() {
        long drawn = random.nextLong();
        long version = kind == Kind.TIME ? TIME_VERSION : RANDOM_VERSION;
        long time = kind == Kind.TIME ? System.currentTimeMillis() << TIME_SHIFT : drawn & ~LOW_TIME_MASK;
        high = time | (drawn & LOW_TIME_MASK & ~VERSION_MASK) | version;
        low = (random.nextLong() >>> 2) | Long.MIN_VALUE;
    }

    long high() {
        return high;
    }

    long low() {
        return low;
    }

    void write(ByteBuffer out) {
        if (kind == Kind.TEXT) {
            writeLow(out.put(ORDER));
            return;
        }
        out.putLong(hex(high >>> 32));
        for (int i = 0; i < 2; i++) {
            long digits = hex(i == 0 ? high : low >>> 32);
            out.put(DASH).putInt((int) (digits >>> 32)).put(DASH).putInt((int) digits);
        }
        out.putLong(hex(low));
    }

    void writeLow(ByteBuffer out) {
        out.putLong(hex(low >>> 32)).putLong(hex(low));
    }

    /** The eight digits of the lower 32 bits. */
    private static long hex(long bits) {
        long digits = 0;
        for (int shift = 28; shift >= 0; shift -= 4) {
            digits = (digits << 8) | DIGITS[(int) (bits >>> shift) & 15];
        }
        return digits;
    }

    UUID uuid() {
        return new UUID(high, low);
    }
}
