package io.windlass.server.simulation;

import io.windlass.kernel.log.TornBatchTest;
import io.windlass.server.simulation.harness.SourceMutant;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Planted bugs in rounds and the journal; seeded runs must find each of them. */
class RoundMutantsTest {
    private static final int SEEDS_MAX = 1_000;

    private static final Map<String, SourceMutant> PLANTED = Map.of(
            "a round does not sync the journal",
            in("log/RaftJournal", "file.sync();", "if (offset == 0) { file.sync(); }"),
            "a checkpoint does not sync the segments",
            in("log/RaftJournal", "for (DiskFile segment : unsynced) { segment.sync(); }", ""),
            "a checkpoint keeps its epoch",
            in("log/RaftJournal", "epoch = entropy.next();", "").tryingFirst(103),
            "a replay leaves out the last batch",
            in("log/JournalReplay", "return batches;", "return batches.subList(0, Math.max(0, batches.size() - 1));"),
            "a segment is closed while the journal has its frames",
            in("log/SegmentedLog", "journal.release(file); long bytes", "long bytes"),
            "a replica goes on before the sync of its round",
            in("raft/FrameStore", "library.tasks().pause();", ""),
            "a commit is announced although its sync has failed",
            in("raft/RaftConsensus", "notices.dropHeld();", ""));

    @TempDir
    private Path directory;

    private static SourceMutant in(String type, String before, String after) {
        return new SourceMutant("verticles/kernel/src/main/java/io/windlass/kernel/" + type + ".java", before, after);
    }

    @TestFactory
    @Tag("planted-bugs")
    Stream<DynamicTest> plantedBugs() {
        return PLANTED.keySet().stream()
                .sorted()
                .map(name -> PLANTED.get(name).test(name, "", directory, LogMutantsTest.WalletAlone.class, SEEDS_MAX));
    }

    @TestFactory
    @Tag("planted-bugs")
    DynamicTest tornBatch() {
        return in("log/JournalBatch", "&& journal.getInt(at) == checksum(journal, at, length)", "")
                .test("a torn batch is replayed", "", directory, TornBatchTest.class, SEEDS_MAX);
    }
}
