package io.windlass.features.friends;

import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/**
 * The sessions of a desk by number. A number combines an array index with a generation count, so a
 * late signal for a closed session does not reach its successor.
 */
final class LiveSessions {
    private static final int PLACE_BITS = 20;
    private static final int PLACES = 1 << PLACE_BITS;

    private LiveSession[] sessions = new LiveSession[16];

    /** The latest generation of each index, stored above the index bits. */
    private int[] numbers = new int[16];

    private int used;
    private int[] free = new int[16];
    private int freeCount;

    /** Adds the session that {@code maker} creates from a new number. */
    LiveSession add(IntFunction<LiveSession> maker) {
        int place = freeCount > 0 ? free[--freeCount] : used++;
        if (place == sessions.length) {
            sessions = Arrays.copyOf(sessions, place * 2);
            numbers = Arrays.copyOf(numbers, place * 2);
        }
        numbers[place] += PLACES;
        if ((numbers[place] | place) == 0) {
            // 0 stands for no client.
            numbers[place] = PLACES;
        }
        sessions[place] = maker.apply(numbers[place] | place);
        return sessions[place];
    }

    /** Returns the session with {@code number}, or null if it is closed. */
    LiveSession find(int number) {
        int place = number & (PLACES - 1);
        LiveSession session = place < sessions.length ? sessions[place] : null;
        return session != null && session.number() == number ? session : null;
    }

    void remove(LiveSession session) {
        int place = session.number() & (PLACES - 1);
        sessions[place] = null;
        if (freeCount == free.length) {
            free = Arrays.copyOf(free, freeCount * 2);
        }
        free[freeCount++] = place;
    }

    void forEach(Consumer<LiveSession> action) {
        for (int place = 0; place < used; place++) {
            if (sessions[place] != null) {
                action.accept(sessions[place]);
            }
        }
    }
}
