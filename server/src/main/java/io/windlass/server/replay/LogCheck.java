package io.windlass.server.replay;

import io.vertx.core.json.JsonObject;
import io.windlass.kernel.log.CommitHint;
import io.windlass.kernel.log.DamagedLogException;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.log.SealedSegment;
import io.windlass.kernel.log.SegmentScan;
import io.windlass.kernel.ports.ReadableDisk;
import io.windlass.server.cli.Subcommand;
import io.windlass.server.progress.ProgressBar;
import java.io.IOException;
import java.util.List;
import java.util.function.BiConsumer;

/** {@code windlass replay --verify}: checks every byte of the sealed segments of a partition. */
record LogCheck(ReadableDisk disk, LogSettings log, ProgressBar bar, BiConsumer<JsonObject, String> out) {
    /** Prints the first damage of each segment and a summary; true if there is no damage. */
    boolean run() throws IOException {
        List<SealedSegment> segments = SealedSegment.list(disk, log, CommitHint.look(disk, log.directory()));
        int damaged = 0;
        for (SealedSegment segment : segments) {
            try (SegmentScan scan = new SegmentScan(disk, log, segment)) {
                while (scan.step()) {
                    bar.show(
                            "partition " + log.partition(),
                            scan.nextIndex() - 1,
                            segments.get(segments.size() - 1).last());
                }
            } catch (DamagedLogException found) {
                String damage = found.damage().toString();
                out.accept(JsonObject.of("partition", log.partition(), "damage", damage), damage);
                damaged++;
            }
        }
        long archived = segments.stream().filter(SealedSegment::isArchived).count();
        JsonObject summary = new JsonObject()
                .put("partition", log.partition())
                .put("sealed_segments", segments.size())
                .put("archived", archived)
                .put("damaged", damaged);
        out.accept(summary, Subcommand.pairs(summary));
        return damaged == 0;
    }
}
