package io.windlass.base.client;

import java.time.Duration;
import java.util.concurrent.Callable;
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

    /** Waits until {@code assertions} pass; a failure shows their last error. */
    public static void untilAsserted(ThrowingRunnable assertions) {
        polling().untilAsserted(assertions);
    }

    private static ConditionFactory polling() {
        return Awaitility.await()
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .pollDelay(Duration.ZERO)
                .pollInterval((polls, last) -> Duration.ofMillis(Math.min(2L * polls, PAUSE_MILLIS_MAX)))
                .atMost(TIMEOUT);
    }
}
