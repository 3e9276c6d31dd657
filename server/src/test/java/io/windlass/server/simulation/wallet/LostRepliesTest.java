package io.windlass.server.simulation.wallet;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.kernel.partition.Reply;
import io.windlass.server.simulation.Simulation;
import io.windlass.server.simulation.harness.Lending;
import io.windlass.server.simulation.harness.SourceMutant;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Partitions send again what their receiver has taken, because its reply was lost. */
class LostRepliesTest {
    private static final int SEEDS_MAX = 100;

    /** Runs a seed in which every third delivery loses its replies. */
    public static final class Lossy implements LongFunction<Optional<String>> {
        @Override
        public Optional<String> apply(long seed) {
            Lending losing = new Lending() {
                private int deliveries;

                @Override
                public List<Reply> delivered(List<Reply> replies) {
                    return ++deliveries % 3 == 0 ? List.of() : replies;
                }
            };
            return Simulation.run(seed, losing).failure();
        }
    }

    @Seeds(15)
    void moneyMovesOnce(long seed) {
        assertEquals(Optional.empty(), new Lossy().apply(seed));
    }

    @TestFactory
    @Tag("planted-bugs")
    DynamicTest plantedBug(@TempDir Path directory) {
        return new SourceMutant(
                        "verticles/kernel/src/main/java/io/windlass/kernel/packed/RunCommand.java",
                        "run().previous(step) == received(state)",
                        "run().previous(step) <= received(state)")
                .test("a step of a run is taken again", "", directory, Lossy.class, SEEDS_MAX);
    }
}
