package io.windlass.server.simulation.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.server.simulation.harness.SourceMutant;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Producers of messages under accidents, and bugs planted into the queue. */
class QueueMutantsTest {
    private static final int SEEDS_MAX = 60;
    private static final String QUEUE = "verticles/queue/src/main/java/io/windlass/features/queue/";

    private static final List<Planted> PLANTED = List.of(
            new Planted(
                    "the id of a message is not kept",
                    new SourceMutant(
                            QUEUE + "topics/Sent.java",
                            "if (id.isPresent()",
                            "if (id.filter(one -> false).isPresent()"),
                    "doubled"),
            new Planted(
                    "messages of one request are taken for each other",
                    new SourceMutant(
                            QUEUE + "topics/Sent.java",
                            "put.offset, moment.sequence(), part,",
                            "put.offset, moment.sequence(), 0,"),
                    "doubled"),
            new Planted(
                    "a reader takes the event that it has read last for the next one",
                    new SourceMutant(QUEUE + "topics/QueueLog.java", "sequence != lastSequence", "lastSequence == 0"),
                    ""),
            new Planted(
                    "a rewrite drops the oldest retained message",
                    new SourceMutant(
                            QUEUE + "state/RetainedMessages.java", "return end > start", "return end > start + 1"),
                    "liveness"),
            new Planted(
                    "an aborted transaction stays visible",
                    new SourceMutant(
                            QUEUE + "state/Transactions.java",
                            "if (!isCommit) {",
                            "if (!isCommit && writer.offset < 0) {"),
                    "state"),
            new Planted(
                    "every transaction is committed",
                    new SourceMutant(
                            QUEUE + "transactions/ParticipantCommand.java",
                            "ended.phase() == Transaction.Phase.COMMITTED",
                            "ended.phase() != Transaction.Phase.EMPTY"),
                    "state"),
            new Planted(
                    "compaction takes a message for its own successor",
                    new SourceMutant(QUEUE + "compaction/KeyOffsets.java", "> offset + 1;", "> offset;"),
                    "state"));

    @TempDir
    private Path directory;

    /** A bug, and the message of the check that must find it. */
    private record Planted(String name, SourceMutant mutant, String foundBy) {}

    /** Runs a seed of the simulation. */
    public static final class Sending implements LongFunction<Optional<String>> {
        @Override
        public Optional<String> apply(long seed) {
            return QueueSimulation.run(seed);
        }
    }

    @Seeds(40)
    void noMessageIsLostOrDoubledAndTheOrderIsKept(long seed) {
        assertEquals(Optional.empty(), QueueSimulation.run(seed));
    }

    @Test
    void aKeptFileThatIsLostCountsAsDamage() {
        assertEquals(Optional.empty(), QueueSimulation.run(20));
    }

    @TestFactory
    @Tag("planted-bugs")
    Stream<DynamicTest> plantedBugs() {
        return PLANTED.stream()
                .map(planted ->
                        planted.mutant().test(planted.name(), planted.foundBy(), directory, Sending.class, SEEDS_MAX));
    }
}
