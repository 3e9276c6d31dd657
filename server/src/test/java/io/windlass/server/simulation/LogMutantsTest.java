package io.windlass.server.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.features.wallet.WalletFeature;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.server.simulation.harness.Lending;
import io.windlass.server.simulation.harness.SourceMutant;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Planted bugs in log trimming; a few seeds must find each of them. */
class LogMutantsTest {
    private static final int SEEDS_MAX = 200;
    private static final String KEEPING =
            "verticles/kernel/src/main/java/io/windlass/kernel/partition/upkeep/LogKeeping.java";

    private static final List<Planted> PLANTED = List.of(
            new Planted(
                    "a log lets go of what a start reads",
                    new SourceMutant(KEEPING, "next.segment() > most || ", ""),
                    "without a fault"),
            new Planted(
                    "segments go that a snapshot names",
                    new SourceMutant(KEEPING, "snapshots.beginWith(first.segment());", ""),
                    "without a fault"));

    @TempDir
    private Path directory;

    /** A bug, and the message of the check that must find it. */
    private record Planted(String name, SourceMutant mutant, String foundBy) {}

    @Seeds(15)
    void everyInvariantHoldsWhileLogsAreTrimmedByAge(long seed) {
        assertEquals(Optional.empty(), new WalletAlone().apply(seed));
    }

    @TestFactory
    @Tag("planted-bugs")
    Stream<DynamicTest> plantedBugs() {
        return PLANTED.stream()
                .map(planted -> planted.mutant()
                        .test(planted.name(), planted.foundBy(), directory, WalletAlone.class, SEEDS_MAX));
    }

    /** Runs a seed without the queue, beside which a log is thinned instead of trimmed by age. */
    public static final class WalletAlone implements LongFunction<Optional<String>>, Lending {
        @Override
        public List<Feature<?>> features() {
            return List.of(new WalletFeature());
        }

        @Override
        public Optional<String> apply(long seed) {
            return Simulation.run(seed, this).failure();
        }
    }
}
