package io.windlass.server.files;

import io.windlass.edge.disk.LossMarks;
import io.windlass.edge.locations.TrailCopy;
import io.windlass.edge.store.StoredView;
import io.windlass.kernel.files.ReplicaKinds;
import io.windlass.kernel.log.JournalReplay;
import io.windlass.kernel.scrub.FileCheck;
import io.windlass.kernel.scrub.FileKind;
import io.windlass.kernel.scrub.FileKind.Repair;
import io.windlass.metrics.SampleCopy;
import io.windlass.server.config.GroupCounts;
import java.util.List;
import java.util.stream.Stream;

/** The one list of the kinds of files. It drives the scrubs, {@code replay --verify} and the checks of backups. */
public final class DataFiles {
    public static final FileKind LOSS_MARK =
            new FileKind("loss mark", "(metrics|trails)/.+[.]damaged", LossMarks::check, Repair.REFETCH);

    public static final List<FileKind> KINDS = Stream.of(
                    ReplicaKinds.ALL,
                    SampleCopy.KINDS,
                    TrailCopy.KINDS,
                    List.of(
                            LOSS_MARK,
                            new FileKind("journal", "journal/[^/]+", JournalReplay::check, Repair.REWRITE),
                            new FileKind("groups", GroupCounts.FILE, GroupCounts::check, Repair.REWRITE),
                            new FileKind("copy of groups", GroupCounts.COPY, FileCheck::ofTrailer, Repair.REWRITE),
                            // Without it, a start would take the data for that of another cluster.
                            new FileKind("placement", "placement/current", FileCheck::ofTrailer, Repair.NONE),
                            new FileKind("stored file", "archive/.+[.]stored", StoredView::check, Repair.REWRITE),
                            new FileKind("leftover note", "archive/leftovers/[^/]+", StoredView::check, Repair.DELETE),
                            new FileKind("waiting action", "audit/[^/]+", FileCheck::ofTrailer, Repair.DELETE),
                            FileKind.unchecked("draft", "(metrics|trails)/.+[.](draft|new)"),
                            // A node reads only the names of these.
                            FileKind.unchecked(
                                    "marker", "restoring|backup[.]manifest|.+[./](removed|needs-journal|partial)")))
            .flatMap(List::stream)
            .toList();

    private DataFiles() {}

    /** Whether the scrub of a partition's replica covers a file. */
    public static boolean isOfPartition(String path) {
        return path.contains("partitions/")
                && FileKind.of(ReplicaKinds.ALL, path).isPresent();
    }
}
