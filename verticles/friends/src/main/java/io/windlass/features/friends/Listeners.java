package io.windlass.features.friends;

import io.windlass.base.wire.Id128;
import io.windlass.kernel.signal.DeskAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The subscriptions to a partition's view, indexed by desk and by user. */
final class Listeners {
    private final Map<DeskAddress, Map<Integer, Listener>> byDesk = new HashMap<>();
    private final Map<Id128, List<Listener>> byUser = new HashMap<>();

    /** The listeners of a user; do not keep the list. */
    List<Listener> of(Id128 user) {
        return byUser.getOrDefault(user, List.of());
    }

    /** Adds or replaces a client's subscription. */
    void put(Listener listener) {
        Listener before =
                byDesk.computeIfAbsent(listener.desk(), desk -> new HashMap<>()).put(listener.client(), listener);
        if (before != null) {
            removeOfUser(before);
        }
        byUser.computeIfAbsent(listener.user(), user -> new ArrayList<>(1)).add(listener);
    }

    void remove(DeskAddress desk, int client) {
        Listener listener = byDesk.getOrDefault(desk, Map.of()).get(client);
        if (listener != null) {
            byDesk.get(desk).remove(client);
            removeOfUser(listener);
        }
    }

    void remove(DeskAddress desk) {
        Map<Integer, Listener> all = byDesk.remove(desk);
        if (all != null) {
            all.values().forEach(this::removeOfUser);
        }
    }

    private void removeOfUser(Listener listener) {
        List<Listener> all = byUser.get(listener.user());
        all.remove(listener);
        if (all.isEmpty()) {
            byUser.remove(listener.user());
        }
    }
}
