package io.windlass.server.simulation.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.feature.contract.SeedCount;
import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.server.simulation.harness.Lending;
import io.windlass.server.simulation.harness.Result;
import io.windlass.server.simulation.harness.SeedRuns;
import java.util.Optional;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs seeds with several nodes in every build; a failing seed is printed with its command. */
@Tag("seeded")
class ClusterSimulationTest {

    private static final long FIRST = Long.getLong("windlass.first", 1L);

    /** Seeds that have found a bug, real or planted. */
    @ParameterizedTest
    @ValueSource(
            longs = {
                24,
                39,
                44,
                59,
                368,
                1_543,
                100_396,
                103_753,
                7_702_535,
                1_797_930_388_547L,
                1_797_931_110_752L,
                1_797_948_235_445L,
                1_797_948_257_332L,
                42,
                54,
                1_797_949_551_607L,
                1_797_961_529_116L,
                1_798_553_805_115L
            })
    void aSeedThatHasFoundSomethingStaysGreen(long seed) {
        assertEquals(Optional.empty(), run(seed, 3).failure());
    }

    @Test
    @Tag("seeds")
    void everyInvariantHoldsWithThreeNodes() throws InterruptedException {
        assertHolds(seed -> run(seed, 3), 200);
    }

    @Test
    @Tag("seeds")
    void everyInvariantHoldsWithFiveNodes() throws InterruptedException {
        assertHolds(seed -> run(seed, 5), 20);
    }

    @Test
    @Tag("seeds")
    void everyInvariantHoldsWhilePartitionsSplit() throws InterruptedException {
        assertHolds(SplitSimulation::run, 40);
    }

    @Test
    @Tag("seeds")
    void everyInvariantHoldsWhenDisksGoBackInTime() throws InterruptedException {
        assertHolds(SimulationMain::rollbacks, 12);
    }

    @Test
    @Tag("seeds")
    void everyInvariantHoldsWhileReplicasMove() throws InterruptedException {
        assertHolds(PlacedSimulation::run, 30);
    }

    @ParameterizedTest
    @ValueSource(
            longs = {
                82,
                116,
                1_104,
                2_147,
                1_798_347_000_034L,
                1_798_348_000_333L,
                1_798_349_004_798L,
                1_798_349_006_561L
            })
    void aSeedWithMovesThatHasFoundSomethingStaysGreen(long seed) {
        assertEquals(Optional.empty(), PlacedSimulation.run(seed).failure());
    }

    @ParameterizedTest
    @ValueSource(longs = {9, 13, 30})
    void aSeedWithSplitsThatHasFoundSomethingStaysGreen(long seed) {
        assertEquals(Optional.empty(), SplitSimulation.run(seed).failure());
    }

    @Seeds(3)
    void theSameSeedIsTheSameRun(long seed) {
        long hash = run(seed, 3).hash();
        assertEquals(hash, run(seed, 3).hash());
        assertNotEquals(hash, run(-seed, 3).hash());
    }

    private static void assertHolds(LongFunction<Result> simulation, int seeds) throws InterruptedException {
        long done = SeedCount.done(seeds);
        assertTrue(new SeedRuns(simulation, FIRST + done, SeedCount.of(seeds) - done).run());
    }

    private static Result run(long seed, int nodes) {
        return ClusterSimulation.run(seed, nodes, new Lending.Honest());
    }
}
