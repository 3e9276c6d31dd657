package io.windlass.kernel.partition;

import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.answer.Unavailable.Reason;
import io.windlass.kernel.packed.PostponedItems;
import io.windlass.kernel.partition.node.Headroom;
import io.windlass.kernel.partition.node.Limits;
import io.windlass.kernel.ports.MemoryPool;
import io.windlass.kernel.ports.SmallRequestReserve;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * The bounded queue of commands that await their decision. An item that waits for archived rows is parked, with the
 * later items of its {@linkplain InboxItem#lane lane}.
 */
final class Inbox {
    static final int GROUP = 32;

    /** Parked items are visited again after each fetch, so their number and that of their lanes are bounded. */
    private static final int PARKED_MAX = 4_096;

    private static final int PARKED_LANES_MAX = 32;
    private static final String ELSEWHERE = "another node leads the partition";

    private final int capacity;
    private final long bytesMax;
    private final MemoryPool pool;
    private final SmallRequestReserve reserve;
    private final WaitQueue waits;
    private final BooleanSupplier isPaused;
    private final ArrayDeque<InboxItem> waiting = new ArrayDeque<>();
    private final ArrayDeque<InboxItem> parked = new ArrayDeque<>();
    private final Set<Object> parkedLanes = new HashSet<>();
    private PostponedItems postponed = new PostponedItems();
    private int commands;
    private long bytes;
    private long reportedBytes;
    private int near;
    private boolean elsewhere;
    private boolean isInBatch;
    private boolean isBatchRefused;

    /** Never read; keeps the JIT compiler from eliminating the prefetching loads. */
    @SuppressWarnings("UnusedVariable")
    private long touched;

    Inbox(Limits limits, BooleanSupplier isPaused) {
        this.isPaused = isPaused;
        this.capacity = limits.inboxCommands();
        this.bytesMax = limits.inboxBytes();
        this.pool = limits.budget().commands();
        this.reserve = SmallRequestReserve.ofBytes(bytesMax);
        this.waits = new WaitQueue(limits);
    }

    WaitQueue waits() {
        return waits;
    }

    /** Returns the commands that wait for a passing state to the front, if one has passed. */
    void wake() {
        if (waits.isDue()) {
            addFirst(waits.takeAll());
        }
    }

    /** Whether an item can be taken now. */
    boolean hasNext() {
        return !waiting.isEmpty() && parked.size() < PARKED_MAX && parkedLanes.size() < PARKED_LANES_MAX;
    }

    /** Whether the first item has to follow a parked one. */
    boolean isBehindParked() {
        return !parked.isEmpty() && parkedLanes.contains(first().lane());
    }

    /** Parks the first item. */
    void park() {
        parkedLanes.add(first().lane());
        parked.add(waiting.remove());
        near = 0;
    }

    /** Returns the parked items to the front, in their order. */
    void unpark() {
        while (!parked.isEmpty()) {
            waiting.addFirst(parked.removeLast());
            near = 0;
        }
        parkedLanes.clear();
    }

    /** The number of waiting commands; packed commands count individually. */
    int commands() {
        return commands;
    }

    /** Returns the first item without removing it. */
    InboxItem first() {
        return waiting.element();
    }

    /** Whether the first command has prefetched its rows and declared its keys. */
    boolean isNear() {
        return near > 0;
    }

    /** Invalidates earlier prefetches and key declarations. */
    void forgetNear() {
        near = 0;
    }

    /** Removes the first item. */
    void remove() {
        InboxItem first = waiting.remove();
        commands -= first.commands();
        bytes -= first.bytes();
        near = Math.max(0, near - 1);
    }

    /** Lets the next group of single commands prefetch their rows and declare their keys. */
    void touch() {
        int count = 0;
        for (InboxItem entry : waiting) {
            if (count == GROUP || !(entry instanceof WaitingCommand<?> single)) {
                break;
            }
            touched += single.touch();
            count++;
        }
        int left = count;
        for (InboxItem entry : waiting) {
            if (left == 0) {
                break;
            }
            touched += ((WaitingCommand<?>) entry).touchBehind();
            left--;
        }
        near = count;
    }

    /** Sets whether another node leads. While one does, all commands are refused. */
    void elsewhere(boolean decides) {
        unpark();
        addFirst(waits.takeAll());
        elsewhere = decides;
        if (decides) {
            clear(Reason.NO_LEADER, ELSEWHERE);
        }
    }

    /** Queues {@code entry}, or refuses it if the queue is full or another node leads. */
    void add(InboxItem entry) {
        if (elsewhere) {
            entry.refuse(new Unavailable(Reason.NO_LEADER, ELSEWHERE));
            return;
        }
        if (isInBatch ? isBatchRefused : !reserve.admits(entry.bytes(), isFull())) {
            entry.refuse(
                    new Unavailable(Reason.OVERLOADED, "too many requests waiting: send the same request again later"));
            return;
        }
        waiting.add(entry);
        count(entry);
    }

    /** Queues all items that {@code batch} adds, or none. So the bounds may be passed by one batch. */
    void addWhole(int batchBytes, boolean isUrgent, Runnable batch) {
        isInBatch = true;
        postponed = new PostponedItems();
        isBatchRefused =
                !(isUrgent && reserve.admitsUrgent(batchBytes, bytes)) && !reserve.admits(batchBytes, isFull());
        try {
            batch.run();
        } finally {
            isInBatch = false;
        }
    }

    /** The postponed items of the batch that the next command belongs to. */
    PostponedItems postponed() {
        return isInBatch ? postponed : new PostponedItems();
    }

    private boolean isFull() {
        return commands >= capacity || bytes >= bytesMax;
    }

    private void count(InboxItem entry) {
        commands += entry.commands();
        bytes += entry.bytes();
    }

    /** Puts {@code entries} at the front of the queue, in order. */
    void addFirst(List<WaitingCommand<?>> entries) {
        for (int i = entries.size() - 1; i >= 0; i--) {
            waiting.addFirst(entries.get(i));
            count(entries.get(i));
        }
        near = 0;
    }

    /** The shared counter follows now and then, since an update for each command would be slow. */
    private void report() {
        long used = bytes + waits.bytes();
        pool.acquire(used - reportedBytes);
        reportedBytes = used;
    }

    /** Refuses all commands that arrived before the monotonic time {@code before}. */
    void expire(long before) {
        unpark();
        report();
        while (!waiting.isEmpty() && waiting.peek().since() - before < 0) {
            refuse(Reason.NO_LEADER, "no leader answered in time: try again");
        }
        addFirst(waits.expire(before));
    }

    private void refuse(Reason reason, String detail) {
        InboxItem first = waiting.element();
        remove();
        first.refuse(new Unavailable(reason, detail));
    }

    /** Refuses all waiting items, so that their senders look for another leader. */
    void stop(String why) {
        clear(Reason.NO_LEADER, why);
    }

    /** Refuses all waiting items for lack of disk space. */
    void diskFull() {
        clear(Reason.STORAGE_FULL, Headroom.Shortage.DISK_FULL.detail());
    }

    /** Refuses everything. */
    private void clear(Reason reason, String detail) {
        unpark();
        addFirst(waits.takeAll());
        while (!waiting.isEmpty()) {
            refuse(reason, detail);
        }
        report();
    }

    /** Whether a split lets {@code item} wait for the children. */
    boolean isPausedFor(InboxItem item) {
        return isPaused.getAsBoolean() && !item.isContinuation();
    }

    void refuseFirst() {
        InboxItem item = first();
        remove();
        item.refuse(Unavailable.SPLITTING);
    }
}
