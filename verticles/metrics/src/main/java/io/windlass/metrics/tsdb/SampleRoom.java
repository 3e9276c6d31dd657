package io.windlass.metrics.tsdb;

import io.windlass.kernel.ports.MemoryPool;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;

/**
 * The memory and the disk of the stores of all tenants. Thread-safe.
 *
 * <p>Labels, heads, metadata and forwarding have fixed shares of the memory for series, so that
 * none of them stops another. Samples on their way in use what is free. So do the node's own
 * series, which no limit of a tenant refuses.
 */
public final class SampleRoom {
    static final int LABELS_PERCENT = 40;
    private static final int HEADS_PERCENT = 35;
    private static final int FORWARDING_PERCENT = 10;
    private static final int METADATA_PERCENT = 5;
    private static final int OWN_PERCENT = 5;
    private static final int ARRIVING_PERCENT = 45;

    /** The labels of a series that has many. */
    private static final int SERIES_BYTES = 2_048;

    private static final String ADVICE = ": delete series, shorten the retention, or make room";

    final LongAdder refused = new LongAdder();

    private final MemoryPool all;
    private final MemoryPool labels;
    private final MemoryPool heads;
    private final MemoryPool forwarding;
    private final MemoryPool metadata;
    private final MemoryPool arriving;
    private final BooleanSupplier hasDiskRoom;
    private final Set<StoreHead> stores = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean wasShort = new AtomicBoolean();
    private volatile boolean keepsSamples = true;

    /**
     * Divides the memory.
     *
     * @param hasDiskRoom whether the disk budget admits samples; cheap, and called by any thread
     */
    public SampleRoom(MemoryPool series, BooleanSupplier hasDiskRoom) {
        this.all = series;
        this.labels = series.share(percent(LABELS_PERCENT));
        this.heads = series.share(percent(HEADS_PERCENT));
        this.forwarding = series.share(percent(FORWARDING_PERCENT));
        this.metadata = series.share(percent(METADATA_PERCENT));
        this.arriving = series.share(percent(ARRIVING_PERCENT));
        this.hasDiskRoom = hasDiskRoom;
    }

    /** The room of stores outside a node. */
    public static SampleRoom unlimited() {
        return new SampleRoom(new MemoryPool("series", Long.MAX_VALUE), () -> true);
    }

    private long percent(int percent) {
        return all.limit() / 100 * percent;
    }

    /** Lets the stores pass new samples to their listeners, and keep neither them nor their series. */
    public void keepNoSamples() {
        keepsSamples = false;
    }

    public boolean keepsSamples() {
        return keepsSamples;
    }

    /** The memory for samples on their way to another store. */
    public MemoryPool forwarding() {
        return forwarding;
    }

    /** The memory for the types and help texts of metrics. */
    public MemoryPool metadata() {
        return metadata;
    }

    /** The memory for samples on their way in. */
    public MemoryPool arriving() {
        return arriving;
    }

    /** Begins to count a request or a page of {@code tenant}. */
    public Arrival arrival(int tenant) {
        return new Arrival(arriving.ofTenant(tenant), () -> wasShort.set(true));
    }

    /** Begins to count samples that another node has admitted. */
    public Arrival arrivalOfCopies() {
        return new Arrival(arriving, () -> wasShort.set(true));
    }

    Allowance labels(int tenant) {
        return new Allowance(labels, tenant);
    }

    Allowance heads(int tenant) {
        return new Allowance(heads, tenant);
    }

    /** The bytes by which the node's own samples may exceed the share of heads. */
    long ownBytes() {
        return percent(OWN_PERCENT);
    }

    public boolean hasDiskRoom() {
        return hasDiskRoom.getAsBoolean();
    }

    /** The reason why the disk takes no samples of some tenant; empty if it takes all. */
    public Optional<String> refusal() {
        return diskRefusal()
                .or(() ->
                        stores.stream().flatMap(head -> head.refusal().stream()).findAny());
    }

    /** The number of samples whose series was malformed or beyond a limit. */
    public long refusedSamples() {
        return refused.sum();
    }

    /** The reason why new series are refused for lack of memory; empty if they are taken. */
    public Optional<String> memoryRefusal() {
        return labels.limit() - labels.used() < SERIES_BYTES
                ? Optional.of(labels.shortage() + "; or delete series")
                : Optional.empty();
    }

    Optional<String> diskRefusal() {
        return hasDiskRoom() ? Optional.empty() : Optional.of("the disk has no room for samples" + ADVICE);
    }

    public static String refusal(IOException failure) {
        // The message of other failures names a path of the host.
        String reason = failure instanceof FileSystemException ofFile ? ofFile.getReason() : failure.getMessage();
        return "the disk does not take samples" + (reason == null ? "" : " (" + reason + ")") + ADVICE;
    }

    void opened(StoreHead head) {
        stores.add(head);
    }

    void closed(StoreHead head) {
        stores.remove(head);
    }

    /** The head that holds the most memory. */
    Optional<StoreHead> largest() {
        return stores.stream().max(Comparator.comparingLong(StoreHead::bytes));
    }

    /** Seals the heads of all stores where that takes many ended series out of memory. */
    void retireEnded() {
        for (StoreHead head : stores) {
            head.relieve(head::hasManyEnded);
        }
    }

    /** Seals a large head if samples on their way in have found no memory since the last call. */
    void relieve() {
        if (wasShort.getAndSet(false)) {
            largest().ifPresent(head -> head.relieve(() -> head.bytes() > heads.limit() / 8));
        }
    }
}
