package io.windlass.server.simulation.wallet;

import io.windlass.server.simulation.Simulation;
import io.windlass.server.simulation.harness.Drawn;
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

/** Bugs planted into groups, reversals, and holds whose receiver is in another partition. */
class DealMutantsTest {
    private static final int SEEDS_MAX = 60;
    private static final String WALLET = "verticles/wallet/src/main/java/io/windlass/features/wallet/";

    private static final List<Planted> PLANTED = List.of(
            new Planted(
                    "a group is made without the leg that cannot be",
                    new SourceMutant(
                            WALLET + "tcc/GroupTransfer.java",
                            "if (failure.isPresent()) {",
                            "if (failure.isPresent() && failure.get().leg() == 0) {"),
                    "I10"),
            new Planted(
                    "a leg spends what another one has reserved",
                    new SourceMutant(
                                    WALLET + "tcc/Changes.java",
                                    "(isReserved ? sums.held - brought : -sums.posted)",
                                    "(isReserved ? -brought : -sums.posted)")
                            .tryingFirst(25),
                    "I10"),
            new Planted(
                    "a partition keeps what it has reserved for a group that has failed",
                    new SourceMutant(
                            WALLET + "tcc/GroupEvent.java", "open.tried().forEach(", "open.awaited().forEach("),
                    "I18"),
            new Planted(
                    "money between two partitions is booked with that of the first payer",
                    new SourceMutant(
                            WALLET + "tcc/BranchEnded.java",
                            "share.other() == Leg.HERE ? coordinator : share.other();",
                            "coordinator;"),
                    "I16"),
            new Planted(
                    "a striped account is closed though its stripes have money",
                    new SourceMutant(WALLET + "standing/Closing.java", "posted == 0 && !hasReserved", "!hasReserved"),
                    "I10"),
            new Planted(
                    "a branch stays when it has ended",
                    new SourceMutant(WALLET + "tcc/BranchEnded.java", "TccGroups.of(state).forget(cause.id());", ""),
                    "rows"),
            new Planted(
                    "a cancelled group with hold legs keeps its reservation",
                    new SourceMutant(
                            WALLET + "holds/LegRun.java",
                            "new LegsApplied(balances.cancelled(),",
                            "new LegsApplied(List.of(),"),
                    "I19"),
            new Planted(
                    "more goes back than a transfer has moved",
                    new SourceMutant(
                            WALLET + "ledger/Reversals.java",
                            "transfer.amount() > rest(transfer)",
                            "transfer.amount() > 2 * rest(transfer)"),
                    "I9"),
            new Planted(
                    "a receiver elsewhere is not told what a hold sets free",
                    new SourceMutant(
                            WALLET + "holds/Holds.java",
                            "terms.tenant(), paid, released, credits)",
                            "terms.tenant(), paid, 0, credits)"),
                    "I16"));

    @TempDir
    private Path directory;

    /** A bug, and the invariant that finds it. */
    private record Planted(String name, SourceMutant mutant, String foundBy) {}

    @TestFactory
    @Tag("planted-bugs")
    Stream<DynamicTest> plantedBugs() {
        return PLANTED.stream()
                .map(planted ->
                        planted.mutant().test(planted.name(), planted.foundBy(), directory, Seeds.class, SEEDS_MAX));
    }

    /**
     * The entry point into the mutant's class loader; runs seeds that have a client with {@link
     * Deals}.
     */
    public static final class Seeds implements LongFunction<Optional<String>> {
        @Override
        public Optional<String> apply(long number) {
            return Simulation.run(number * Drawn.DEALS_EVERY, new Lending.Honest())
                    .failure();
        }
    }
}
