package io.windlass.server.partitions;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.windlass.edge.node.routing.NodeService;
import io.windlass.kernel.format.Formats;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.rule.Command;

/** The {@link SplitNode} of a server; {@code context} is the loop of its partitions. */
record RunningNode(Context context, NodeService service, SplitSteps steps) implements SplitNode {
    @Override
    public Future<Reply> submit(int partition, Command<Formats> command) {
        return service.splits().submit(partition, command);
    }

    @Override
    public Future<?> tell(SplitNotice notice) {
        return steps.tell(notice);
    }

    @Override
    public Future<?> timer(long millis) {
        return context.owner().timer(millis);
    }

    @Override
    public void execute(Runnable task) {
        context.runOnContext(nothing -> task.run());
    }
}
