package io.windlass.server.simulation.harness;

import io.windlass.features.wallet.WalletFeature;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.ports.Consensus;
import io.windlass.kernel.ports.Disk;
import io.windlass.kernel.simulation.SimulatedDisk;
import io.windlass.server.systems.Features;
import java.util.List;

/**
 * Supplies a node's parts at each boot. The default parts are correct; a planted bug supplies
 * faulty ones, so that product code needs no hook. One instance serves one run.
 */
public interface Lending {
    /** The disk for the next process. */
    default Disk disk(SimulatedDisk disk) {
        return disk;
    }

    /** The layer between the partition and its consensus for the next process. */
    default Consensus consensus(Consensus consensus) {
        return consensus;
    }

    /** The messages to a client. */
    default Reply reply(Reply reply) {
        return reply;
    }

    /** The features of the partition; the wallet comes first. */
    default List<Feature<?>> features() {
        List<Feature<?>> all = Features.all();
        Violation.unless(all.get(0) instanceof WalletFeature, "the wallet is the first feature");
        return all;
    }

    /**
     * Whether features send orders to each other, so that a single partition has channel messages
     * too.
     */
    default boolean hasOrders() {
        return false;
    }

    /**
     * Carries a delivery from one partition to another.
     *
     * @param unanswered delivers it at any later time, and drops the replies
     * @param failure tells the sender that it has not arrived, in place of {@code delivery}
     */
    default void carry(Runnable delivery, Runnable unanswered, Runnable failure) {
        delivery.run();
    }

    /** The replies to a delivery from one partition to another; none if they are lost. */
    default List<Reply> delivered(List<Reply> replies) {
        return replies;
    }

    /** Supplies parts without a bug. */
    final class Honest implements Lending {}
}
