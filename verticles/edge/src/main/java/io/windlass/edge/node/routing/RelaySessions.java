package io.windlass.edge.node.routing;

import io.windlass.kernel.ports.MemoryPool;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The state that the tasks of one stream or upload share. A task that comes out of turn finds none,
 * because its predecessor has run elsewhere or has lost its result. Used on the loop of relayed
 * tasks.
 */
final class RelaySessions {
    private static final SecureRandom NUMBERS = new SecureRandom();

    private final MemoryPool memory;
    private final Map<Long, Idle> idle = new HashMap<>();

    /** The place of a task in its session. */
    record Turn(long session, long step) {
        static Turn first() {
            return new Turn(NUMBERS.nextLong(), 0);
        }

        Turn next() {
            return new Turn(session, step + 1);
        }
    }

    /** The state between two tasks. */
    interface Session {
        long memoryBytes();

        void end();
    }

    private record Idle(Session session, long step, long bytes, long untilNanos) {}

    RelaySessions(MemoryPool memory) {
        this.memory = memory;
    }

    /**
     * Removes the session that the previous task has left, and returns it if it is this task's
     * turn.
     */
    Optional<Session> take(Turn turn) {
        Idle found = idle.remove(turn.session);
        if (found == null) {
            return Optional.empty();
        }
        memory.release(found.bytes);
        if (found.step != turn.step) {
            found.session.end();
            return Optional.empty();
        }
        return Optional.of(found.session);
    }

    /**
     * Keeps a session for the task after {@code turn}; ends it and returns false if there is no
     * memory.
     */
    boolean keep(Turn turn, Session session, Duration lease) {
        take(turn).ifPresent(Session::end);
        long bytes = session.memoryBytes();
        if (!memory.tryAcquire(bytes)) {
            session.end();
            return false;
        }
        idle.put(turn.session, new Idle(session, turn.step + 1, bytes, System.nanoTime() + lease.toNanos()));
        return true;
    }

    /** Ends the sessions whose next task has not come in time. */
    void tick() {
        long now = System.nanoTime();
        idle.entrySet().stream()
                .filter(one -> now - one.getValue().untilNanos >= 0)
                .map(one -> new Turn(one.getKey(), one.getValue().step))
                .toList()
                .forEach(turn -> take(turn).ifPresent(Session::end));
    }
}
