package io.windlass.metrics.tsdb;

import io.windlass.kernel.ports.MemoryPool;
import io.windlass.kernel.ports.memory.FreeMemory;
import io.windlass.kernel.ports.memory.PartMemory;
import io.windlass.kernel.ports.memory.SystemMemory;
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
 * <p>Series, targets and metadata are lasting data. Heads are caches, which are sealed when they take more than the
 * memory that is still free. Samples on their way in or out borrow free memory.
 */
public final class SampleRoom {
    private static final String ADVICE = ": delete series, shorten the retention, or make room";

    final LongAdder refused = new LongAdder();

    /** The memory of all {@link Conflicts}. */
    final MemoryPool conflicts;

    /** The memory of all {@link UnconfirmedSamples}. */
    final MemoryPool unconfirmed;

    volatile BooleanSupplier isLeading = () -> true;

    private final SystemMemory memory;
    private final MemoryPool all;

    /** The bytes that work gets on a full node, so that known series go on. */
    private final long floor;

    private final MemoryPool caches;
    private final MemoryPool arriving;
    private final BooleanSupplier hasDiskRoom;
    private final Set<StoreHead> stores = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean wasShort = new AtomicBoolean();
    private volatile boolean keepsSamples = true;

    /**
     * Draws on the part for series.
     *
     * @param hasDiskRoom whether the disk budget admits samples; cheap, and called by any thread
     */
    public SampleRoom(PartMemory series, BooleanSupplier hasDiskRoom) {
        this.memory = series.of("metrics");
        this.all = series.pool();
        this.floor = Math.min(all.reserve(), all.limit() / 16);
        this.caches = all.share(all.limit());
        this.arriving = all.share(2 * floor, all.limit() / 2);
        this.conflicts = newBuffers();
        this.unconfirmed = newBuffers();
        this.hasDiskRoom = hasDiskRoom;
    }

    /** The room of stores outside a node. */
    public static SampleRoom unlimited() {
        return new SampleRoom(PartMemory.alone("series", Long.MAX_VALUE), () -> true);
    }

    /** Lets the stores pass new samples to their listeners, and keep neither them nor their series. */
    public void keepNoSamples() {
        keepsSamples = false;
    }

    /** Keeps derived samples as {@link UnconfirmedSamples} unless this node leads. */
    public void publishWhile(BooleanSupplier isNodeLeading) {
        isLeading = isNodeLeading;
    }

    public boolean keepsSamples() {
        return keepsSamples;
    }

    /** Creates a share for a queue of messages from or to other stores. */
    public MemoryPool newBuffers() {
        return all.share(floor / 2, all.limit() / 8);
    }

    /** The lasting data of all tenants. */
    public SystemMemory memory() {
        return memory;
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

    SeriesMemory newMemory(int tenant) {
        return new SeriesMemory(memory, caches, tenant);
    }

    /** Whether heads should be sealed in the background. */
    boolean isTight() {
        return caches.used() > Math.max(floor / 2, all.free());
    }

    /** Whether writers must wait for a seal. The node's own samples go on a little longer. */
    boolean isFull(boolean isOwn) {
        long bytes = caches.used() - (isOwn ? floor : 0);
        return bytes > floor && bytes / 3 > all.free();
    }

    int storeCount() {
        return stores.size();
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
        return memory.shortage();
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

    /** The head that frees the most memory by a seal. */
    Optional<StoreHead> largest() {
        return stores.stream().max(Comparator.comparingLong(StoreHead::bytes));
    }

    /** Seals the heads of all stores where that takes many ended series out of memory. */
    void retireEnded() {
        for (StoreHead head : stores) {
            head.relieve(head::hasManyEnded);
        }
    }

    /** Seals heads whose memory is needed by samples on their way in, by new series or by other systems. */
    void relieve() {
        if (wasShort.getAndSet(false)) {
            largest().ifPresent(head -> head.relieve(() -> head.bytes() > floor / 2));
        }
        for (int i = 0; i < storeCount() && isTight(); i++) {
            largest().ifPresent(head -> head.relieve(this::isTight));
        }
        if (memory.part().isShort(FreeMemory.UNLIMITED)) {
            retireEnded();
        }
    }
}
