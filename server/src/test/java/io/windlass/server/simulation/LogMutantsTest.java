package io.windlass.server.simulation;

import io.windlass.server.simulation.harness.SourceMutant;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Planted bugs in log trimming; a few seeds must find each of them. */
class LogMutantsTest {
    private static final int SEEDS_MAX = 200;
    private static final String KEEPING = "verticles/kernel/src/main/java/io/windlass/kernel/partition/LogKeeping.java";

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

    @TestFactory
    @Tag("planted-bugs")
    Stream<DynamicTest> plantedBugs() {
        return PLANTED.stream()
                .map(planted -> planted.mutant()
                        .test(planted.name(), planted.foundBy(), directory, SourceMutantsTest.Seeds.class, SEEDS_MAX));
    }
}
