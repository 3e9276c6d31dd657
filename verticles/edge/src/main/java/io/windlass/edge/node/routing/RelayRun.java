package io.windlass.edge.node.routing;

import io.vertx.core.Vertx;
import io.windlass.base.retry.Backoff;
import io.windlass.edge.cluster.PeerCalls;
import io.windlass.edge.cluster.relay.RelayCall;
import io.windlass.edge.listener.InternalErrors;
import io.windlass.edge.node.hosting.Mailbox;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.edge.overload.Shed;
import io.windlass.kernel.answer.Unavailable;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Brings one task to a node with its partition, the leader first, and tries the others until one
 * has run it or the deadline has passed. Used on the caller's loop.
 */
final class RelayRun<T> {
    private static final Backoff BACKOFF = new Backoff(8, 256);

    /** A longer result is decoded on a worker. */
    private static final int INLINE_BYTES_MAX = 32 << 10;

    private static final Unavailable NO_REPLICA = new Unavailable(
            Unavailable.Reason.NO_LEADER, "no replica of the partition answered in time: send the same request again");
    private static final Unavailable UNKNOWN =
            new Unavailable(Unavailable.Reason.OUTCOME_UNKNOWN, "the outcome is not known yet: retry with the same id");

    private final Relay relay;
    private final PartitionVerticle partition;
    private final RelayTask<T> task;
    private final Consumer<T> onResult;
    private final Consumer<Unavailable> onFailure;
    private final Mailbox<Runnable> home;
    private final Deque<String> untried = new ArrayDeque<>();
    private byte[] order;
    private long deadlineNanos;
    private int pauses;
    private String node = "";
    private Runnable hurry = () -> {};
    private boolean isHurried;
    private boolean hasEnded;

    RelayRun(
            Relay relay,
            PartitionVerticle partition,
            RelayTask<T> task,
            Consumer<T> onResult,
            Consumer<Unavailable> onFailure) {
        this.relay = relay;
        this.partition = partition;
        this.task = task;
        this.onResult = onResult;
        this.onFailure = onFailure;
        this.home = relay.forwarding().callers().home();
    }

    /** Starts the run, which ends after this call has returned. */
    RelayRun<T> start() {
        return startAt("");
    }

    /**
     * Like {@link #start}, but first asks the node that has run an earlier task of the same
     * session.
     */
    RelayRun<T> startAt(String earlier) {
        if (!relay.admission().enter(1)) {
            hasEnded = true;
            Shed.COMMANDS.add();
            home.put(() -> onFailure.accept(NodeReplies.FULL));
            return this;
        }
        if (!earlier.isEmpty()) {
            untried.add(earlier);
        }
        comeHome(() -> {
            order = relay.encode(new Relay.Order(task, relay.tables().version(number())));
            deadlineNanos = System.nanoTime() + partition.settings().limits().waitNanos();
            round();
        });
        return this;
    }

    /** The other node that was asked last; empty for this one. */
    String node() {
        return node;
    }

    /** Ends the task's wait for news. Any thread. */
    void hurry() {
        home.put(() -> {
            isHurried = true;
            if (!hasEnded && task.mayWait()) {
                hurry.run();
            }
        });
    }

    private int number() {
        return partition.settings().number();
    }

    private void round() {
        Stream.concat(partition.replicas().stream(), partition.leadership().listedReplicas().stream())
                .filter(one -> !untried.contains(one))
                .forEach(untried::add);
        next();
    }

    private void next() {
        PeerCalls peers = relay.forwarding().peers();
        untried.removeIf(one -> !peers.isReachable(one));
        if (partition.isLocal()) {
            node = "";
            SharedWait patience = new SharedWait();
            hurry = patience::end;
            relay.runHere(
                    partition,
                    task,
                    patience,
                    result -> comeHome(() -> result.ifPresentOrElse(this::succeed, () -> fail(Unavailable.FAILED))));
        } else if (!untried.isEmpty()) {
            node = untried.remove();
            RelayCall call = new RelayCall(
                    peers, relay.memory(), node, number(), (how, bytes) -> comeHome(() -> ended(how, bytes)));
            hurry = call::hurry;
            call.start(order);
        } else {
            pause();
            return;
        }
        if (isHurried && task.mayWait()) {
            hurry.run();
        }
    }

    private void pause() {
        hurry = () -> {};
        if (partition.hasEnded()) {
            fail(Unavailable.SPLITTING);
        } else if (System.nanoTime() - deadlineNanos >= 0) {
            fail(NO_REPLICA);
        } else {
            home.later(() -> comeHome(this::round), BACKOFF.nanos(++pauses));
        }
    }

    private void ended(RelayCall.End how, byte[] bytes) {
        if (how == RelayCall.End.DONE) {
            decode(bytes);
        } else if (how == RelayCall.End.FAILED) {
            fail(Unavailable.FAILED);
        } else if (how != RelayCall.End.NOT_THERE && !task.isRepeatable()) {
            fail(UNKNOWN);
        } else if (how == RelayCall.End.BUSY) {
            fail(NodeReplies.FULL);
        } else {
            next();
        }
    }

    private void decode(byte[] bytes) {
        if (bytes.length <= INLINE_BYTES_MAX) {
            take(relay.decode(bytes, Relay.Result.class));
        } else {
            Vertx.currentContext()
                    .executeBlocking(() -> relay.decode(bytes, Relay.Result.class), false)
                    .onSuccess(result -> comeHome(() -> take(result)))
                    .onFailure(bug -> comeHome(() -> crash(bug)));
        }
    }

    @SuppressWarnings("unchecked") // The other node has run this task.
    private void take(Optional<Relay.Result> decoded) {
        if (decoded.isEmpty()) {
            ended(RelayCall.End.LOST, new byte[0]);
            return;
        }
        Relay.Result result = decoded.get();
        result.tables().forEach(table -> relay.tables().published(number(), table));
        succeed((T) result.value());
    }

    private void comeHome(Runnable step) {
        home.put(() -> {
            try {
                step.run();
            } catch (RuntimeException | Error exception) {
                crash(exception);
            }
        });
    }

    private void crash(Throwable bug) {
        InternalErrors.ROUTING.add(bug);
        fail(Unavailable.FAILED);
    }

    private void succeed(T result) {
        if (end()) {
            try {
                onResult.accept(result);
            } catch (RuntimeException | Error exception) {
                InternalErrors.ROUTING.add(exception);
                onFailure.accept(Unavailable.FAILED);
            }
        }
    }

    private void fail(Unavailable why) {
        if (end()) {
            onFailure.accept(why);
        }
    }

    private boolean end() {
        if (hasEnded) {
            return false;
        }
        hasEnded = true;
        relay.admission().leave(1);
        return true;
    }
}
