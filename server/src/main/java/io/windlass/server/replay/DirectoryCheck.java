package io.windlass.server.replay;

import io.vertx.core.json.JsonObject;
import io.windlass.edge.disk.FileView;
import io.windlass.kernel.files.ReplicaKinds;
import io.windlass.kernel.log.CommitHint;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.log.SealedSegment;
import io.windlass.kernel.ports.ReadableDisk;
import io.windlass.kernel.scrub.FileKind;
import io.windlass.server.cli.Subcommand;
import io.windlass.server.config.PartitionFiles;
import io.windlass.server.files.DataFiles;
import io.windlass.server.progress.ProgressBar;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * {@code windlass replay --verify}: checks every file of a data directory.
 *
 * @param disk the same files, with those in the object store
 */
record DirectoryCheck(FileView local, ReadableDisk disk, ProgressBar bar, BiConsumer<JsonObject, String> out) {

    /** Prints the first damage of each file and a summary of each partition; true if there is no damage. */
    boolean run(Iterable<Integer> partitions) throws IOException {
        int all = check(
                new JsonObject(),
                local.walk("").stream()
                        .filter(path -> !DataFiles.isOfPartition(path))
                        .toList());
        for (int partition : partitions) {
            LogSettings log = PartitionFiles.log(partition);
            JsonObject summary = JsonObject.of("partition", partition);
            int damaged = check(summary, ReplicaKinds.paths(disk, log));
            List<SealedSegment> segments = SealedSegment.list(disk, log, CommitHint.look(disk, log.directory()));
            summary.put("sealed_segments", segments.size())
                    .put(
                            "archived",
                            segments.stream().filter(SealedSegment::isArchived).count())
                    .put("damaged", damaged);
            out.accept(summary, Subcommand.pairs(summary));
            all += damaged;
        }
        return all == 0;
    }

    private int check(JsonObject subject, List<String> paths) throws IOException {
        int damaged = 0;
        for (int i = 0; i < paths.size(); i++) {
            Optional<String> damage = FileKind.damage(DataFiles.KINDS, disk, paths.get(i));
            if (damage.isPresent()) {
                out.accept(subject.copy().put("damage", damage.get()), damage.get());
                damaged++;
            }
            bar.show("verify " + Subcommand.pairs(subject), i + 1, paths.size());
        }
        return damaged;
    }
}
