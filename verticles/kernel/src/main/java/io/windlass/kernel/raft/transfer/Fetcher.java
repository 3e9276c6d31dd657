package io.windlass.kernel.raft.transfer;

import io.windlass.base.retry.Backoff;
import io.windlass.base.wire.Source;
import io.windlass.kernel.ports.Loop;
import io.windlass.kernel.ports.PartitionPorts;
import io.windlass.kernel.ports.PendingCalls;
import io.windlass.kernel.raft.messages.Envelope;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Asks the {@link Donor} of another member for committed data, and repeats lost requests.
 *
 * <pre>
 *   FETCH     id u64 | request
 *   FETCHED   id u64 | the data; nothing if the donor lacks it
 * </pre>
 *
 * <p>Used on the reader's loop.
 */
final class Fetcher {
    /** Doubles with each attempt, so that a slow link is not flooded with answers. */
    private static final Backoff WAIT = new Backoff(250, 2_000);

    /** The waits of four attempts. */
    private static final Duration TIMEOUT = Duration.ofMillis(15 * WAIT.firstMillis());

    private final String self;
    private final PartitionPorts world;
    private final Loop loop;
    private final PendingCalls<Long, byte[]> calls;

    Fetcher(String self, PartitionPorts world, Loop loop) {
        this.self = self;
        this.world = world;
        this.loop = loop;
        this.calls = new PendingCalls<>(world.clock()::monotonicNanos);
    }

    /**
     * Sends a request.
     *
     * @param member the member on {@code node} that may answer; empty for any
     * @param onAnswer called once: with nothing if the donor lacks the data or stays silent
     */
    void fetch(String node, String member, byte[] request, Consumer<Optional<byte[]>> onAnswer) {
        long id = calls.nextNumber();
        calls.add(id, TIMEOUT, onAnswer);
        byte[] head =
                new Envelope(Envelope.Kind.FETCH, self, member).open(8).u64(id).toBytes();
        send(node, id, List.of(head, request), 0);
    }

    /** Takes a FETCHED message. */
    void answered(Source source) {
        long id = source.u64();
        calls.end(id, Optional.of(source.raw(source.remaining())).filter(data -> data.length > 0));
    }

    private void send(String node, long id, List<byte[]> message, int attempt) {
        calls.expire();
        if (calls.contains(id)) {
            world.link().send(node, message);
            loop.schedule(() -> send(node, id, message, attempt + 1), WAIT.nanos(attempt + 1));
        }
    }
}
