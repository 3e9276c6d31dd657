package io.windlass.edge.overload;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A bounded queue whose owners, such as addresses or tenants, take turns. Not thread-safe.
 *
 * @param <T> the items, which must differ from each other
 */
final class FairQueue<T> {
    private final Map<Object, ArrayDeque<T>> byOwner = new HashMap<>();
    private final ArrayDeque<Object> turns = new ArrayDeque<>();
    private final int sizeMax;
    private int size;

    FairQueue(int sizeMax) {
        this.sizeMax = sizeMax;
    }

    /**
     * Adds an item. A full queue gives up the oldest item of the owner that has the most, the last in line of equals.
     *
     * @param isNewestFirst whether an owner that has nothing waiting gets the next turn
     * @return the item that has made room
     */
    Optional<T> add(Object owner, T item, boolean isNewestFirst) {
        Optional<T> evicted = Optional.empty();
        if (size == sizeMax) {
            Object loser = turns.stream()
                    .reduce((one, later) ->
                            byOwner.get(one).size() > byOwner.get(later).size() ? one : later)
                    .orElseThrow();
            evicted = Optional.of(byOwner.get(loser).getFirst());
            remove(loser, evicted.get());
        }
        if (!byOwner.containsKey(owner)) {
            byOwner.put(owner, new ArrayDeque<>());
            if (isNewestFirst) {
                turns.addFirst(owner);
            } else {
                turns.addLast(owner);
            }
        }
        byOwner.get(owner).addLast(item);
        size++;
        return evicted;
    }

    /** Takes the oldest or the newest item of the owner whose turn it is. */
    Optional<T> take(boolean isNewestFirst) {
        if (size == 0) {
            return Optional.empty();
        }
        Object owner = turns.removeFirst();
        ArrayDeque<T> own = byOwner.get(owner);
        T item = isNewestFirst ? own.removeLast() : own.removeFirst();
        size--;
        if (own.isEmpty()) {
            byOwner.remove(owner);
        } else {
            turns.addLast(owner);
        }
        return Optional.of(item);
    }

    /** Removes an item; false if it has left the queue before. */
    boolean remove(Object owner, T item) {
        ArrayDeque<T> own = byOwner.get(owner);
        if (own == null || !own.remove(item)) {
            return false;
        }
        size--;
        if (own.isEmpty()) {
            byOwner.remove(owner);
            turns.removeLastOccurrence(owner);
        }
        return true;
    }
}
