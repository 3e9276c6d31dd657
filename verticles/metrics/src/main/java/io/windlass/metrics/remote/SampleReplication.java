package io.windlass.metrics.remote;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.ports.ReplicaLink;
import io.windlass.metrics.tsdb.Arrival;
import io.windlass.metrics.tsdb.SampleBatch;
import io.windlass.metrics.tsdb.SampleStore;
import io.windlass.metrics.tsdb.SampleStores;
import io.windlass.metrics.tsdb.StorePage;
import io.windlass.metrics.tsdb.StorePage.Cursor;
import io.windlass.metrics.tsdb.WriteRequest;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Keeps the same samples on all holders: each node sends them what it has added, and they ask for
 * what they have missed.
 *
 * <pre>
 *   added    0 u8 | start u64 | number u64 | tenant u32 | samples     none: a sign of life
 *   wanted   1 u8 | place
 *   page     3 u8 | place | the next place | tenant u32 | {@link StorePage}
 *   state    4 u8 | has all u8 | the start of the receiver if it has all its samples u64 |
 *            is on an empty disk u8 | milliseconds with a majority and room i64, which only 0.5.0 reads |
 *            is about to confirm samples u8, which 0.5.0 leaves out
 *   place    from i64 | tenant u32 | series u32 | day i64 | time of day u32     series -1: there is no next
 *   samples  a message of remote_write, compressed
 * </pre>
 *
 * <p>What is sent is not waited for: a node that is killed takes the samples of its last moment
 * with it, unless it comes back.
 */
public final class SampleReplication {

    private static final int ADDED = 0;
    private static final int WANTED = 1;
    private static final int PAGE = 3;
    private static final int STATE = 4;
    private static final int HEAD_BYTES = 64;
    private static final String FETCHED = "fetched";
    private static final long SAVE_MILLIS = 60_000;

    /** The time in which a node that runs is connected after an absence of this one. */
    private static final long GREETING_MILLIS = 3_000;

    /** The time in which a connected node is heard, unless it keeps no metrics. */
    private static final long HEARING_MILLIS = 10_000;

    /** The time after a return for which nodes wait for the {@link Confirmation} of its samples. */
    private static final long CONFIRMING_MILLIS = 15_000;

    private static final long STARTING_MILLIS = 30_000;

    private final ReplicaLink link;
    private final List<String> others;
    private final SampleHolding holding;
    private final SampleStores stores;
    private final LongSupplier clock;
    private final long start;
    private final long newest;
    private final Map<String, Long> fetched;
    private final Map<String, PeerSamples> arrivals = new ConcurrentHashMap<>();
    private final Confirmation confirmation;
    private long number;
    private long savedAt;
    private boolean isFetching;

    /** The last time at which this node reached no majority. */
    private volatile long minorityAt;

    /** The last time at which the disk refused samples. */
    private long fullAt;

    /** The last time at which this node was stopped, paused or cut off from all others. */
    private volatile long awayAt;

    private volatile long turnedAt;

    /**
     * Replicates between this node and the others.
     *
     * @param clock milliseconds since 1970
     */
    public SampleReplication(ReplicaLink link, SampleHolding holding, SampleStores stores, LongSupplier clock)
            throws IOException {
        this.link = link;
        this.others = holding.nodes().others();
        this.holding = holding;
        this.confirmation = new Confirmation(holding.nodes(), stores);
        this.stores = stores;
        this.clock = clock;
        this.start = clock.getAsLong();
        this.awayAt = start;
        this.turnedAt = start;
        long last = 0;
        for (int tenant : stores.tenants()) {
            last = Math.max(last, stores.of(tenant).newest());
        }
        this.newest = Math.min(start, last);
        this.fetched = FetchedTimes.read(stores.directory().resolve(FETCHED));
    }

    /** Begins to send what is added here. */
    void begin() throws IOException {
        if (stores.room().keepsSamples()) {
            stores.whenAdded(this::added);
            stores.room().publishWhile(holding.nodes()::isLeading);
        }
        holding.follow(this);
    }

    /** Runs {@code work} on the state of one other node, under its lock. */
    private <T> T of(String node, Function<PeerSamples, T> work) {
        PeerSamples arrival =
                arrivals.computeIfAbsent(node, name -> new PeerSamples(fetched.getOrDefault(name, newest), clock));
        synchronized (arrival) {
            return work.apply(arrival);
        }
    }

    private void tell(String node, Consumer<PeerSamples> news) {
        of(node, arrival -> {
            news.accept(arrival);
            return null;
        });
    }

