package io.windlass.kernel.ports;

import java.util.List;

/**
 * Carries messages between the replicas of one partition, which run on different nodes.
 *
 * <p>A message arrives whole or not at all; one that was sent later may overtake it only when the
 * connection broke in between. Nothing is kept for a node that cannot be reached.
 */
public interface ReplicaLink {
    /** The default leader timeout. */
    int TIMEOUT_MILLIS = 500;

    /** The link of a partition that has one replica. */
    ReplicaLink NONE = new ReplicaLink() {
        @Override
        public void open(Receiver receiver) {}

        @Override
        public void send(String node, List<byte[]> message) {}

        @Override
        public boolean isReachable(String node) {
            return false;
        }

        @Override
        public void close() {}
    };

    /** Receives incoming messages. */
    @FunctionalInterface
    interface Receiver {
        /** A message of a node; the bytes belong to the receiver. Called on any thread. */
        void received(String node, byte[] message);
    }

    /** Starts receiving. Messages that arrive earlier are dropped. */
    void open(Receiver receiver);

    /**
     * Sends a message without blocking. It is dropped if the send queue is full.
     *
     * @param message the parts to concatenate; must not be modified afterwards
     */
    void send(String node, List<byte[]> message);

    /** Whether there is a connection to a node now. Any thread. */
    boolean isReachable(String node);

    /** The leader timeout: the silence on this network after which a replica counts as lost. */
    default int timeoutMillis() {
        return TIMEOUT_MILLIS;
    }

    /** Stops sending and receiving. */
    void close();
}
