package io.windlass.server.simulation.cluster;

import io.windlass.kernel.raft.RemovedFounderTest;
import io.windlass.server.simulation.harness.Lending;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Tests the simulation: a few seeds with three nodes must find each planted replication bug. */
class ClusterMutantsTest {
    private static final int SEEDS_MAX = 1_000;

    @TempDir
    private Path directory;

    /**
     * The entry point into the mutant's class loader, which shares only JDK types with the caller.
     */
    public static final class Seeds implements LongFunction<Optional<String>> {
        @Override
        public Optional<String> apply(long seed) {
            return ClusterSimulation.run(seed, 3, new Lending.Honest()).failure();
        }
    }

    /** Like {@link Seeds}, with a placement. */
    public static final class MovingSeeds implements LongFunction<Optional<String>> {
        @Override
        public Optional<String> apply(long seed) {
            return PlacedSimulation.run(seed).failure();
        }
    }

    @TestFactory
    @Tag("planted-bugs")
    Stream<DynamicTest> plantedBugsOfMoves() {
        return ClusterMutants.OF_MOVES.stream()
                .map(planted -> planted.mutant().test(planted.name(), "", directory, MovingSeeds.class, SEEDS_MAX));
    }

    @TestFactory
    @Tag("planted-bugs")
    Stream<DynamicTest> plantedBugs() {
        return ClusterMutants.ALL.stream()
                .map(planted -> planted.mutant().test(planted.name(), "", directory, Seeds.class, SEEDS_MAX));
    }

    @TestFactory
    @Tag("planted-bugs")
    DynamicTest plantedBugOfARemovedFounder() {
        ClusterMutants.Planted planted = ClusterMutants.WAITING_FOUNDER;
        return planted.mutant().test(planted.name(), "still waits", directory, RemovedFounderTest.Scenario.class, 1);
    }
}
