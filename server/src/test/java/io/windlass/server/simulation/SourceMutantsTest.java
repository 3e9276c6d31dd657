package io.windlass.server.simulation;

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

/** Planted bugs in the path of packed commands; a few seeds must find each of them. */
public class SourceMutantsTest {
    private static final int SEEDS_MAX = 200;
    private static final String KERNEL = "verticles/kernel/src/main/java/io/windlass/kernel/";
    private static final String RUN = KERNEL + "partition/PackedRun.java";
    private static final String APPENDED = KERNEL + "table/AppendedTable.java";
    private static final String COMMITTED = KERNEL + "table/CommittedTable.java";
    private static final String DECIDED = KERNEL + "table/DecidedTable.java";
    private static final String TEXTS = KERNEL + "table/DecidedBytes.java";
    private static final String WALLET = "verticles/wallet/src/main/java/io/windlass/features/wallet/";
    private static final String TRANSFERS = WALLET + "packed/PackedTransfers.java";

    private static final List<Planted> PLANTED = List.of(
            new Planted(
                    "results told before the commit",
                    new SourceMutant(
                            RUN,
                            "builder.promise(new Stretch(outcomes, end, builder.next().sequence()));",
                            "new Stretch(outcomes, end, builder.next().sequence()).keep();"),
                    "I13"),
            new Planted(
                    "a batch cut between two frames answers one command twice",
                    new SourceMutant(RUN, "            promised = end;", "promised = isDecided() ? end : end - 1;"),
                    "the result of another command"),
            new Planted(
                    "a batch cut between two frames answers one command never",
                    new SourceMutant(RUN, "            promised = end;", "promised = isDecided() ? end : end + 1;"),
                    "liveness"),
            new Planted(
                    "a dropped frame's packed commands are told as done",
                    new SourceMutant(RUN, "answer(from, to, Replies.outcomeUnknown().answer());", "ended(to - from);"),
                    "I13"),
            new Planted(
                    "a dropped row stays in the index",
                    new SourceMutant(APPENDED, "row = chunks.count() - 1;", "row = chunks.count() - 2;")
                            .tryingFirst(43),
                    "without a fault"),
            new Planted(
                    "an id stays decided though its frame was void",
                    new SourceMutant(
                            APPENDED,
                            "        for (long row = chunks.count() - 1;",
                            "if (committedCount > 0) {"
                                    + "sealed.clear(); openDigest = 0; return;}"
                                    + "for (long row = chunks.count() - 1;"),
                    ""),
            new Planted(
                    "a commit moves the line one row too far",
                    new SourceMutant(APPENDED, "committedCount = oldest.end;", "committedCount = oldest.end + 1;"),
                    ""),
            new Planted(
                    "a pending row is found by its number alone",
                    new SourceMutant(
                            KERNEL + "table/NumberedPlaces.java",
                            "rows.matches(place, first, second, third, fourth)",
                            "true"),
                    ""),
            new Planted(
                    "the stages decide an id that was used",
                    new SourceMutant(
                            WALLET + "ledger/TransferArrays.java",
                            "return ids.addWhileAbsent(from, to);",
                            "return Math.min(to, ids.addWhileAbsent(from, to) + 1);"),
                    ""),
            new Planted(
                    "the stages ignore a frozen destination",
                    new SourceMutant(
                            WALLET + "ledger/StagedTransfers.java",
                            "if (refusal.isPresent())",
                            "if (refusal.filter(no -> no != WalletRejection.DESTINATION_FROZEN).isPresent())"),
                    "I10"),
            new Planted(
                    "a packed transfer across partitions is done in one",
                    new SourceMutant(TRANSFERS, "? debit : SEVERAL;", "? debit : debit;"),
                    ""),
            new Planted(
                    "a replay is not told to be one",
                    new SourceMutant(
                            WALLET + "packed/TransferResults.java",
                            "known | (replayed ? ResultLayout.REPLAYED : 0)",
                            "known"),
                    "I7"),
            new Planted(
                    "an answer that logs nothing does not wait",
                    new SourceMutant(
                                    KERNEL + "partition/InFlight.java",
                                    "frame.events().firstSequence() == firstSequence",
                                    "false")
                            .tryingFirst(101),
                    ""),
            new Planted(
                    "a frame takes more than fits into it",
                    new SourceMutant(KERNEL + "partition/FrameBuilder.java", "Math.min(room(), fitting)", "room()")
                            .tryingFirst(85),
                    "a frame is larger than the limit"),
            new Planted(
                    "the digest keeps rows that were removed",
                    new SourceMutant(COMMITTED, "digest -= rowDigest.of(chunk, at);", ""),
                    "another digest"),
            new Planted(
                    "a view is not told that a row is removed",
                    new SourceMutant(COMMITTED, "follower.get().ends(row, chunk, at);", ""),
                    "guests"),
            new Planted(
                    "a row that takes the place of a removed one is not found there",
                    new SourceMutant(COMMITTED, "index.move(last, row);", ""),
                    ""),
            new Planted(
                    "a row that is decided to end can be seen until it has",
                    new SourceMutant(
                            DECIDED,
                            "committed.contains(key) : !pending.isEnd(place);",
                            "committed.contains(key) : true;"),
                    ""),
            new Planted(
                    "the room of a text is used again though its removal was void",
                    new SourceMutant(TEXTS, "rooms.take(removed.at, removed.size);", ""),
                    ""),
            new Planted(
                    "a text is forgotten when the one before it in its room commits",
                    new SourceMutant(
                                    TEXTS,
                                    "pending.remove(added.at + 1, added.value);",
                                    "pending.remove(added.at + 1);")
                            .tryingFirst(88),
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

    /**
     * The entry point into the mutant's class loader, which shares only JDK types with the caller.
     */
    public static final class Seeds implements LongFunction<Optional<String>> {
        @Override
        public Optional<String> apply(long seed) {
            return Simulation.run(seed, new Lending.Honest()).failure();
        }
    }
}
