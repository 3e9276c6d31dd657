package io.windlass.server.it.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.server.it.harness.BackupProcess;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A backup of a node under load, and the node that is started on a copy of it. */
@Tag("full")
public class BackupIT {
    private static final int ANSWERS_FOR_A_SEGMENT = 4_800;
    private static final int ANSWERS_FOR_A_SNAPSHOT = 400;
    private static final int CLIENTS = 3;
    private static final int ANSWERS_LATER = 300;

    /**
     * The first booking beyond the gap makes these due, one after another: two begin the checkpoints and the index of
     * value dates, and two index the events before and after the gap.
     */
    private static final int ARCHIVAL_EVENTS_MAX = 4;

    @TempDir
    private Path place;

    /** The load of each partition. */
    private final Map<Integer, GroupLoad> loads = new TreeMap<>();

    private final Map<Integer, Integer> otherAccounts = new TreeMap<>();

    @AfterEach
    void stop() {
        loads.values().forEach(GroupLoad::close);
    }

    @Test
    void aNodeOnACopyIsTheNodeAtTheCut() throws Exception {
        backUpAndRestore(List.of(""), 1, ANSWERS_FOR_A_SEGMENT);
        assertTrue(segments() > 1, "the segments were too large to roll");
    }

    @Test
    void threePartitionsAreCutAtOneMoment() throws Exception {
        List<String> groups = List.of("a:", "b:", "c:", "d:", "e:", "f:", "g:", "h:");
        backUpAndRestore(groups, 3, ANSWERS_FOR_A_SNAPSHOT);
    }

    private void backUpAndRestore(List<String> groups, int partitions, int answersBefore) throws Exception {
        Path backup = place.resolve("backup");
        Map<Integer, Long> acknowledged = new TreeMap<>();
        BackupProcess made;
        try (RunningServer server = launch("data", partitions).asProcess().startReady()) {
            Client http = server.client();
            open(groups, http);
            assertEquals(partitions, loads.size());
            loads.values().forEach(load -> load.start(http, Math.max(1, CLIENTS / partitions)));
            for (GroupLoad load : loads.values()) {
                load.await(answersBefore);
            }
            loads.forEach((partition, load) -> acknowledged.put(partition, load.newest()));
            made = BackupProcess.copy(place.resolve("data"), backup).done();
            for (GroupLoad load : loads.values()) {
                load.awaitMore(ANSWERS_LATER);
            }
            for (GroupLoad load : loads.values()) {
                load.stop();
            }
            server.kill();
        }
        System.out.println(made.output().strip());
        BackupProcess.verify(backup).done();
        copy(backup, place.resolve("restored"));
        Map<Integer, Long> cut = positions(made);
        acknowledged.forEach((partition, position) ->
                assertTrue(position <= cut.get(partition), partition + ":" + position + " is not in " + made.output()));
        restoredTwice(partitions, cut);
        BackupProcess.verify(backup).done();
        BackupProcess.verify(place.resolve("restored")).refused(3, "did a node run on it");
    }

    private void restoredTwice(int partitions, Map<Integer, Long> cut) throws IOException {
        Map<Integer, Long> gapEnds = new TreeMap<>();
        try (RunningServer restored = launch("restored", partitions).asProcess().startReady()) {
            Client http = restored.client();
            http.get("/v1/audit/trial-balance").expect(200).has("/balanced", "true");
            loads.forEach((partition, load) -> atTheCut(http, partition, cut.get(partition)));
            loads.forEach((partition, load) -> gapEnds.put(partition, gapEnd(http, partition)));
            writesGoOn(http, "first", gapEnds);
            http.get("/v1/balances/sum?prefix=a").expect(200);
            restored.kill();
        }
        try (RunningServer again = launch("restored", partitions).startReady()) {
            again.client().get("/v1/audit/trial-balance").has("/balanced", "true");
            writesGoOn(again.client(), "first", gapEnds);
            loads.forEach((partition, load) -> {
                String position = load.payOnce(again.client(), "second");
                long further = Long.parseLong(position.split(":", 2)[1]) - gapEnds.get(partition);
                assertTrue(
                        further >= 2 && further <= 2 + ARCHIVAL_EVENTS_MAX,
                        position + " is " + further + " beyond the gap");
            });
        }
    }

    private void atTheCut(Client http, int partition, long cut) {
        GroupLoad load = loads.get(partition);
        assertTrue(load.newest() > cut, "nothing happened after the cut");
        // Where there are several partitions, each has begun with an event that raises the format.
        int others = otherAccounts.getOrDefault(partition, 0) + (loads.size() > 1 ? 1 : 0);
        load.mustMatch(http, cut, others);
        for (GroupLoad.Entry entry : load.after(cut)) {
            http.get("/v1/transfers/" + entry.id() + "?from_account=" + entry.from())
                    .expect(404);
        }
        assertTrue(gapEnd(http, partition) > load.newest(), "a lost position comes again");
    }

    private static long gapEnd(Client http, int partition) {
        Got trial = http.get("/v1/audit/trial-balance").expect(200);
        return Long.parseLong(
                trial.at("/partitions/" + (partition - 1) + "/position").split(":", 2)[1]);
    }

    private void writesGoOn(Client http, String id, Map<Integer, Long> ends) {
        loads.forEach(
                (partition, load) -> assertEquals(partition + ":" + (ends.get(partition) + 1), load.payOnce(http, id)));
    }

    /** One group of accounts for each partition, the first that is found. */
    private void open(List<String> groups, Client http) {
        for (String group : groups) {
            GroupLoad load = new GroupLoad(group);
            int partition = load.open(http);
            if (loads.putIfAbsent(partition, load) != null) {
                otherAccounts.merge(partition, load.accounts(), Integer::sum);
                load.close();
            }
        }
    }

    private Launch launch(String data, int partitions) {
        return Launch.on(place.resolve(data))
                .with("groups.money.partitions=" + partitions)
                .with("log.segment.bytes=1048576")
                .with("snapshot.events=300");
    }

    private static Map<Integer, Long> positions(BackupProcess made) {
        Map<Integer, Long> positions = new TreeMap<>();
        for (String position : made.value("positions").split(",", -1)) {
            String[] parts = position.split(":", 2);
            positions.put(Integer.valueOf(parts[0]), Long.valueOf(parts[1]));
        }
        return positions;
    }

    private long segments() throws IOException {
        try (Stream<Path> files = Files.list(place.resolve("backup/partitions/1"))) {
            return files.filter(file -> file.toString().endsWith(".log")).count();
        }
    }

    /** Copies a directory with all that is in it. */
    public static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> all = Files.walk(from)) {
            for (Path path : all.toList()) {
                Files.copy(path, to.resolve(from.relativize(path)));
            }
        }
    }
}
