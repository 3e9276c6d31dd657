package io.windlass.server.released;

import static io.windlass.server.released.KnownDifferences.RELEASE;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The programs of the last release get their results from this build, except the {@link KnownDifferences}. {@code
 * -Dwindlass.program=REGEX} picks runs by the start of their names, such as {@code hotel.md NEW}.
 */
@Tag("release")
@Tag("upgrades")
@Execution(ExecutionMode.CONCURRENT)
class ReleasedProgramsIT {
    private static KnownDifferences known;
    private static ReleasedManual manual;
    private static ReleasedTests tests;

    @BeforeAll
    static void buildTheRelease() throws IOException {
        Path checkout = RELEASE.checkout();
        known = KnownDifferences.read();
        manual = new ReleasedManual(checkout, RELEASE.format());
        tests = new ReleasedTests(checkout);
    }

    @ParameterizedTest(name = "{0} {1}", allowZeroInvocations = true)
    @MethodSource("pages")
    void aPagePrintsWhatItsReleasePrinted(String name, NodeData data, @TempDir Path directory) throws Exception {
        known.check(name, data, manual.run(name, data, directory));
    }

    /** The classes share a JVM, whose start costs as much as most of them. */
    @ParameterizedTest
    @EnumSource
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void theTestsOfTheReleasePass(NodeData data, @TempDir Path directory) throws Exception {
        var failures = tests.run(picked(tests.names(), data).toList(), data, directory);
        assertAll(failures.keySet().stream().map(name -> () -> known.check(name, data, failures.get(name))));
    }

    @Test
    void theReleaseHasItsProgramsAndAllListedOnes() {
        assertTrue(programs().containsAll(List.of("transfers.md", "wallet.WalletIT")), programs()::toString);
        known.entries().forEach(entry -> assertTrue(programs().contains(entry.program()), "stale: " + entry));
    }

    static Stream<Arguments> pages() {
        return Stream.of(NodeData.values())
                .flatMap(data -> picked(manual.names(), data).map(name -> Arguments.of(name, data)));
    }

    private static Stream<String> picked(List<String> names, NodeData data) {
        String pattern = "(" + System.getProperty("windlass.program", "") + ").*";
        return names.stream().filter(name -> (name + " " + data).matches(pattern));
    }

    private static List<String> programs() {
        return Stream.concat(manual.names().stream(), tests.names().stream()).toList();
    }
}
