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
 * partitions on any node. A run of wallet clients leaves the other features out, since each frame
 * would walk their empty tables.
 *
 * @param lending supplies everything else
 * @param features the shared instances
 */
record SameFeatures(Lending lending, List<Feature<?>> features) implements Lending {
    SameFeatures(Lending lending) {
        this(lending, lending.features().subList(0, 1));
    }

    /** With all features of the money group. */
    static SameFeatures ofMoney(Lending lending) {
        return new SameFeatures(
                lending,
                lending.features().stream()
                        .filter(one -> one.group().equals("money"))
                        .toList());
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
