package io.windlass.kernel.raft;

import io.windlass.kernel.ports.ReplicaLink;
import java.util.function.Consumer;

/** Passes messages to the Raft loop. While that loop hangs, the surplus is dropped, as a network would drop it. */
@SuppressWarnings("NonAtomicVolatileUpdate") // Each count has one writer.
final class InboundMessages implements ReplicaLink.Receiver {
    static final long BYTES_MAX = 128L << 20;

    /** The memory of a waiting message beside its bytes. */
    private static final int TASK_BYTES = 256;

    private final Consumer<Runnable> loop;
    private final Consumer<byte[]> receiver;
    private volatile long arrivedBytes;
    private volatile long takenBytes;

    InboundMessages(Consumer<Runnable> loop, Consumer<byte[]> receiver) {
        this.loop = loop;
        this.receiver = receiver;
    }

    /** Called on the network's loop. */
    @Override
    public void received(String node, byte[] message) {
        if (arrivedBytes - takenBytes < BYTES_MAX) {
            arrivedBytes += TASK_BYTES + message.length;
            loop.accept(() -> {
                takenBytes += TASK_BYTES + message.length;
                receiver.accept(message);
            });
        }
    }
}
