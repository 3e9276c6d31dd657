package io.windlass.edge.node.hosting;

import io.windlass.kernel.partition.Partition;
import io.windlass.kernel.snapshot.Snapshots;
import java.util.Optional;

/** The last committed rows of a partition that has split, from which its children start. */
public record ParentRows(Snapshots.Subject rows) {
    /** Empty if the partition has no sound rows. Called on its loop, after it has stopped. */
    static Optional<ParentRows> of(Partition parent) {
        return parent.upkeep().lastRows().map(ParentRows::new);
    }

    /** Called before the child starts. */
    void passTo(Partition child) {
        child.upkeep().inherit(rows);
    }
}
