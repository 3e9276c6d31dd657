package io.windlass.kernel.snapshot;

import io.windlass.kernel.log.History.Begin;
import io.windlass.kernel.ports.StartPoint;
import java.io.IOException;
import java.util.List;

/**
 * A snapshot that was loaded.
 *
 * @param from the point after which the log is replayed
 * @param timeNanos the time of its newest frame
 * @param segments the segments it covers
 * @param bytes how large it is
 */
public record Loaded(StartPoint from, long timeNanos, List<Begin> segments, long bytes) {
    /** The snapshot that the content of a manifest describes. */
    public static Loaded decode(byte[] manifest) throws IOException {
        return of(Manifest.decode(manifest));
    }

    static Loaded of(Manifest manifest) {
        return new Loaded(manifest.startPoint(), manifest.last().timeNanos(), manifest.segments(), manifest.bytes());
    }
}
