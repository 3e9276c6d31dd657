package io.windlass.kernel.raft;

import io.windlass.base.retry.Backoff;
import io.windlass.base.wire.Source;
import io.windlass.kernel.ports.Loop;
import io.windlass.kernel.ports.PartitionPorts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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

    private static final int ATTEMPTS = 4;

    private final String self;
    private final PartitionPorts world;
    private final Loop loop;
    private final Map<Long, Consumer<Optional<byte[]>>> waiting = new HashMap<>();
    private long lastId;

    Fetcher(String self, PartitionPorts world, Loop loop) {
        this.self = self;
        this.world = world;
        this.loop = loop;
    }

    /**
     * Sends a request.
     *
     * @param member the member on {@code node} that may answer; empty for any
     * @param onAnswer called once: with nothing if the donor lacks the data or stays silent
     */
    void fetch(String node, String member, byte[] request, Consumer<Optional<byte[]>> onAnswer) {
        // The clock keeps ids apart from those of an earlier run, whose answers may still come.
        lastId = Math.max(lastId + 1, world.clock().epochNanos());
        waiting.put(lastId, onAnswer);
        byte[] head = new Envelope(Envelope.Kind.FETCH, self, member)
                .open(8)
                .u64(lastId)
                .toBytes();
        send(node, lastId, List.of(head, request), 0);
    }

    /** Takes a FETCHED message. */
    void answered(Source source) {
        long id = source.u64();
        finish(id, Optional.of(source.raw(source.remaining())).filter(data -> data.length > 0));
    }

    private void send(String node, long id, List<byte[]> message, int attempt) {
        if (attempt == ATTEMPTS) {
            finish(id, Optional.empty());
        } else if (waiting.containsKey(id)) {
            world.link().send(node, message);
            loop.schedule(() -> send(node, id, message, attempt + 1), WAIT.nanos(attempt + 1));
        }
    }

    private void finish(long id, Optional<byte[]> data) {
        Optional.ofNullable(waiting.remove(id)).ifPresent(onAnswer -> onAnswer.accept(data));
    }
}
