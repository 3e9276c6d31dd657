package io.windlass.edge.node.routing;

import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.partition.Reply;
import java.util.List;
import java.util.OptionalInt;

/**
 * The partitions of a group with their admission limits, so that an overloaded group refuses only
 * its own commands.
 *
 * @param partitions in order of number
 * @param founded how many of them have slots; the others were added, and are found by their index alone
 * @param wholeFrom see {@link Route#partition(int, int)}
 * @param admission limits its commands in flight
 * @param batches the batches waiting for admission
 */
record HostedGroup(
        List<PartitionVerticle> partitions, int founded, int wholeFrom, Admission admission, WaitingBatches batches) {
    /** Represents a missing group; admits nothing. */
    static final HostedGroup NONE = of(List.of(), 0, 0);

    /** Whether it has partitions. */
    boolean isThere() {
        return !partitions.isEmpty();
    }

    /** The index of a route's partition; empty if its ids live in several, or this node has yet to add it. */
    OptionalInt index(Route route) {
        boolean isAhead = route.target() == Route.Target.INDEX && route.shift() >= partitions.size();
        return isAhead ? OptionalInt.empty() : route.partition(founded, wholeFrom);
    }

    /** The refusal of a route without an {@link #index}. */
    static Reply unrouted(Route route) {
        return route.target() == Route.Target.INDEX ? Reply.of(Unavailable.SPLITTING) : NodeReplies.across();
    }

    /** Creates a group whose capacity is the sum of its partitions' inbox limits. */
    static HostedGroup of(List<PartitionVerticle> partitions, int founded, int wholeFrom) {
        long commands = 0;
        long bytes = 0;
        for (PartitionVerticle partition : partitions) {
            commands += partition.settings().limits().inboxCommands();
            bytes += partition.settings().limits().inboxBytes();
        }
        Admission admission = new Admission((int) Math.min(commands, Integer.MAX_VALUE / 2));
        return new HostedGroup(partitions, founded, wholeFrom, admission, new WaitingBatches(admission, bytes));
    }
}
