package io.windlass.edge.cluster;

import io.windlass.edge.listener.InternalErrors;
import io.windlass.edge.listener.StackTraces;
import io.windlass.kernel.ports.ReplicaLink;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.slf4j.LoggerFactory;

/**
 * Dispatches messages from other nodes to local receivers. A receiver's exception is logged and not
 * rethrown, because all receivers share the connection. Any thread.
 */
final class MessageDispatcher {
    private static final StackTraces TRACES = new StackTraces(LoggerFactory.getLogger(MessageDispatcher.class));

    private final Map<Integer, ReplicaLink.Receiver> partitions = new ConcurrentHashMap<>();
    private volatile Optional<PeerCalls.Server> server = Optional.empty();
    private volatile IntConsumer unknown = partition -> {};

    void whenUnknown(IntConsumer callback) {
        unknown = callback;
    }

    void open(int partition, ReplicaLink.Receiver receiver) {
        partitions.put(partition, receiver);
    }

    /** Unregisters {@code receiver}, unless it has already been replaced. */
    void close(int partition, ReplicaLink.Receiver receiver) {
        partitions.remove(partition, receiver);
    }

    void serve(PeerCalls.Server newServer) {
        server = Optional.of(newServer);
    }

    /**
     * Delivers a message, or drops it and reports the partition as unknown if it has no receiver.
     */
    void message(String node, int partition, byte[] message) {
        ReplicaLink.Receiver receiver = partitions.get(partition);
        if (receiver == null) {
            unknown.accept(partition);
            return;
        }
        try {
            receiver.received(node, message);
        } catch (RuntimeException bug) {
            TRACES.add("partition " + partition + " failed to handle a message from " + node, bug);
        }
    }

    /** Passes a request to the server; returns false if there is none or it throws. */
    boolean request(String node, byte[] request, Consumer<byte[]> onAnswer) {
        if (server.isEmpty()) {
            return false;
        }
        try {
            server.get().serve(node, request, onAnswer);
            return true;
        } catch (RuntimeException | Error exception) {
            InternalErrors.PEER.add(exception);
            return false;
        }
    }
}
