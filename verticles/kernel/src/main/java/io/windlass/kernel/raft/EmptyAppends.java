package io.windlass.kernel.raft;

import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.RaftMessage;
import java.util.Map;
import java.util.TreeMap;

/**
 * Lets the commit index ride on the next append. MicroRaft sends an empty append to each follower after every commit,
 * which doubles the messages of a frame. While commands queue up at the partition, the next frame follows soon, so the
 * empty append waits briefly and is dropped when another replaces it. The commits of a single client leave at once.
 *
 * <p>To Raft this is a message that is late or lost. Used on the Raft loop.
 */
final class EmptyAppends {
    private static final long DELAY_NANOS = 5_000_000L;

    /** A frame that had to queue outweighs this many that had not. */
    private static final int QUEUED_WEIGHT = 4;

    private static final int LOAD_MAX = 4 * QUEUED_WEIGHT;

    private final RaftTasks tasks;
    private final Map<String, Runnable> delayed = new TreeMap<>();
    private int load;
    private boolean hasTimer;

    EmptyAppends(RaftTasks tasks) {
        this.tasks = tasks;
    }

    /** Notes a new frame, and whether its commands have waited for the commit of an earlier one. */
    void proposed(boolean hasQueued) {
        load = hasQueued ? Math.min(LOAD_MAX, load + QUEUED_WEIGHT) : Math.max(0, load - 1);
    }

    /** Runs {@code send} now, or later or never if {@code message} brings nothing but the commit index. */
    void pass(String receiver, RaftMessage message, Runnable send) {
        Runnable earlier = delayed.remove(receiver);
        if (message instanceof AppendEntriesRequest append) {
            // MicroRaft numbers the appends whose response it awaits: those with entries, probes and read indexes.
            if (append.getFlowControlSequenceNumber() == 0 && load > LOAD_MAX / 2) {
                delay(receiver, send);
                return;
            }
        } else if (earlier != null) {
            earlier.run();
        }
        send.run();
    }

    private void delay(String receiver, Runnable send) {
        delayed.put(receiver, send);
        if (!hasTimer) {
            hasTimer = true;
            tasks.after(DELAY_NANOS, this::sendDelayed);
        }
    }

    private void sendDelayed() {
        hasTimer = false;
        if (!delayed.isEmpty()) {
            load = Math.max(0, load - 1);
            delayed.values().forEach(Runnable::run);
            delayed.clear();
        }
    }
}
