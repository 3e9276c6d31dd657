package io.windlass.server.it.sameness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.server.it.sameness.ReleaseComparison.Plan;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends each line of a {@link DrawnProgram} to a node of the last release and to one of this build, and allows only
 * the differences of {@link CorrectedAnswers}. {@code -Dwindlass.system=queue} runs the stories of one system.
 */
@Tag("release")
@Tag("upgrades")
@Tag("oracle")
class SameAsReleaseIT {
    private static final int SEEDS = 2;
    private static final int RUNS = 4 * SEEDS;
    private static final Optional<String> SYSTEM = Optional.ofNullable(System.getProperty("windlass.system"));
    private static final List<String> SYSTEMS = SYSTEM.map(List::of).orElse(DrawnProgram.SYSTEMS);
    private static final String REPORT = """
            seed %d: this build answers otherwise than the last release
            %s
            Mend it, or list the wrong result that it corrects in %s. To repeat this run:
            mvn -Pfast -B -ntp -pl server -am verify -Dtest=None -Dit.test='SameAsReleaseIT#%s' -Dit.excludedTags= \
            -Dsurefire.failIfNoSpecifiedTests=false -Dfailsafe.failIfNoSpecifiedTests=false -Dseed=%1$d%s""";
    private static final AtomicInteger PASSED = new AtomicInteger();
    private static CorrectedAnswers corrected;

    @TempDir
    private Path directory;

    @BeforeAll
    static void readCorrections() throws IOException {
        corrected = CorrectedAnswers.read();
    }

    @Seeds(SEEDS)
    void newDataOnOnePartition(long seed, TestInfo test) throws IOException {
        compare(seed, test, 1, false);
    }

    @Seeds(SEEDS)
    void newDataOnFourPartitions(long seed, TestInfo test) throws IOException {
        compare(seed, test, 4, false);
    }

    @Seeds(SEEDS)
    void upgradedDataOnOnePartition(long seed, TestInfo test) throws IOException {
        compare(seed, test, 1, true);
    }

    @Seeds(SEEDS)
    void upgradedDataOnFourPartitions(long seed, TestInfo test) throws IOException {
        compare(seed, test, 4, true);
    }

    /** An entry may be met in only one of the usual runs, so fewer runs say nothing about it. */
    @AfterAll
    static void noCorrectionIsStale() {
        if (PASSED.get() >= RUNS && System.getProperty("windlass.first") == null) {
            assertEquals(List.of(), corrected.stale(SYSTEMS), "stale entries in " + CorrectedAnswers.FILE);
        }
    }

    private void compare(long seed, TestInfo test, int partitions, boolean isUpgraded) throws IOException {
        // Each kind of run gets programs of its own.
        DrawnProgram program = new DrawnProgram(seed + (isUpgraded ? -partitions : partitions));
        List<String> faults = new Plan(partitions, isUpgraded, Optional.empty(), corrected)
                .faultsOf(program.withUpgrade(SYSTEMS), directory);
        String name = test.getTestMethod().orElseThrow().getName();
        if (!faults.isEmpty()) {
            String report = REPORT.formatted(
                    seed,
                    faults.stream().distinct().collect(Collectors.joining("\n")),
                    CorrectedAnswers.FILE,
                    name,
                    SYSTEM.map(system -> " -Dwindlass.system=" + system).orElse(""));
            tell(report);
            fail(report);
        }
        tell(name + ": the answers are the same with seed " + seed);
        PASSED.incrementAndGet();
    }

    /** The runs take minutes, so {@code scripts/test} shows these lines at once. */
    private static void tell(String text) {
        text.lines().forEach(line -> System.out.println("oracle: " + line));
    }
}
