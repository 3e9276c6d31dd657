package io.windlass.kernel.raft;

import io.microraft.model.message.RaftMessage;
import java.util.HashMap;
import java.util.Map;

/**
 * Keeps a leader from repeating entries that are still on their way to a member. MicroRaft repeats a whole batch
 * whenever a response takes longer than its back-off, which would fill a slow link with copies.
 *
 * <p>MicroRaft numbers the requests whose response it awaits, and a connection keeps their order. Once the member has
 * answered the request with the entries, or a later one, they have arrived or are lost. Until then each repetition goes
 * out as a heartbeat, so no timer has to guess how slow the link is.
 *
 * <p>Used on the Raft loop.
 */
final class Inflights {
    private static final long NONE = -1;

    private final Map<String, Window> windows = new HashMap<>();
    private int term;

    private static final class Window {
        /** The number of the newest request that has left. */
        private long newest;

        /** The index before the entries in flight. */
        private long previous = NONE;

        /** The number of the newest request that left before those entries. */
        private long ahead;
    }

    /** Notes that the entries after {@code previous} go to a member; false if they are in flight already. */
    boolean trySend(String member, int inTerm, long previous) {
        Window window = window(member, inTerm);
        if (window.previous == previous) {
            return false;
        }
        window.previous = previous;
        window.ahead = window.newest;
        return true;
    }

    /** Notes that a request of MicroRaft has left; {@code number} is 0 if it awaits no response. */
    void sent(String member, int inTerm, long number) {
        Window window = window(member, inTerm);
        if (number > 0) {
            // MicroRaft counts from 1 again for a member that has left the group and returns.
            window.ahead = Math.min(window.ahead, number - 1);
            window.newest = number;
        }
    }

    /** Notes the response to the request with this number. */
    void answered(RaftMessage response, long number) {
        Window window = windows.get(response.getSender().getId().toString());
        if (window != null && response.getTerm() == term && number > window.ahead) {
            window.previous = NONE;
        }
    }

    private Window window(String member, int inTerm) {
        if (inTerm != term) {
            term = inTerm;
            windows.clear();
        }
        return windows.computeIfAbsent(member, any -> new Window());
    }
}
