package io.windlass.edge.node.routing;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.windlass.base.wire.Source;
import io.windlass.edge.cluster.codec.UnknownValueException;
import io.windlass.edge.cluster.relay.RelayDesk;
import io.windlass.edge.listener.InternalErrors;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.kernel.ports.MemoryPool;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs {@link RelayTask tasks} on the nodes that have a partition, and those of other nodes here.
 * Every result brings the partition's shared tables along, if the caller's are older. Any thread.
 */
final class Relay {
    private static final Logger LOG = LoggerFactory.getLogger(Relay.class);
    private static final int UNKNOWN_MAX = 100;

    /** Leaves a quarter of the calls between two nodes to commands. */
    private static final int TASKS_MAX = 49_152;

    private static final long TICK_MILLIS = 1_000;

    private final NodeService service;
    private final Forwarding forwarding;
    private final MemoryPool memory;
    private final IntFunction<Optional<PartitionVerticle>> partitions;
    private final Context loop;
    private final RelaySessions sessions;
    private final RelayDesk desk;
    private final Set<String> unknown = ConcurrentHashMap.newKeySet();
    private final Admission admission = new Admission(TASKS_MAX);

    /** A task with the version of the shared tables that its caller has of the partition. */
    record Order(RelayTask<?> task, long tables) {}

    record Result(Object value, List<SharedTable> tables) {}

    Relay(
            Vertx vertx,
            NodeService service,
            Forwarding forwarding,
            MemoryPool memory,
            IntFunction<Optional<PartitionVerticle>> partitions) {
        this.service = service;
        this.forwarding = forwarding;
        this.memory = memory;
        this.partitions = partitions;
        this.loop = vertx.getOrCreateContext();
        this.sessions = new RelaySessions(memory);
        this.desk = new RelayDesk(memory, this::start, System::nanoTime);
        loop.runOnContext(now -> vertx.setPeriodic(TICK_MILLIS, timer -> {
            desk.tick();
            sessions.tick();
        }));
    }

    /** Prepares the run of a task, whose result or failure comes back to the calling loop. */
    <T> RelayRun<T> of(
            PartitionVerticle partition, RelayTask<T> task, Consumer<T> onResult, Consumer<Unavailable> onFailure) {
        return new RelayRun<>(this, partition, task, onResult, onFailure);
    }

    /** Serves a step of another node's task. */
    void serve(String node, int partition, Source source, Consumer<byte[]> onAnswer) {
        loop.runOnContext(now -> desk.serve(node, partition, source, onAnswer));
    }

    private Optional<Runnable> start(int number, byte[] bytes, Consumer<Optional<byte[]>> onResult) {
        Optional<PartitionVerticle> partition = partitions.apply(number).filter(PartitionVerticle::isLocal);
        if (partition.isEmpty()) {
            return Optional.empty();
        }
        SharedWait patience = new SharedWait();
        try {
            Optional<Order> known = decode(bytes, Order.class);
            if (known.isEmpty()) {
                return Optional.empty();
            }
            Order order = known.get();
            if (!(order.task instanceof RelayTasks.AwaitTables) && !service.serves(partition.get())) {
                return Optional.empty();
            }
            runHere(partition.get(), order.task, patience, value -> {
                if (value.isEmpty()) {
                    onResult.accept(Optional.empty());
                } else {
                    answer(new Result(value.get(), service.tables().newerThan(number, order.tables)), onResult);
                }
            });

        } catch (RuntimeException | Error exception) {
            InternalErrors.PEER.add(exception);
            onResult.accept(Optional.empty());
        }
        return Optional.of(patience::end);
    }

    /**
     * Runs a task on this node; {@code onResult} gets nothing after a bug, on the loop of relayed
     * tasks.
     */
    <T> void runHere(
            PartitionVerticle partition, RelayTask<T> task, SharedWait patience, Consumer<Optional<T>> onResult) {
        onLoop(() -> {
            ReplyWay<T> way = forwarding.callers().home(value -> onResult.accept(Optional.ofNullable(value)), null);
            way.attempt(() ->
                    task.run(new RelayTask.Host(service, service.questions(), partition, sessions, patience), way));
        });
    }

    /** On a worker, because a partition may share this loop. */
    private void answer(Result result, Consumer<Optional<byte[]>> onResult) {
        loop.executeBlocking(() -> encode(result), false)
                .onFailure(InternalErrors.PEER::add)
                .onComplete(done -> onResult.accept(Optional.ofNullable(done.result())));
    }

    byte[] encode(Object value) {
        // A starting node has yet to learn the format in use.
        int format = Math.max(forwarding.format().inUse(), FormatFeature.OLDEST_WRITTEN);
        return forwarding.codecs().encode(value, format);
    }

    /** Empty for a value of another version. That is logged once, since its request only times out. */
    <T> Optional<T> decode(byte[] bytes, Class<T> type) {
        try {
            return Optional.of(type.cast(forwarding.codecs().decode(bytes)));
        } catch (UnknownValueException e) {
            if (unknown.size() < UNKNOWN_MAX && unknown.add(e.getMessage())) {
                LOG.warn("a relayed request cannot be read, finish the upgrade of all nodes: {}", e.getMessage());
            }
            return Optional.empty();
        }
    }

    void onLoop(Runnable task) {
        loop.runOnContext(now -> task.run());
    }

    Forwarding forwarding() {
        return forwarding;
    }

    MemoryPool memory() {
        return memory;
    }

    Admission admission() {
        return admission;
    }

    SharedTables tables() {
        return service.tables();
    }
}
