package io.windlass.features.friends;

import io.windlass.base.geo.Coordinates;
import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Sink;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The locations that a desk has recently sent to one partition, which it sends again to a new leader.
 *
 * <p>Signals arrive in order, so the answer to a probe is the receipt for everything before it. A probe is a numbered
 * subscription of the client 0. Used on the desk's event loop.
 */
final class SentLocations {
    /** A leader that still answers this long after a location has not been replaced unawares. */
    private static final long KEPT_NANOS = 5_000_000_000L;

    private static final long PROBE_NANOS = 250_000_000;
    private static final SubscribedArea NOWHERE = new SubscribedArea(new Coordinates(0, 0), 0);

    private final Supplier<Sink> out;
    private final int countMax;
    private final Queue<Sent> sent = new ArrayDeque<>();
    private final Queue<Waiter> waiters = new ArrayDeque<>();
    private int nextProbe = 1;
    private int receivedProbe;

    /** The time of the first turn, or of the last change of leader. */
    private long keptFromNanos;

    private long probedNanos;
    private long nowNanos;

    /** The receipt of {@code probe} covers the location. */
    private record Sent(IntUnaryOperator homes, Runnable resend, Runnable onLost, int probe, long atNanos) {}

    private record Waiter(Consumer<Boolean> onEnd, int probe, long endNanos) {}

    SentLocations(Supplier<Sink> out, int countMax) {
        this.out = out;
        this.countMax = countMax;
    }

    /** Keeps a location. Beyond the limit the oldest one goes; its sender hears of that unless a leader has it. */
    void add(IntUnaryOperator homes, Runnable resend, Runnable onLost) {
        sent.add(new Sent(homes, resend, onLost, nextProbe, nowNanos));
        if (sent.size() > countMax) {
            Sent oldest = sent.remove();
            end(waiter -> waiter.probe - oldest.probe <= 0, false);
            if (oldest.probe - receivedProbe > 0) {
                oldest.onLost.run();
            }
        }
    }

    /** Tells whether the leader has received all locations so far by {@code endNanos}. */
    void await(long endNanos, Consumer<Boolean> onEnd) {
        waiters.add(new Waiter(onEnd, nextProbe, endNanos));
        probe();
    }

    void received(int probe) {
        receivedProbe = probe;
        end(waiter -> waiter.probe - probe <= 0, true);
        while (!sent.isEmpty()
                && sent.element().probe - probe <= 0
                && Math.max(keptFromNanos, sent.element().atNanos) + KEPT_NANOS <= nowNanos) {
            sent.remove();
        }
    }

    /** Sends all again. The history returns a location once, however often it arrives. */
    void resend() {
        sent.forEach(one -> one.resend.run());
        keptFromNanos = nowNanos;
        probe();
    }

    void turn(long timeNanos) {
        keptFromNanos = nowNanos == 0 ? timeNanos : keptFromNanos;
        nowNanos = timeNanos;
        end(waiter -> waiter.endNanos <= nowNanos, false);
        if (!sent.isEmpty() && nowNanos - probedNanos >= PROBE_NANOS) {
            probe();
        }
    }

    /**
     * Gives everything to the {@code count} descendants of its partition, which are in {@code all} from {@code first}
     * on.
     */
    void handOver(List<SentLocations> all, int first, int count) {
        List<SentLocations> descendants = all.subList(first, first + count);
        descendants.forEach(one -> one.nowNanos = nowNanos);
        for (Waiter waiter : waiters) {
            int[] open = {count};
            Consumer<Boolean> onEnd = isReceived -> {
                if (open[0] > 0 && (--open[0] == 0 || !isReceived)) {
                    open[0] = 0;
                    waiter.onEnd.accept(isReceived);
                }
            };
            // No probe yet: it must follow the locations.
            descendants.forEach(one -> one.waiters.add(new Waiter(onEnd, one.nextProbe, waiter.endNanos)));
        }
        sent.forEach(one -> all.get(one.homes.applyAsInt(all.size())).add(one.homes, one.resend, one.onLost));
    }

    private void end(Predicate<Waiter> isOver, boolean isReceived) {
        while (!waiters.isEmpty() && isOver.test(waiters.element())) {
            waiters.remove().onEnd.accept(isReceived);
        }
    }

    /** The numbers are odd, since the round 0 has no area. */
    private void probe() {
        NOWHERE.write(out.get().u8(Signal.JOIN).u32(0).u128(new Id128(0, 0)).u32(nextProbe));
        nextProbe += 2;
        probedNanos = nowNanos;
    }
}