    /** Sends samples that have been added here. Any thread. */
    private void added(int tenant, SampleBatch batch) {
        boolean isAlone = others.stream().noneMatch(link::isReachable);
        if (batch.size() == 0) {
            return;
        }
        if (isAlone) {
            skip();
            return;
        }
        WriteRequest.write(batch, part -> {
            byte[] samples = Snappy.compress(part);
            send(new Sink(Integer.BYTES + samples.length)
                    .u32(tenant)
                    .raw(samples)
                    .toBytes());
        });
    }

    /** The gap in the numbers shows the other nodes that they missed a message. */
    private synchronized void skip() {
        number++;
    }

    private synchronized void send(byte[] samples) {
        byte[] head = new Sink(HEAD_BYTES).u8(ADDED).u64(start).u64(number++).toBytes();
        holders().forEach(node -> link.send(node, List.of(head, samples)));
    }

    private List<String> holders() {
        return others.stream().filter(holding.nodes()::holds).toList();
    }

    /** Whether a node that answers may have samples that this one has missed. */
    boolean isBehind() {
        long now = clock.getAsLong();
        long since = now - turnedAt > GREETING_MILLIS ? now : awayAt;
        for (String node : others) {
            boolean isUnheard = !of(node, one -> one.isHeardSince(since));
            if (link.isReachable(node)
                    ? of(node, PeerSamples::isBehind) || (isUnheard && now - since < HEARING_MILLIS)
                    : isUnheard && now - start < GREETING_MILLIS) {
                return true;
            }
        }
        return false;
    }

    /** Whether most nodes answer, all of them on empty disks, and this one has their samples. */
    boolean isAmongNewNodes() {
        List<String> heard = others.stream()
                .filter(node -> link.isReachable(node) && of(node, one -> one.isHeardSince(start)))
                .toList();
        return 2 * (heard.size() + 1) > others.size() + 1
                && heard.stream().allMatch(node -> of(node, one -> one.isNew() && !one.isBehind()));
    }

    boolean isStarting() {
        return clock.getAsLong() - start < STARTING_MILLIS;
    }

    /** The other holders that answer and have all samples. */
    List<String> complete() {
        return holders().stream()
                .filter(node -> link.isReachable(node) && of(node, PeerSamples::hasAll))
                .toList();
    }

    /** Whether every holder has all samples, those of this node included. */
    boolean isHandedOver() {
        List<String> holders = holders();
        return !holders.isEmpty()
                && holders.stream().allMatch(node -> link.isReachable(node) && of(node, one -> one.hasAllOf(start)));
    }

    /**
     * Begins or continues to fetch all samples; true when every node that answers has sent its own,
     * and either one of them has all or every holder answers.
     */
    boolean fetchAll() {
        if (!isFetching) {
            others.forEach(node -> tell(node, one -> one.missing(0)));
        }
        boolean hasSource = complete().stream().anyMatch(node -> of(node, PeerSamples::isComplete));
        isFetching = !others.stream()
                .filter(node ->
                        link.isReachable(node) || (!hasSource && holders().contains(node)))
                .allMatch(node -> of(node, PeerSamples::isComplete));
        return !isFetching;
    }

    /** Lets the next {@link #fetchAll} begin anew. */
    void stopFetching() {
        isFetching = false;
    }

    /** Sends a heartbeat; a holder also requests missing samples. Called every second. */
    public void turn() throws IOException {
        long now = clock.getAsLong();
        if (Math.abs(now - turnedAt) > GREETING_MILLIS || others.stream().noneMatch(link::isReachable)) {
            awayAt = now;
        }
        turnedAt = now;
        minorityAt = Math.min(minorityAt, now);
        if (stores.room().refusal().isPresent()) {
            fullAt = now;
        }
        if (holding.nodes().isInMinority(link::isReachable) && !holding.nodes().isLeading()) {
            minorityAt = now;
        }
        if (stores.room().keepsSamples()) {
            confirm(now);
        }
        send(new byte[0]);
        for (String node : others) {
            Sink state = new Sink(HEAD_BYTES).u8(STATE).u8(holding.hasAll() ? 1 : 0);
            state.u64(of(node, PeerSamples::completeStart));
            state.u8(holding.isHolder() && holding.isPartial() ? 1 : 0);
            // A duration does not depend on the difference between two clocks.
            state.u64(now - Math.max(Math.max(awayAt, fullAt), minorityAt));
            state.u8(minorityAt < now && isConfirming() ? 1 : 0);
            link.send(node, List.of(state.toBytes()));
        }
        holding.turn(this, stores);
        if (holding.isHolder()) {
            others.forEach(this::spread);
            others.forEach(this::ask);
            save();
        }
    }

