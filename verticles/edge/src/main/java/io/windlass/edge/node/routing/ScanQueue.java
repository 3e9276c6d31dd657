package io.windlass.edge.node.routing;

import io.windlass.edge.node.hosting.Mailbox;
import io.windlass.edge.overload.Shed;
import io.windlass.edge.overload.WorkQueue;
import io.windlass.kernel.partition.Reply;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Admits scans before they freeze a partition, because a cut keeps the old version of every page that changes. A scan
 * holds a thread of the queue until it has its reply. Used on event loops.
 */
final class ScanQueue {
    /** More than the workers of scans, since one may wait for a position or for another node. */
    static final int AT_ONCE = 4;

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final WorkQueue queue = new WorkQueue("scans", AT_ONCE, PATIENCE, Shed.QUERIES);
    private final ReplyMailboxes callers;

    ScanQueue(ReplyMailboxes callers) {
        this.callers = callers;
    }

    /** Starts {@code scan} on the calling loop when its turn has come, or refuses it. */
    void admit(int tenant, BooleanSupplier hasLeft, ReplyWay<Reply> onReply, Consumer<ReplyWay<Reply>> scan) {
        Mailbox<Runnable> home = callers.home();
        CompletableFuture<Reply> ended = new CompletableFuture<>();
        ReplyWay<Reply> way = callers.home(ended::complete);
        Runnable turn = () -> {
            home.put(() -> way.attempt(() -> scan.accept(way)));
            onReply.accept(ended.join());
        };
        queue.admit(hasLeft, tenant, turn, () -> onReply.accept(Reply.of(NodeReplies.FULL)));
    }
}
