package io.windlass.edge.node.routing;

import io.windlass.edge.node.hosting.Mailbox;
import io.windlass.edge.overload.TaskLimit;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.partition.EmptyPartition;
import io.windlass.kernel.partition.Reply;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Decides whether a request to a group that this node does not serve is an {@link EmptyGroupRun}. Used on event loops.
 */
final class EmptyGroups {
    static final int READS_MAX = 16_384;

    private final TaskLimit reads = new TaskLimit(READS_MAX);
    private final NodeService service;
    private final HostedGroups groups;
    private final ReplyMailboxes callers;
    private final Map<Feature<?>, EmptyPartition<?>> states = new ConcurrentHashMap<>();

    EmptyGroups(NodeService service, HostedGroups groups, ReplyMailboxes callers) {
        this.service = service;
        this.groups = groups;
        this.callers = callers;
    }

    /** Runs {@code read} if no node has the group, and {@code again} once this one serves it otherwise. */
    <S> void serve(
            Feature<S> feature,
            BiConsumer<EmptyGroupRun<S>, ReplyWay<Reply>> read,
            Runnable again,
            Consumer<Reply> onReply) {
        Mailbox<Runnable> home = callers.home();
        ReplyWay<Reply> way = callers.home(onReply);
        groups.unfounded(feature.group())
                .onComplete(numbers -> home.put(() -> way.attempt(() -> {
                    if (numbers.failed()) {
                        way.accept(NodeReplies.behind(numbers.cause().getMessage()));
                    } else if (!numbers.result().isEmpty()) {
                        read.accept(
                                new EmptyGroupRun<>(service, callers, feature, state(feature), numbers.result(), reads),
                                way);
                    } else if (!service.submissions().isFounding(feature, again, way)) {
                        again.run();
                    }
                })));
    }

    @SuppressWarnings("unchecked") // Each state is kept under its own feature.
    private <S> EmptyPartition<S> state(Feature<S> feature) {
        EmptyPartition<S> state =
                (EmptyPartition<S>) states.computeIfAbsent(feature, any -> new EmptyPartition<>(feature));
        service.tables().initial(state.shared());
        return state;
    }
}
