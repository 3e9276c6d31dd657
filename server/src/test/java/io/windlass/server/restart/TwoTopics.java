package io.windlass.server.restart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.queue.QueueFeature;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.effect.JsonText;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.partition.node.Limits;
import io.windlass.kernel.ports.Disk;
import io.windlass.kernel.simulation.SimulatedDisk;
import io.windlass.kernel.spi.queue.Unpacker;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The topics {@code orders} and {@code clicks} in one log. Without the clicks, some segments are
 * dead, some are worth a rewrite, and some move as they are.
 */
final class TwoTopics {
    static final int SEGMENT_BYTES = 16 << 10;
    static final LogSettings LOG = new LogSettings("partitions/1", 1, SEGMENT_BYTES, 1 << 11, 1 << 12);
    static final long SECOND = 1_000_000_000L;
    static final Limits.State THINS = Limits.DEFAULT.keeping(SECOND).state();
    static final Limits.State SCRUBS = Limits.DEFAULT
            .keeping(SECOND)
            .caring(new Limits.Care(Limits.State.FOR_EVER, SECOND))
            .state();

    /** One letter for each message: its topic. */
    private static final String TRAFFIC =
            "occcc".repeat(6) + "o".repeat(25) + "c".repeat(25) + "ccocc".repeat(6) + "c".repeat(25);

    private static final String PADDING = "x".repeat(1_000);

    private TwoTopics() {}

    /** A machine that has not started. */
    static Machine machine(Disk disk, Limits.State state) {
        Machine machine = new Machine(disk, state, List.of(new QueueFeature(Unpacker.NONE)));
        return machine.withSegments(SEGMENT_BYTES);
    }

    static void send(Machine machine) {
        accepted(machine.call("PUT /v1/topics/{topic}", "topic", "orders"));
        accepted(machine.call("PUT /v1/topics/{topic}", "topic", "clicks"));
        for (int i = 0; i < TRAFFIC.length(); i++) {
            String topic = TRAFFIC.charAt(i) == 'o' ? "orders" : "clicks";
            List<Object> messages = List.of(Map.of("value", "<" + i + ">" + PADDING));
            accepted(machine.call("POST /v1/topics/{topic}/messages", "topic", topic, "messages", messages));
        }
    }

    static void deleteClicks(Machine machine) {
        accepted(machine.call("DELETE /v1/topics/{topic}", "topic", "clicks"));
    }

    /** Lets retention come to rest. */
    static void rest(VirtualTime time) {
        boolean[] isOver = {false};
        time.schedule(() -> isOver[0] = true, 12 * SECOND);
        time.until(() -> isOver[0]);
    }

    /** All orders are there in their order, and so are all clicks unless their topic is gone. */
    static void assertWhole(Machine machine) {
        assertFalse(machine.hasFailed(), machine.notes()::toString);
        assertWhole(machine, "orders");
        if (machine.call("GET /v1/topics/{topic}", "topic", "clicks").isAccepted()) {
            assertWhole(machine, "clicks");
        }
    }

    private static void assertWhole(Machine machine, String topic) {
        List<String> sent = IntStream.range(0, TRAFFIC.length())
                .filter(i -> TRAFFIC.charAt(i) == topic.charAt(0))
                .mapToObj(i -> "<" + i + ">")
                .toList();
        Reply read = read(machine, topic);
        assertTrue(read.isAccepted(), () -> read + " " + machine.notes());
        assertEquals(
                sent,
                Pattern.compile("<[0-9]+>")
                        .matcher(JsonText.of(((Answer.Accepted) read.answer()).document()))
                        .results()
                        .map(MatchResult::group)
                        .toList());
    }

    static Reply read(Machine machine, String topic) {
        return machine.call(
                "GET /v1/topics/{topic}/partitions/{partition}/messages",
                "topic",
                topic,
                "partition",
                "0",
                "limit",
                "1000");
    }

    /** The clicks take no space beside that of the newest segments. */
    static void assertFreed(SimulatedDisk disk) {
        long bytes = disk.paths().stream()
                .filter(path -> path.endsWith(".log"))
                .mapToLong(path -> disk.content(path).bytes().length)
                .sum();
        assertTrue(bytes < 6 * SEGMENT_BYTES, () -> bytes + " bytes in " + disk.paths());
    }

    /** The paths of the kept files, without the catalog. */
    static List<String> kept(SimulatedDisk disk) {
        return disk.paths().stream()
                .filter(path -> path.matches(".*/kept/.*[.]log"))
                .toList();
    }

    private static void accepted(Reply reply) {
        assertTrue(reply.isAccepted(), reply::toString);
    }
}
