package io.windlass.metrics.tsdb;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The stores of all tenants, each opened when it is first needed. Any thread but event loops. */
public final class SampleStores implements Closeable {
    private static final Pattern TENANT = Pattern.compile("\\d{1,10}");

    private static final long TENANT_MAX = 0xFFFF_FFFFL;

    private final Path directory;
    private final int seriesMax;
    private final LongSupplier clock;
    private final SampleRoom room;
    private final Map<Integer, SampleStore> open = new TreeMap<>();
    private final List<Hearer> hearers = new CopyOnWriteArrayList<>();
    private boolean isClosed;
    private boolean hasOpenedAll;

    /**
     * Creates a registry outside the budgets of a node.
     *
     * @param seriesMax how many series each may have
     * @param clock milliseconds since 1970
     */
    public SampleStores(Path directory, int seriesMax, LongSupplier clock) {
        this(directory, seriesMax, clock, SampleRoom.unlimited());
    }

    /** Creates the registry without opening a store. */
    public SampleStores(Path directory, int seriesMax, LongSupplier clock, SampleRoom room) {
        this.room = room;
        this.directory = directory;
        this.seriesMax = seriesMax;
        this.clock = clock;
    }

    public Path directory() {
        return directory;
    }

    public SampleRoom room() {
        return room;
    }

    /** The store of a tenant, which is made if there is none. */
    public synchronized SampleStore of(int tenant) throws IOException {
        if (isClosed) {
            throw new IOException("the node is stopping");
        }
        SampleStore store = open.get(tenant);
        if (store == null) {
            // The node's own store is as old as the data directory.
            boolean isHeir = tenant != 0
                    && Files.isDirectory(place(0))
                    && !Files.exists(place(tenant).resolve("series"));
            Retention usual = isHeir ? of(0).usualRetention() : Retention.USUAL;
            store = new SampleStore(place(tenant), seriesMax, clock, room, tenant, usual);
            store.whenAdded(batch -> hearers.forEach(one -> one.added(tenant, batch)));
            open.put(tenant, store);
        }
        return store;
    }

    /** Takes samples that are new on this node. */
    @FunctionalInterface
    public interface Hearer {
        /** Called on the thread that stored {@code batch}. */
        void added(int tenant, SampleBatch batch);
    }

    /** Adds a listener for the samples of clients, targets and rules. */
    public void whenAdded(Hearer next) {
        hearers.add(next);
    }

    /** The tenants that have a store, in order. */
    public List<Integer> tenants() throws IOException {
        openAll();
        synchronized (this) {
            return List.copyOf(open.keySet());
        }
    }

    /** The store of a tenant if it has one. */
    public synchronized Optional<SampleStore> find(int tenant) throws IOException {
        boolean isThere = open.containsKey(tenant) || Files.isDirectory(place(tenant));
        return isThere ? Optional.of(of(tenant)) : Optional.empty();
    }

    /** Writes the buffered samples to the log and syncs it. */
    public void write() throws IOException {
        forEach(SampleStore::write);
    }

    /** Opens and maintains the stores of all tenants. Called by one thread at a time. */
    public void maintain() throws IOException {
        maintain(OptionalLong.of(clock.getAsLong()));
    }

    /**
     * The same, with the time by which samples age; without one nothing is downsampled or deleted. */
    public void maintain(OptionalLong ageMillis) throws IOException {
        Attempts attempts = new Attempts();
        attempts.attempt(this::openAll);
        room.relieve();
        attempts.attempt(() -> forEach(store -> store.maintain(ageMillis)));
        attempts.finish();
    }

    private void openAll() throws IOException {
        if (hasOpenedAll || !Files.isDirectory(directory)) {
            return;
        }
        Attempts attempts = new Attempts();
        try (Stream<Path> places = Files.list(directory)) {
            places.map(place -> place.getFileName().toString())
                    .filter(name -> TENANT.matcher(name).matches())
                    .filter(name -> Long.parseLong(name) <= TENANT_MAX)
                    .map(Integer::parseUnsignedInt)
                    .forEach(tenant -> attempts.attempt(() -> of(tenant)));
        }
        attempts.finish();
        hasOpenedAll = true;
    }

    private interface Work {
        void on(SampleStore store) throws IOException;
    }

    private void forEach(Work work) throws IOException {
        Attempts attempts = new Attempts();
        all().forEach(store -> attempts.attempt(() -> work.on(store)));
        attempts.finish();
    }

    /** The sum of a figure over all open stores. */
    public long sum(ToLongFunction<SampleStore> figure) {
        return all().stream().mapToLong(figure).sum();
    }

    @Override
    public synchronized void close() throws IOException {
        isClosed = true;
        Attempts attempts = new Attempts();
        open.values().forEach(store -> attempts.attempt(store::close));
        open.clear();
        attempts.finish();
    }

    private synchronized List<SampleStore> all() {
        return new ArrayList<>(open.values());
    }

    private Path place(int tenant) {
        return directory.resolve(Integer.toUnsignedString(tenant));
    }
}
