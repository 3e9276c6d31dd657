package io.windlass.edge.cluster.relay;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.edge.cluster.PeerCalls;
import io.windlass.edge.cluster.codec.RequestHeader;
import io.windlass.kernel.ports.MemoryPool;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;

/** One task on its way to one node, until its result has come. Any thread. */
public final class RelayCall {
    /** Begins at random, so that a restarted node does not meet its earlier tasks. */
    private static final AtomicLong NUMBERS = new AtomicLong(new SecureRandom().nextLong());

    private final PeerCalls peers;
    private final MemoryPool memory;
    private final String node;
    private final int partition;
    private final long number = NUMBERS.incrementAndGet();
    private final BiConsumer<End, byte[]> onEnd;
    private Optional<ByteBuffer> result = Optional.empty();
    private boolean isStarted;

    /** The ways in which a call ends. */
    public enum End {
        /** The result has come. */
        DONE,
        /** The node has no replica, or cannot read the task; it has done nothing. */
        NOT_THERE,
        /** The task or its result found no memory; the task may have run. */
        BUSY,
        /** The task met a bug. */
        FAILED,
        /** The node has fallen silent; the task may have run. */
        LOST
    }

    /**
     * Creates a call without starting it.
     *
     * @param memory counts a result while its parts arrive
     * @param onEnd called once, on any thread; with bytes only for {@link End#DONE}
     */
    public RelayCall(PeerCalls peers, MemoryPool memory, String node, int partition, BiConsumer<End, byte[]> onEnd) {
        this.peers = peers;
        this.memory = memory;
        this.node = node;
        this.partition = partition;
        this.onEnd = onEnd;
    }

    public void start(byte[] task) {
        peers.call(node, List.of(head(RelayWire.START), task), this::answered);
    }

    /** Asks the task to stop waiting for news. */
    public void hurry() {
        peers.call(node, List.of(head(RelayWire.HURRY)), any -> {});
    }

    private byte[] head(int step) {
        Sink sink = new Sink(32);
        new RequestHeader(RequestHeader.Form.RELAY, partition, "").write(sink);
        return sink.u8(step).u64(number).toBytes();
    }

    private void answered(Optional<byte[]> answer) {
        if (answer.isEmpty() || answer.get().length == 0) {
            end(answer.isEmpty() || isStarted ? End.LOST : End.NOT_THERE);
            return;
        }
        isStarted = true;
        Source source = new Source(answer.get());
        switch (source.u8()) {
            case RelayWire.PENDING -> more();
            case RelayWire.PART -> take(source.u32(), source.raw(source.remaining()));
            case RelayWire.BUSY -> end(End.BUSY);
            default -> end(End.FAILED);
        }
    }

    private void take(int length, byte[] part) {
        if (result.isEmpty()) {
            if (part.length == length) {
                onEnd.accept(End.DONE, part);
                return;
            }
            if (!memory.tryAcquire(length)) {
                end(End.BUSY);
                return;
            }
            result = Optional.of(ByteBuffer.allocate(length));
        }
        if (result.get().put(part).hasRemaining()) {
            more();
        } else {
            end(End.DONE);
        }
    }

    private void more() {
        peers.call(node, List.of(head(RelayWire.MORE)), this::answered);
    }

    private void end(End how) {
        result.ifPresent(bytes -> memory.release(bytes.capacity()));
        onEnd.accept(how, how == End.DONE ? result.orElseThrow().array() : new byte[0]);
    }
}
