package io.windlass.base.client;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.ThrowingRunnable;

/**
 * The one way in which tests wait for a condition. It polls on the calling thread, with pauses that
 * grow so that a long wait leaves the processors to the node, and fails after two minutes.
 */
public final class Await {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final long PAUSE_MILLIS_MAX = 200;

    private Await() {}

    /** Waits until {@code condition} holds. */
    public static void until(Callable<Boolean> condition) {
        polling().until(condition);
    }

    /** Waits until {@code source} returns an accepted value, which a failure would show. */
    public static <T> T until(Callable<T> source, Predicate<? super T> isAccepted) {
        return polling().until(source, isAccepted);
    }

    /** Returns the first accepted value of {@code source}, or else its value after {@code patience}. */
    public static <T> T atMost(Duration patience, Supplier<T> source, Predicate<? super T> isAccepted) {
        try {
            return polling().atMost(patience).until(source::get, isAccepted);
        } catch (ConditionTimeoutException late) {
            return source.get();
        }
    }

    /**
     * Asks {@code source} again as long as its value says so, each time after the pause that the value names. Returns
     * the last value after {@code patience}.
     */
    public static <T> T repeated(
            Duration patience, T first, Supplier<T> source, Predicate<T> isRepeated, Function<T, Duration> pause) {
        AtomicReference<T> last = new AtomicReference<>(first);
        Duration delay = pause.apply(first);
        if (delay.compareTo(patience) >= 0) {
            return first;
        }
        try {
            return polling()
                    .pollDelay(delay)
                    .pollInterval((polls, any) -> pause.apply(last.get()).plus(grown(polls)))
                    .atMost(patience)
                    .until(() -> last.updateAndGet(before -> source.get()), isRepeated.negate());
        } catch (ConditionTimeoutException late) {
            System.err.println("gave up repeating at " + last.get());
            return last.get();
        }
    }

    /** Waits until {@code assertions} pass; a failure shows their last error. */
    public static void untilAsserted(ThrowingRunnable assertions) {
        polling().untilAsserted(assertions);
    }

    private static ConditionFactory polling() {
        return Awaitility.await()
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .pollDelay(Duration.ZERO)
                .pollInterval((polls, last) -> grown(polls))
                .atMost(TIMEOUT);
    }

    private static Duration grown(int polls) {
        return Duration.ofMillis(Math.min(2L * polls, PAUSE_MILLIS_MAX));
    }
}
