package io.windlass.edge.cluster.relay;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.edge.cluster.PeerCalls;
import io.windlass.edge.cluster.codec.RequestHeader;
import io.windlass.kernel.ports.MemoryPool;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A call and a desk, joined directly. */
class RelayDeskTest implements PeerCalls {
    private final MemoryPool memory = new MemoryPool("replies", 4 << 20);
    private final List<Consumer<Optional<byte[]>>> running = new ArrayList<>();
    private final List<RelayCall.End> ends = new ArrayList<>();
    private final RelayDesk desk = new RelayDesk(memory, this::start, () -> this.nowNanos);
    private long nowNanos;
    private int hurries;
    private boolean isCut;
    private byte[] result;

    private Optional<Runnable> start(int partition, byte[] task, Consumer<Optional<byte[]>> onResult) {
        running.add(onResult);
        return partition == 1 ? Optional.of(() -> hurries++) : Optional.empty();
    }

    @Override
    public boolean isReachable(String node) {
        return true;
    }

    @Override
    public void serve(Server server) {}

    @Override
    public void call(String node, List<byte[]> request, Duration timeout, Consumer<Optional<byte[]>> onAnswer) {
        Sink all = new Sink(0);
        request.forEach(all::raw);
        Source source = new Source(all.toBytes());
        desk.serve(
                "a",
                RequestHeader.read(source).partition(),
                source,
                answer -> onAnswer.accept(isCut ? Optional.empty() : Optional.of(answer)));
    }

    private void call(int partition) {
        new RelayCall(this, memory, "b", partition, (end, bytes) -> {
                    ends.add(end);
                    result = bytes;
                })
                .start(new byte[1]);
    }

    private void pass(long nanos) {
        nowNanos += nanos;
        desk.tick();
    }

    @Test
    void aSlowTaskWithALongResultArrivesWhole() {
        byte[] bytes = new byte[1_000_000];
        new Random(1).nextBytes(bytes);
        call(1);
        IntStream.range(0, 10).forEach(turn -> pass(RelayDesk.HOLD_NANOS));

        running.get(0).accept(Optional.of(bytes));

        assertArrayEquals(bytes, result);
        assertEquals(0, memory.used());
    }

    @Test
    void aResultBeyondTheBudgetAndAMissingReplicaAreRefused() {
        call(1);
        running.get(0).accept(Optional.of(new byte[5 << 20]));
        call(2);

        assertEquals(List.of(RelayCall.End.BUSY, RelayCall.End.NOT_THERE), ends);
        assertEquals(0, memory.used());
    }

    @Test
    void aTaskWhoseCallerHasGoneIsEnded() {
        call(1);
        isCut = true;

        pass(RelayDesk.HOLD_NANOS);
        pass(RelayDesk.LEASE_NANOS);

        assertEquals(List.of(RelayCall.End.LOST), ends);
        assertEquals(1, hurries);
        assertEquals(0, memory.used());
    }
}
