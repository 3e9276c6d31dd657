package io.windlass.metrics.tsdb.block;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The time resolution of a block. */
public enum Resolution {
    /** Every sample. */
    RAW(0),
    /** A rollup of each minute. */
    MINUTE(60_000),
    /** A rollup of each hour. */
    HOUR(3_600_000);

    private final long millis;

    Resolution(long millis) {
        this.millis = millis;
    }

    public static Optional<Resolution> of(String ending) {
        return Arrays.stream(values())
                .filter(one -> one.ending().equals(ending))
                .findFirst();
    }

    /** The rollup interval; 0 for raw samples. */
    public long millis() {
        return millis;
    }

    public String ending() {
        return name().toLowerCase(Locale.ROOT);
    }
}
