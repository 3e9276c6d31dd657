package io.windlass.metrics.tsdb;

import io.windlass.metrics.tsdb.block.BlockName;
import io.windlass.metrics.tsdb.block.Resolution;
import java.util.Optional;

/**
 * The age in days up to which a store keeps each resolution.
 *
 * @param rawDays with every sample
 * @param minuteDays with a rollup of each minute
 * @param hourDays with a rollup of each hour; older ones are deleted
 */
public record Retention(int rawDays, int minuteDays, int hourDays) {
    /** The default: all samples for a year. */
    public static final Retention USUAL = new Retention(365, 365, 365);

    /** The default of stores that 14b101a8 made: a week of samples, a month of minutes, hours. */
    static final Retention RELEASED = new Retention(7, 30, 365);

    /** The longest time that can be asked for. */
    public static final int DAYS_MAX = 3_650;

    /** A retention in which each number is at least the one before it. */
    public Retention {
        boolean isInOrder = rawDays >= 1 && minuteDays >= rawDays && hourDays >= minuteDays;
        if (!isInOrder || hourDays > DAYS_MAX) {
            throw new IllegalArgumentException(
                    "raw_days has to be at least 1, minute_days at least raw_days, hour_days at"
                            + " least minute_days and at most "
                            + DAYS_MAX);
        }
    }

    /** The age of the oldest samples that are kept. */
    long millis() {
        return hourDays * BlockName.DAY_MILLIS;
    }

    /** The resolution of samples that are {@code days} old; empty if they have expired. */
    Optional<Resolution> after(long days) {
        if (days > hourDays) {
            return Optional.empty();
        }
        if (days > minuteDays) {
            return Optional.of(Resolution.HOUR);
        }
        return Optional.of(days > rawDays ? Resolution.MINUTE : Resolution.RAW);
    }
}
