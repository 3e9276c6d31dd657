package io.windlass.server.simulation.wallet;

import io.windlass.server.simulation.SourceMutantsTest;
import io.windlass.server.simulation.harness.SourceMutant;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Bugs planted into holds, into transfers between partitions, and into the messages that those are
 * made of.
 */
class WalletMutantsTest {
    private static final int SEEDS_MAX = 300;
    private static final String CHANNEL = "verticles/kernel/src/main/java/io/windlass/kernel/channel/";

    private static final String WALLET = "verticles/wallet/src/main/java/io/windlass/features/wallet/";

    private static final List<Planted> PLANTED = List.of(
            new Planted(
                    "a message counts as taken though its receiver has refused it",
                    new SourceMutant(
                                    CHANNEL + "Courier.java",
                                    "way.taken = Math.max(way.taken, before + count);",
                                    "way.taken = last;")
                            .tryingFirst(114),
                    ""),
            new Planted(
                    "a receiver does not note what it has taken",
                    new SourceMutant(WALLET + "legacy/CreditDecided.java", "state.channels().receive(arrival);", ""),
                    "liveness"),
            new Planted(
                    "the payer keeps the money that the receiver has got",
                    new SourceMutant(
                            WALLET + "legacy/EndTransfer.java",
                            "? account.posted() - amount : account.posted();",
                            "? account.posted() : account.posted();"),
                    "I5"),
            new Planted(
                    "money moves though the other partition has refused to reserve it",
                    new SourceMutant(
                            WALLET + "tcc/HearBranch.java", "group.failure().isEmpty();", "group.waiting() == 0;"),
                    "I18"),
            new Planted(
                    "the receiver gets the money and it stays announced",
                    new SourceMutant(WALLET + "tcc/Changes.java", "share.gives() ? 0 : -amount);", "0);"),
                    "I5"),
            new Planted(
                    "a run counts as taken though its receiver has refused it",
                    new SourceMutant(
                                    CHANNEL + "RunCourier.java",
                                    "queue.confirm(received);",
                                    "queue.confirm(run.last());")
                            .tryingFirst(31),
                    ""),
            new Planted(
                    "a new leader does not read the missing steps from its log",
                    new SourceMutant(
                                    CHANNEL + "RunCourier.java",
                                    "queue.found(run);",
                                    "rest(Courier.PATIENCE_NANOS); attempt++;")
                            .tryingFirst(167),
                    "liveness"),
            new Planted(
                    "the payer of a run loses what the receiver has refused",
                    new SourceMutant(WALLET + "runs/RunTransfers.java", "code == 0 ? -amount : 0", "-amount"),
                    "I5"),
            new Planted(
                    "the payer of a Saga loses what the receiver has refused",
                    new SourceMutant(
                            WALLET + "runs/SagaStep.java", "code == 0 ? voucher.amount() : 0", "voucher.amount()"),
                    "I5"),
            new Planted(
                    "a run confirms a try that was refused",
                    new SourceMutant(
                            WALLET + "runs/TakeRun.java", "demand == Demand.TRY && code == 0", "demand == Demand.TRY"),
                    "I18"),
            new Planted(
                    "a hold pays when its time is over",
                    new SourceMutant(
                            WALLET + "holds/HoldCommand.java",
                            "hold.get().isOver(moment)",
                            "hold.get().remaining() < 0"),
                    "I8"),
            new Planted(
                    "a capture takes more than is left of its hold",
                    new SourceMutant(
                                    WALLET + "holds/HoldCommand.java",
                                    "units > hold.remaining()",
                                    "units > (isElsewhere ? 1 : 2) * hold.remaining()")
                            .tryingFirst(20),
                    "I8"),
            new Planted(
                    "a hold that was voided is still there",
                    new SourceMutant(WALLET + "holds/Holds.java", "open.contains(hold.id())", "false"),
                    ""));

    @TempDir
    private Path directory;

    /** A bug, and the invariant that finds it. */
    private record Planted(String name, SourceMutant mutant, String foundBy) {}

    @TestFactory
    @Tag("planted-bugs")
    Stream<DynamicTest> plantedBugs() {
        return PLANTED.stream()
                .map(planted -> planted.mutant()
                        .test(planted.name(), planted.foundBy(), directory, SourceMutantsTest.Seeds.class, SEEDS_MAX));
    }
}
