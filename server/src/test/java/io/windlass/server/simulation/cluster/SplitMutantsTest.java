package io.windlass.server.simulation.cluster;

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

/** Bugs planted into the split of partitions; a few seeds must find each of them. */
class SplitMutantsTest {
    private static final int SEEDS_MAX = 300;
    private static final String KERNEL = "verticles/kernel/src/main/java/io/windlass/kernel/";
    private static final String WALLET = "verticles/wallet/src/main/java/io/windlass/features/wallet/";
    private static final String HERITAGE = WALLET + "ledger/Heritage.java";
    private static final String HOLDS = WALLET + "holds/Holds.java";

    private static final List<Planted> PLANTED = List.of(
            new Planted(
                    "a split does not wait for the drain",
                    new SourceMutant(
                            KERNEL + "format/SplitState.java",
                            "isPaused() && features.orElseThrow().areDrained()",
                            "isPaused()"),
                    "split: decided before"),
            new Planted(
                    "an attempt that has failed is decided",
                    new SourceMutant(
                                    "server/src/main/java/io/windlass/server/partitions/SplitDriver.java",
                                    "drained.failed() ? Stage.ABORTING : Stage.DECIDED",
                                    "Stage.DECIDED")
                            .tryingFirst(30),
                    "a row is missing"),
            new Planted(
                    "a paused partition takes new commands",
                    new SourceMutant(
                                    KERNEL + "partition/Inbox.java",
                                    "isPaused.getAsBoolean() && !item.isContinuation()",
                                    "false")
                            .tryingFirst(9),
                    ""),
            new Planted(
                    "both children keep an account",
                    new SourceMutant(HERITAGE, "departed.add(account);", ""),
                    "other accounts"),
            new Planted(
                    "both children keep the money of a stripe",
                    new SourceMutant(
                            HERITAGE, "accounts.change(handle, AccountRow.emptying(fork.sequence() + 1));", ""),
                    "other accounts"),
            new Planted(
                    "the clearing account misses a departed balance",
                    new SourceMutant(HERITAGE, "state.crossings().handOver(sibling, account);", ""),
                    "I16"),
            new Planted(
                    "a hold stays with the wrong child",
                    new SourceMutant(
                            HOLDS,
                            "int payer = fork.partitionOf(terms.tenant(), from);",
                            "int payer = here - fork.index() % 2;"),
                    "other holds"),
            new Planted(
                    "the receiver of a hold in the sibling expects nothing",
                    new SourceMutant(HOLDS, "if (receiver == here) {", "if (receiver < 0) {").tryingFirst(13),
                    ""),
            new Planted(
                    "a child forgets old ids",
                    new SourceMutant(
                            WALLET + "ledger/Wallets.java",
                            "return ids.find(Key.of(source, id));",
                            "return ids.find(Key.of(source, id))"
                                    + ".filter(row -> !heritage().isInherited(row.sequence()));"),
                    ""),
            new Planted(
                    "an old event gets the position of a child",
                    new SourceMutant(
                            KERNEL + "lineage/Ancestry.java",
                            "return Lineage.in(generation, partition);",
                            "return partition;"),
                    ""));

    @TempDir
    private Path directory;

    /** A bug, and the message of the check that must find it. */
    private record Planted(String name, SourceMutant mutant, String foundBy) {}

    @TestFactory
    @Tag("planted-bugs")
    Stream<DynamicTest> plantedBugs() {
        return PLANTED.stream()
                .map(planted ->
                        planted.mutant().test(planted.name(), planted.foundBy(), directory, Seeds.class, SEEDS_MAX));
    }

    /** The entry point into the mutant's class loader, which shares only JDK types with the caller. */
    public static final class Seeds implements LongFunction<Optional<String>> {
        @Override
        public Optional<String> apply(long seed) {
            return SplitSimulation.run(seed).failure();
        }
    }
}
