package io.windlass.server.simulation.harness;

import io.windlass.kernel.lineage.Lineage;
import io.windlass.server.simulation.wallet.Fact;
import java.util.ArrayList;
import java.util.List;

/**
 * The changes of the shared tables, which the lowest partition numbers. Every other partition must
 * apply the same changes under the same numbers, and only after they have committed there.
 */
public final class SharedChanges {
    private final List<Fact.Shared> decided = new ArrayList<>();

    /** Records that a partition has committed a change after the given number of others. */
    public void committed(int partition, long known, Fact.Shared change) {
        Violation.unless(
                change.change() == known + 1,
                "shared: behind change " + known + " partition " + partition + " has " + change);
        if (change.change() > decided.size()) {
            // Each partition begins with the same edition by itself.
            boolean own = Lineage.index(partition) == 0 || change instanceof Fact.Adopted;
            Violation.unless(own, "shared: not committed in the lowest partition: " + change);
            decided.add(change);
        }
        Violation.unless(
                decided.get((int) known).equals(change),
                "shared: partition " + partition + " has another change: " + change);
    }

    /** The number of changes. */
    public long number() {
        return decided.size();
    }
}
