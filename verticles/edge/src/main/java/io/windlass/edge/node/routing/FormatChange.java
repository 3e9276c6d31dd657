package io.windlass.edge.node.routing;

import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.kernel.format.RaiseFormat;
import io.windlass.kernel.partition.Reply;
import java.util.List;
import java.util.function.Consumer;

/** Raises the event format of partitions through their leaders. */
final class FormatChange {
    private final Consumer<Boolean> onDone;
    private int open;
    private boolean areRaised = true;

    private FormatChange(int partitions, Consumer<Boolean> onDone) {
        this.open = partitions;
        this.onDone = onDone;
    }

    /**
     * Starts the change, which completes on the calling loop.
     *
     * @param onDone receives whether all partitions now use at least {@code format}
     */
    static void start(int format, List<PartitionVerticle> partitions, Forwarding forwarding, Consumer<Boolean> onDone) {
        if (partitions.isEmpty()) {
            onDone.accept(false);
            return;
        }
        RaiseFormat command = new RaiseFormat(format);
        FormatChange change = new FormatChange(partitions.size(), onDone);
        for (PartitionVerticle partition : partitions) {
            forwarding.deliver(FormatFeature.ONLY, partition, command, change::answered);
        }
    }

    private void answered(Reply reply) {
        areRaised &= !(reply.answer() instanceof Unavailable);
        open--;
        if (open == 0) {
            onDone.accept(areRaised);
        }
    }
}
