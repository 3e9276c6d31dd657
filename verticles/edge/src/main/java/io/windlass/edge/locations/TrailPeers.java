package io.windlass.edge.locations;

import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.ports.ReplicaLink;
import io.windlass.kernel.spi.locations.Trails;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Replicates steps to the other nodes.
 *
 * <pre>
 *   message   (thing u128 | time u64 | place u64 | accuracy u16) ...
 * </pre>
 *
 * @param link the link to the peers
 * @param replicas the other nodes that keep these steps
 * @param sources the other nodes that may have them, in the order in which they are asked
 */
public record TrailPeers(ReplicaLink link, Supplier<List<String>> replicas, Supplier<List<String>> sources) {
    /** Peers that all keep all steps. */
    public TrailPeers(ReplicaLink link, List<String> names) {
        this(link, () -> names, () -> names);
    }

    static final int STEP_BYTES = 34;
    private static final int MESSAGE_BYTES_MAX = 10_000 * STEP_BYTES;

    /** Passes replicated steps to {@code receiver} and all other messages to {@code catchUp}. */
    void open(TrailCatchUp catchUp, BiConsumer<Id128, Trails.Location> receiver) {
        link.open((node, message) -> {
            Source source = new Source(message);
            if (message.length % STEP_BYTES == 0) {
                read(source, receiver);
            } else {
                catchUp.received(node, source, receiver);
            }
        });
    }

    /** Reads all complete steps in {@code source}. */
    static void read(Source source, BiConsumer<Id128, Trails.Location> receiver) {
        while (source.remaining() >= STEP_BYTES) {
            Id128 thing = source.u128();
            receiver.accept(thing, new Trails.Location(source.u64(), source.u64(), source.u16()));
        }
    }

    static void write(Id128 thing, Trails.Location step, Sink sink) {
        sink.u128(thing).u64(step.timeNanos()).u64(step.place()).u16(step.accuracyMetres());
    }

    /** Appends a step to the buffer {@code waiting}, and sends the buffer when it is full. */
    void add(Id128 thing, Trails.Location step, Sink waiting) {
        write(thing, step, waiting);
        if (waiting.length() >= MESSAGE_BYTES_MAX) {
            send(waiting);
        }
    }

    /** Sends the buffered steps to all peers. */
    void send(Sink waiting) {
        if (waiting.length() > 0) {
            List<byte[]> message = List.of(waiting.toBytes());
            replicas.get().forEach(node -> link.send(node, message));
            waiting.clear();
        }
    }
}
