package io.windlass.edge.access;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Counts the WebSockets, event streams and downloads that each end user has open on a node. Any thread. */
public final class UserStreams {
    /** An app opens a few, on each device of its user. */
    public static final int MAX = 100;

    private final Map<StreamOwner, Integer> open = new HashMap<>();

    private record StreamOwner(int tenant, String user) {}

    /** Counts a stream, and returns the action that ends it; empty if the caller's user has too many. */
    public Optional<Runnable> tryOpen(Caller caller) {
        Optional<StreamOwner> owner = caller.principal().user().map(user -> new StreamOwner(caller.tenant(), user));
        if (owner.isEmpty()) {
            return Optional.of(() -> {});
        }
        return tryAdd(owner.get()) ? Optional.of(() -> remove(owner.get())) : Optional.empty();
    }

    private synchronized boolean tryAdd(StreamOwner owner) {
        int count = open.getOrDefault(owner, 0);
        if (count < MAX) {
            open.put(owner, count + 1);
        }
        return count < MAX;
    }

    private synchronized void remove(StreamOwner owner) {
        open.computeIfPresent(owner, (same, count) -> count == 1 ? null : count - 1);
    }
}
