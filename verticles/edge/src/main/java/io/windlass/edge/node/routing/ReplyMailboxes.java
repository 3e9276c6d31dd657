package io.windlass.edge.node.routing;

import io.vertx.core.internal.ContextInternal;
import io.windlass.edge.node.hosting.ContextLoop;
import io.windlass.edge.node.hosting.Mailbox;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.kernel.partition.Reply;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Returns replies to callers, with one mailbox per calling event loop. */
final class ReplyMailboxes {
    private final Map<ContextInternal, Mailbox<Runnable>> mailboxes = new ConcurrentHashMap<>();

    private final Map<ContextInternal, Map<PartitionVerticle, ForwardBatch<?>>> batches = new ConcurrentHashMap<>();

    /** The batches that the calling loop has yet to send. */
    Map<PartitionVerticle, ForwardBatch<?>> batches() {
        return batches.computeIfAbsent(caller(), any -> new HashMap<>());
    }

    /** Returns the path for one reply to the calling loop. */
    ReplyWay<Reply> home(Consumer<Reply> onReply) {
        return home(onReply, NodeReplies.failed());
    }

    /** Returns the path for one answer of any type; {@code failure} is sent after an exception. */
    <T> ReplyWay<T> home(Consumer<T> onAnswer, T failure) {
        ContextInternal caller = caller();
        return new ReplyWay<>(caller, home(caller), onAnswer, failure);
    }

    /** The mailbox of the loop that makes this call. */
    Mailbox<Runnable> home() {
        return home(caller());
    }

    private Mailbox<Runnable> home(ContextInternal caller) {
        Mailbox<Runnable> mailbox = mailboxes.get(caller);
        return mailbox == null ? mailboxes.computeIfAbsent(caller, ReplyMailboxes::mailboxOf) : mailbox;
    }

    /** Unwraps the per-request context of Vert.x to get the event loop's own. */
    private static ContextInternal caller() {
        return ContextInternal.current().unwrap();
    }

    private static Mailbox<Runnable> mailboxOf(ContextInternal context) {
        return new Mailbox<>(new ContextLoop(context), Long.MAX_VALUE, reply -> 0, Runnable::run, () -> {});
    }
}
