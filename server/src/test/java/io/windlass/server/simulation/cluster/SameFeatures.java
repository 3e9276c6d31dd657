package io.windlass.server.simulation.cluster;

import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.ports.Consensus;
import io.windlass.kernel.ports.Disk;
import io.windlass.kernel.simulation.SimulatedDisk;
import io.windlass.server.simulation.harness.Lending;
import java.util.List;

/**
 * Gives all nodes the same wallet instance, through which nodes compare the shared tables of
 * partitions on any node. The other features are left out: no client of a cluster calls them, and
 * each frame would walk their empty tables.
 *
 * @param lending supplies everything else
 * @param features the shared instances
 */
record SameFeatures(Lending lending, List<Feature<?>> features) implements Lending {
    SameFeatures(Lending lending) {
        this(lending, lending.features().subList(0, 1));
    }

    @Override
    public Disk disk(SimulatedDisk disk) {
        return lending.disk(disk);
    }

    @Override
    public Consensus consensus(Consensus consensus) {
        return lending.consensus(consensus);
    }

    @Override
    public Reply reply(Reply reply) {
        return lending.reply(reply);
    }
}
