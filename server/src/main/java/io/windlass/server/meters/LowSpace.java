package io.windlass.server.meters;

import java.util.Locale;
import java.util.Optional;

/** Reports once when a disk is nearly full, and once when it has space again. */
public final class LowSpace {
    private static final double LOW = 0.05;
    private static final double ENOUGH = 0.07;
    private static final double GIGABYTE = 1e9;

    private final String directory;
    private boolean isLow;

    /** Watches the disk of {@code directory}, which the messages name. */
    public LowSpace(String directory) {
        this.directory = directory;
    }

    /** Returns a log line if {@code free} of {@code total} bytes crosses a threshold. */
    public Optional<String> look(long free, long total) {
        double share = total == 0 ? 1 : (double) free / total;
        boolean isNews = isLow ? share > ENOUGH : share < LOW;
        if (!isNews) {
            return Optional.empty();
        }
        isLow = !isLow;
        return Optional.of(String.format(
                Locale.ROOT,
                isLow
                        ? "the disk of %s is nearly full: %.1f of %.1f GB are free. Writes"
                                + " are refused when it is full"
                        : "the disk of %s has space again: %.1f of %.1f GB are free",
                directory,
                free / GIGABYTE,
                total / GIGABYTE));
    }
}
