package io.windlass.metrics.remote;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.ports.ReplicaLink;
import io.windlass.metrics.remote.PeerSamples.Place;
import io.windlass.metrics.tsdb.Arrival;
import io.windlass.metrics.tsdb.SampleBatch;
import io.windlass.metrics.tsdb.SampleStore;
import io.windlass.metrics.tsdb.SampleStores;
import io.windlass.metrics.tsdb.StoreCopy;
import io.windlass.metrics.tsdb.WriteRequest;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Keeps the same samples on all holders: each node sends them what it has added, and they ask for
 * what they have missed.
 *
 * <pre>
 *   added    0 u8 | start u64 | number u64 | tenant u32 | samples     none: a sign of life
 *   wanted   1 u8 | place
 *   found    2 u8 | place | the next place | samples         series -1: there is no next
 *   place    from i64 | tenant u32 | series u32
 *   samples  a message of remote_write, compressed
 * </pre>
 *
 * <p>What is sent is not waited for: a node that is killed takes the samples of its last moment
 * with it, unless it comes back.
 */
public final class SampleReplication {

    private static final int ADDED = 0;
    private static final int WANTED = 1;
    private static final int FOUND = 2;
    private static final int NONE = -1;
    private static final int HEAD_BYTES = 64;

    private final ReplicaLink link;
    private final List<String> others;
    private final SampleStores stores;
    private final LongSupplier clock;
    private final long start;
    private final Map<String, PeerSamples> arrivals = new HashMap<>();
    private long number;
    private volatile Predicate<String> isHolder = node -> true;
    private boolean isFetching;

    /**
     * Replicates between this node and others.
     *
     * @param others their names
     * @param clock milliseconds since 1970
     */
    public SampleReplication(
            ReplicaLink link, List<String> others, SampleStores stores, LongSupplier clock)
            throws IOException {
        this.link = link;
        this.others = others;
        this.stores = stores;
        this.clock = clock;
        this.start = clock.getAsLong();
        long newest = 0;
        for (int tenant : stores.tenants()) {
            newest = Math.max(newest, stores.of(tenant).newest());
        }
        for (String node : others) {
            arrivals.put(node, new PeerSamples(newest));
        }
        stores.whenAdded(this::added);
    }

    /** Sends samples that have been added here. Any thread. */
    private void added(int tenant, SampleBatch batch) {
        boolean isAlone = others.stream().noneMatch(link::isReachable);
        if (batch.size() == 0) {
            return;
        }
        if (isAlone) {
            // The gap in the numbers shows the other nodes that they missed a message.
            send(new byte[0]);
            return;
        }
        WriteRequest.write(
                batch,
                part -> {
                    byte[] samples = Snappy.compress(part.message());
                    send(
                            new Sink(Integer.BYTES + samples.length)
                                    .u32(tenant)
                                    .raw(samples)
                                    .toBytes());
                });
    }

    private synchronized void send(byte[] samples) {
        byte[] head = new Sink(HEAD_BYTES).u8(ADDED).u64(start).u64(number++).toBytes();
        others.stream().filter(isHolder).forEach(node -> link.send(node, List.of(head, samples)));
    }

    /** Sends samples only to the nodes that {@code holders} accepts. */
    void sendOnlyTo(Predicate<String> holders) {
        isHolder = holders;
    }

    /**
     * Begins or continues to fetch all samples; true when every holder and every reachable node has
     * sent its own.
     */
    boolean fetchAll() {
        boolean isDone = isFetching;
        for (String node : others) {
            PeerSamples arrival = arrivals.get(node);
            synchronized (arrival) {
                if (!isFetching) {
                    arrival.missing(0);
                }
                isDone &= arrival.isComplete() || !(isHolder.test(node) || link.isReachable(node));
            }
        }
        isFetching = !isDone;
        return isDone;
    }

    /** Lets the next {@link #fetchAll} begin anew. */
    void stopFetching() {
        isFetching = false;
    }

