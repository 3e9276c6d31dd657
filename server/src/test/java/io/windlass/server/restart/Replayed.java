package io.windlass.server.restart;

import io.windlass.kernel.partition.events.CommittedFrames;
import io.windlass.kernel.partition.events.LogReplay;
import java.io.IOException;

/** Runs a {@link LogReplay} on the calling thread. */
final class Replayed {
    private Replayed() {}

    /** Applies the whole log, and returns the digest of the rows. */
    static long digest(LogReplay replay) throws IOException {
        try (CommittedFrames frames = replay.frames()) {
            for (var block = frames.next(); block.isPresent(); block = frames.next()) {
                replay.apply(block.get(), Long.MAX_VALUE, (newest, digest) -> {});
            }
        }
        return replay.digest();
    }
}
