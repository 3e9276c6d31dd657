package io.windlass.edge.node.hosting;

import io.micrometer.core.instrument.Counter;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.internal.ContextInternal;
import io.windlass.kernel.log.RaftJournal;
import io.windlass.kernel.log.RaftRounds;
import io.windlass.kernel.ports.Consensus;
import io.windlass.kernel.ports.PartitionPorts;
import io.windlass.kernel.raft.RaftConsensus;
import io.windlass.kernel.raft.replica.RaftSettings;
import java.io.IOException;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** A thread that drives the Raft members of many partitions in {@link RaftRounds}, with one journal for their logs. */
public final class RaftVerticle extends LoopVerticle {
    private static final int JOURNAL_BLOCK_BYTES = 4_096;
    private static final int JOURNAL_BLOCKS = 2_048;
    private static final long STALL_NANOS = 3 * TICK_NANOS;

    private final RaftRounds rounds;
    private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isAwake = new AtomicBoolean();
    private final Set<Counter> stalls = ConcurrentHashMap.newKeySet();

    /**
     * A thread and a journal with this name.
     *
     * @param network runs a task on the loop of the connections to other nodes
     */
    public RaftVerticle(String name, NodeResources machine, Consumer<Runnable> network) {
        super("raft-" + name);
        var journal = new RaftJournal.Settings(name, JOURNAL_BLOCK_BYTES, JOURNAL_BLOCKS);
        this.rounds = new RaftRounds(this, network, new RaftJournal(machine.disk(), machine.entropy(), journal));
    }

    @Override
    public Future<?> start() {
        watchStalls();
        return Future.succeededFuture();
    }

    /** An event loop wakes a shared thread at the end of its turn, so that one round takes all that the turn brings. */
    @Override
    public void execute(Runnable task) {
        waiting.add(task);
        if (isAwake.compareAndSet(false, true)) {
            boolean isShared = stalls.size() > 1;
            ContextInternal caller = ContextInternal.current();
            if (isShared && caller != null && Context.isOnEventLoopThread()) {
                caller.nettyEventLoop().execute(this::wake);
            } else {
                wake();
            }
        }
    }

    private void wake() {
        schedule(this::drain, 0);
    }

    /** Leaves later tasks to the next call, so that timers get their turn. */
    private void drain() {
        for (int left = waiting.size(); left > 0; left--) {
            run(waiting.remove());
        }
        isAwake.set(false);
        if (!waiting.isEmpty() && isAwake.compareAndSet(false, true)) {
            wake();
        }
    }

    /** A member that has not started; its Raft loop must be this thread. */
    public Consensus member(PartitionPorts ports, RaftSettings settings) {
        return new RaftConsensus(ports, settings, rounds);
    }

    /** The counters of this thread's stalls, which can cause elections. Each ready replica adds its own. Any thread. */
    public Set<Counter> stalls() {
        return stalls;
    }

    private void watchStalls() {
        long delayNanos = nanosToTick();
        long dueNanos = System.nanoTime() + delayNanos;
        schedule(
                () -> {
                    if (System.nanoTime() - dueNanos >= STALL_NANOS) {
                        stalls.forEach(Counter::increment);
                    }
                    watchStalls();
                },
                delayNanos);
    }

    /** See {@link RaftJournal#renew}. Any thread. */
    public void renewJournal() {
        execute(() -> {
            try {
                rounds.journal().renew();
            } catch (IOException e) {
                // The journal keeps the failure, and reports it to its logs.
            }
        });
    }
}