    /** Sends a heartbeat, as a node does that keeps no samples but its own. */
    void beat() {
        send(new byte[0]);
    }

    /** Sends a heartbeat and requests missing samples. Called every second. */
    public void turn() {
        send(new byte[0]);
        others.forEach(this::spread);
        others.forEach(this::ask);
    }

    /** Notes that other nodes may have samples of {@code node} that this one has missed. */
    private void spread(String node) {
        PeerSamples killed = arrivals.get(node);
        Optional<Long> lost;
        synchronized (killed) {
            lost = killed.lost(clock.getAsLong());
        }
        if (lost.isEmpty()) {
            return;
        }
        for (PeerSamples other : arrivals.values()) {
            if (other != killed) {
                synchronized (other) {
                    other.missing(lost.get());
                }
            }
        }
    }

    private void ask(String node) {
        PeerSamples arrival = arrivals.get(node);
        Optional<Place> question;
        synchronized (arrival) {
            question = arrival.question(clock.getAsLong());
        }
        question.ifPresent(place -> send(node, WANTED, place, new byte[0]));
    }

    private void send(String node, int kind, Place place, byte[] rest) {
        Sink head = new Sink(HEAD_BYTES).u8(kind);
        write(place, head);
        link.send(node, List.of(head.toBytes(), rest));
    }

    private static void write(Place place, Sink out) {
        out.u64(place.fromMillis()).u32(place.tenant()).u32(place.series());
    }

    private static Place place(Source in) {
        return new Place(in.u64(), in.u32(), in.u32());
    }

    /** Takes a message of another node. Called by workers, for each node in order. */
    public void received(String node, byte[] message) throws IOException {
        Source in = new Source(message);
        switch (in.u8()) {
            case ADDED -> added(node, in);
            case WANTED -> answer(node, place(in));
            case FOUND -> found(node, in);
            default -> {
                // Ignore a message type of a newer version.
            }
        }
    }

    private void added(String node, Source in) throws IOException {
        PeerSamples arrival = arrivals.get(node);
        long ofStart = in.u64();
        long ofNumber = in.u64();
        if (in.remaining() > 0) {
            keep(in.u32(), in);
        }
        synchronized (arrival) {
            arrival.added(ofStart, ofNumber, clock.getAsLong());
        }
    }

    private void keep(int tenant, Source in) throws IOException {
        SampleStore store = stores.of(tenant);
        store.checkRoom();
        try (Arrival memory = stores.room().arrivalOfCopies()) {
            byte[] message = Snappy.decompress(in.raw(in.remaining()), memory);
            WriteRequest.store(message, store.batch(memory), metadata -> {}, store::addCopies);
        }
    }

    private void answer(String node, Place wanted) throws IOException {
        for (int tenant : stores.tenants()) {
            if (tenant < wanted.tenant()) {
                continue;
            }
            int after = tenant == wanted.tenant() ? wanted.series() : 0;
            StoreCopy copy = stores.of(tenant).copy(after, wanted.fromMillis());
            Place next = new Place(wanted.fromMillis(), tenant, copy.last());
            if (copy.message().length > 0) {
                Sink rest = new Sink(HEAD_BYTES);
                write(next, rest);
                rest.u32(tenant).raw(Snappy.compress(copy.message()));
                send(node, FOUND, wanted, rest.toBytes());
                return;
            }
        }
        Sink rest = new Sink(HEAD_BYTES);
        write(new Place(wanted.fromMillis(), 0, NONE), rest);
        send(node, FOUND, wanted, rest.toBytes());
    }

    private void found(String node, Source in) throws IOException {
        Place asked = place(in);
        Place next = place(in);
        if (in.remaining() > 0) {
            keep(in.u32(), in);
        }
        PeerSamples arrival = arrivals.get(node);
        synchronized (arrival) {
            Optional<Place> rest = next.series() == NONE ? Optional.empty() : Optional.of(next);
            arrival.found(asked, rest, clock.getAsLong());
        }
        ask(node);
    }
}