    private void confirm(long now) throws IOException {
        ClusterPeers nodes = holding.nodes();
        long returnedAt = Math.max(awayAt, minorityAt);
        boolean hasAll = returnedAt < now
                && holders().stream()
                        .filter(link::isReachable)
                        .allMatch(other -> of(other, one -> one.isHeardSince(returnedAt) && one.isComplete()));
        confirmation.turn(
                now,
                nodes.isLeading()
                        || nodes.leader().get().filter(link::isReachable).isPresent(),
                hasAll);
    }

    private boolean isConfirming() {
        return clock.getAsLong() - minorityAt < CONFIRMING_MILLIS && confirmation.isPending();
    }

    private void save() throws IOException {
        if (Math.abs(clock.getAsLong() - savedAt) >= SAVE_MILLIS) {
            Map<String, Long> times = new TreeMap<>();
            others.forEach(node -> times.put(node, of(node, PeerSamples::fetchedMillis)));
            // A restart forgets the winners that are not written, and has to fetch them again.
            if (stores.sum(store -> store.catchUp().hasConflicts() ? 1 : 0) > 0) {
                return;
            }
            savedAt = clock.getAsLong();
            stores.write();
            FetchedTimes.write(stores.directory().resolve(FETCHED), times);
        }
    }

    /** Notes that other nodes may have samples of {@code node} that this one has missed. */
    private void spread(String node) {
        Optional<Long> lost = of(node, PeerSamples::lost);
        for (String other : others) {
            if (lost.isPresent() && !other.equals(node)) {
                tell(other, one -> one.missing(lost.get()));
            }
        }
    }

    private void ask(String node) {
        // A question to a node that is away would be repeated only after a while.
        if (link.isReachable(node)) {
            of(node, PeerSamples::question)
                    .map(place -> place.write(new Sink(HEAD_BYTES).u8(WANTED)))
                    .ifPresent(wanted -> link.send(node, List.of(wanted.toBytes())));
        }
    }

    /** Takes a message of another node. Called by workers, for each node in order. */
    public void received(String node, byte[] message) throws IOException {
        Source in = new Source(message);
        switch (in.u8()) {
            case ADDED -> added(node, in);
            case WANTED -> link.send(node, List.of(page(Place.read(in)).toBytes()));
            case PAGE -> found(node, in);
            case STATE -> reported(node, in);
            default -> {
                // Ignore a message type of a newer version.
            }
        }
    }

    private void reported(String node, Source in) {
        boolean isConfirming = isConfirming();
        tell(node, one -> {
            one.reported(in.u8() == 1, in.u64(), in.u8() == 1);
            in.u64();
            one.confirming((in.remaining() > 0 && in.u8() == 1) || isConfirming);
        });
    }

    private void added(String node, Source in) throws IOException {
        long ofStart = in.u64();
        long ofNumber = in.u64();
        // A message that fails here leaves a gap, which a page fills.
        if (in.remaining() > 0) {
            keep(in.u32(), in);
        }
        tell(node, one -> one.added(ofStart, ofNumber));
    }

    private void keep(int tenant, Source in) throws IOException {
        SampleStore store = stores.of(tenant);
        store.checkRoom();
        try (Arrival memory = stores.room().arrivalOfCopies()) {
            byte[] message = Snappy.decompress(in.raw(in.remaining()), memory);
            SampleBatch batch = store.batch(memory).exempt();
            WriteRequest.read(message, batch, metadata -> {});
            store.addCopies(batch, true);
        }
    }

    private Sink page(Place wanted) throws IOException {
        Sink answer = wanted.write(new Sink(HEAD_BYTES).u8(PAGE));
        List<Integer> left =
                stores.tenants().stream().filter(one -> one >= wanted.tenant()).toList();
        if (left.isEmpty()) {
            return Place.END.write(answer);
        }
        int tenant = left.get(0);
        Cursor cursor = tenant == wanted.tenant() ? wanted.cursor() : Cursor.FIRST;
        StorePage page = stores.of(tenant).catchUp().read(wanted.fromMillis(), cursor);
        Place after = left.size() == 1 ? Place.END : new Place(wanted.fromMillis(), left.get(1), Cursor.FIRST);
        Place next = page.next()
                .map(at -> new Place(wanted.fromMillis(), tenant, at))
                .orElse(after);
        return next.write(answer).u32(tenant).raw(page.bytes());
    }

    private void found(String node, Source in) throws IOException {
        Place asked = Place.read(in);
        Place next = Place.read(in);
        if (in.remaining() > 0) {
            boolean isAuthority = holding.isPartial() && of(node, PeerSamples::hasAll);
            stores.of(in.u32()).catchUp().merge(in, holding.isPartial(), isAuthority);
        }
        tell(node, one -> one.found(asked, next));
        ask(node);
    }
}
