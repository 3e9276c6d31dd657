package io.windlass.metrics.tsdb;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The time resolution of a block. */
enum Resolution {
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

    static Optional<Resolution> of(String ending) {
        return Arrays.stream(values())
                .filter(one -> one.ending().equals(ending))
                .findFirst();
    }

    /** The rollup interval; 0 for raw samples. */
    long millis() {
        return millis;
    }

    String ending() {
        return name().toLowerCase(Locale.ROOT);
    }
}
