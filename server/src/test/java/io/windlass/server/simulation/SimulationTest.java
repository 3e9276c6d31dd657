package io.windlass.server.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.server.simulation.harness.Lending;
import io.windlass.server.simulation.harness.Result;
import io.windlass.server.simulation.harness.SeedRuns;
import java.util.Optional;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs seeds in every build: first those that have found a bug, real or planted, then 100 others. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SimulationTest {
    @Order(1)
    @ParameterizedTest
    @ValueSource(longs = {14, 19, 20, 43, 85, 88, 94, 101, 114, 150, 272, 313, 1_725, 1_905, 4_450, 4_576})
    void aSeedThatHasFoundSomethingStaysGreen(long seed) {
        assertHolds(seed);
    }

    @Order(2)
    @Seeds(100)
    void everyInvariantHolds(long seed) {
        assertHolds(seed);
    }

    @Order(3)
    @Seeds(10)
    void theSameSeedIsTheSameRun(long seed) {
        long hash = Simulation.run(seed, new Lending.Honest()).hash();
        assertEquals(hash, Simulation.run(seed, new Lending.Honest()).hash());
        assertNotEquals(hash, Simulation.run(-seed, new Lending.Honest()).hash());
    }

    private static Result run(long seed) {
        return Simulation.run(seed, new Lending.Honest());
    }

    private static void assertHolds(long seed) {
        assertEquals(Optional.empty(), SeedRuns.check(SimulationTest::run, seed).failure());
    }
}
