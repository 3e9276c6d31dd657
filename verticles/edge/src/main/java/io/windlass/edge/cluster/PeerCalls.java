package io.windlass.edge.cluster;

import io.windlass.kernel.format.FormatFeature;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.function.Consumer;

/** Requests from node to node, each with at most one answer. Any thread. */
public interface PeerCalls {
    /** The timeout of a command. */
    Duration TIMEOUT = Duration.ofSeconds(10);

    /** The implementation for a standalone node: no peer is reachable. */
    PeerCalls NONE = new PeerCalls() {
        @Override
        public boolean isReachable(String node) {
            return false;
        }

        @Override
        public void call(String node, List<byte[]> request, Duration timeout, Consumer<Optional<byte[]>> onAnswer) {
            onAnswer.accept(Optional.empty());
        }

        @Override
        public void serve(Server server) {}
    };

    /** Handles requests from other nodes. */
    @FunctionalInterface
    interface Server {
        /**
         * Serves a request. Called on an event loop.
         *
         * @param node the calling node
         * @param onAnswer receives the answer once, now or later, on any thread
         */
        void serve(String node, byte[] request, Consumer<byte[]> onAnswer);
    }

    /** Whether {@code node} is currently connected; calls to it fail otherwise. */
    boolean isReachable(String node);

    /** The newest event format that all nodes can read; 0 until every node has reported its own. */
    default int readableFormat() {
        return FormatFeature.NEWEST;
    }

    /** Whether all nodes have reported their formats, and one cannot read {@code format}. */
    default boolean lacks(int format) {
        int readable = readableFormat();
        return readable > 0 && readable < format;
    }

    /**
     * Sends a request to {@code node}.
     *
     * @param request consecutive parts, which must not be modified afterwards
     * @param onAnswer called exactly once, on any thread. The answer is empty if the connection was
     *     missing or broke, or the call timed out; the request may still have been executed
     */
    void call(String node, List<byte[]> request, Duration timeout, Consumer<Optional<byte[]>> onAnswer);

    /** Sends a request with the usual {@link #TIMEOUT}. */
    default void call(String node, List<byte[]> request, Consumer<Optional<byte[]>> onAnswer) {
        call(node, request, TIMEOUT, onAnswer);
    }

    /** Sends a request and waits for its answer, which is also empty after an interrupt. Not on an event loop. */
    default Optional<byte[]> await(String node, byte[] request, Duration timeout) {
        BlockingQueue<Optional<byte[]>> answer = new ArrayBlockingQueue<>(1);
        call(node, List.of(request), timeout, answer::add);
        try {
            return answer.take();
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    /** Sets the handler for requests from other nodes; until then they get no answer. */
    void serve(Server server);
}
