package io.windlass.server.restart;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.features.wallet.WalletFeature;
import io.windlass.features.webhooks.WebhooksFeature;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.job.Wakeups;
import io.windlass.kernel.partition.node.Limits;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.simulation.SimulatedDisk;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The leader's timer, on a real partition in virtual time. */
class WakeupsTest {
    private static final long PERIOD_NANOS = 250_000_000;

    private final Machine machine = new Machine(new SimulatedDisk(() -> 0), Limits.State.DEFAULT).boot();
    private final VirtualTime time = machine.time();
    private final Wakeups wakeups = new Wakeups(time, time);
    private final List<Long> runs = new ArrayList<>();

    private void lead(Class<? extends Feature<?>> feature, Consumer<Deadlines> task) {
        wakeups.add(
                machine.features().stream()
                        .filter(feature::isInstance)
                        .findFirst()
                        .orElseThrow(),
                PERIOD_NANOS,
                (partition, deadlines) -> {
                    runs.add(time.epochNanos());
                    task.accept(deadlines.get());
                });
        wakeups.lead(machine.partition());
    }

    private int runsIn(int seconds) {
        runs.clear();
        boolean[] isOver = {false};
        time.schedule(() -> isOver[0] = true, Duration.ofSeconds(seconds).toNanos() + 1);
        time.until(() -> isOver[0]);
        return runs.size();
    }

    @Test
    void anIdleFeatureIsAskedOnceAndAgainAfterItsRowsHaveChanged() {
        lead(WalletFeature.class, deadlines -> {});
        assertEquals(1, runsIn(30));

        machine.open("alice", "customer");
        wakeups.committed();

        assertEquals(1, runsIn(30));
    }

    @Test
    void theCommitsOfAnotherFeatureWakeNobody() {
        lead(WebhooksFeature.class, deadlines -> {});
        runsIn(1);

        machine.open("alice", "customer");
        wakeups.committed();

        assertEquals(0, runsIn(30));
    }

    @Test
    void aFeatureIsAskedWithinAPeriodOfItsDeadline() {
        long deadline = time.epochNanos() + Duration.ofMillis(7_300).toNanos();
        lead(WalletFeature.class, deadlines -> deadlines.isDue(deadline));

        assertEquals(2, runsIn(30));
        assertEquals(0, Math.floorDiv(runs.get(1) - deadline, PERIOD_NANOS));
    }

    @Test
    void aFeatureThatWaitsForADeadlineIsAskedWhenMemoryIsFoundShort() {
        Machine full = new Machine(new SimulatedDisk(() -> 0), new Limits.State(1 << 20, 1_000, 1)).boot();
        Wakeups timer = new Wakeups(full.time(), full.time());
        List<Boolean> shortages = new ArrayList<>();
        timer.add(full.features().get(0), PERIOD_NANOS, (partition, deadlines) -> {
            shortages.add(partition.upkeep().room().shortOfMemory().isPresent());
            deadlines.get().isDue(Long.MAX_VALUE / 2);
        });
        timer.lead(full.partition());

        long end = full.time().epochNanos() + Duration.ofSeconds(30).toNanos();
        full.time().until(() -> full.time().epochNanos() > end);

        assertEquals(List.of(false, true), shortages);
    }

    @Test
    void aClockThatJumpsPastADeadlineIsNoticed() {
        long deadline = time.epochNanos() + Duration.ofDays(1).toNanos();
        lead(WalletFeature.class, deadlines -> deadlines.isDue(deadline));
        runsIn(5);

        time.skip(Duration.ofDays(2));

        assertEquals(1, runsIn(1));
    }

    @Test
    void aLogThatIsAheadRunsAtHalfSpeedUntilTheClockHasCaughtUp() {
        time.skip(Duration.ofSeconds(20));
        machine.open("alice", "customer");
        time.skip(Duration.ofSeconds(-20));
        long timeout = machine.partition().timeNanos() + Duration.ofSeconds(5).toNanos();
        lead(WalletFeature.class, deadlines -> deadlines.isDue(timeout));

        assertEquals(1, runsIn(9));
        assertEquals(1, runsIn(2));

        runsIn(30);
        machine.open("bob", "customer");
        assertEquals(0, (time.epochNanos() - machine.partition().committed().timeNanos()) / 100_000_000);
    }

    @Test
    void workThatGoesOnGetsOneTurnInEachPeriodAndOnlyOnTheLeader() {
        lead(WalletFeature.class, Deadlines::again);
        assertEquals(40, runsIn(10));

        machine.partition().following(Optional.empty());

        assertEquals(0, runsIn(10));
    }
}
