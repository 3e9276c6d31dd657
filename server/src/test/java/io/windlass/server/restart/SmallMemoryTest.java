package io.windlass.server.restart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.partition.node.Limits;
import io.windlass.kernel.simulation.SimulatedDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Far more transaction ids than memory has room for. */
class SmallMemoryTest {
    private static final Limits.State ROOMY = new Limits.State(1L << 40, 5_000, 1L << 40);

    /** Room for 8,000 ids. */
    private static final long ID_BYTES = 512 << 10;

    private static final long DAY = 24 * 60 * 60 * 1_000L;
    private static final long FIRST_TIME = 1_718_000_000_000L;
    private static final int TRANSFERS = 20_000;
    private static final int BATCH = 100;
    private static final int SEGMENT_BYTES = 1 << 16;

    private final SimulatedDisk disk = new SimulatedDisk(new Random(1)::nextLong);
    private final List<Reply> first = new ArrayList<>();

    @Test
    void transfersGoOnWhenIdsFillTheMemoryAndEachIdIsRecalledForEver() {
        Limits.State small = new Limits.State(1L << 40, 5_000, memoryOfAccounts() + ID_BYTES);
        Machine machine = new Machine(disk, small).boot();
        while (first.size() < TRANSFERS) {
            first.addAll(send(machine, first.size()));
            assertTrue(machine.memoryBytes() < small.tableBytes() + ID_BYTES / 4);
        }
        assertTrue(first.stream().allMatch(reply -> reply.answer() instanceof Answer.Accepted));
        assertRecalled(machine);
        disk.kill();
        disk.restart();
        machine = new Machine(disk, small).boot();
        assertTrue(machine.note("restored").isPresent(), "" + machine.notes());
        assertRecalled(machine);
    }

    /** Files are written slowly: without a pause the whole log would be in memory. */
    @Test
    void aStartWithoutASnapshotReadsTheLogAsFastAsFilesTakeIds() throws IOException {
        Limits.State small = new Limits.State(1L << 40, 5_000, memoryOfAccounts() + ID_BYTES);
        Machine before = new Machine(disk, ROOMY).withSegments(SEGMENT_BYTES).boot();
        while (first.size() < TRANSFERS) {
            first.addAll(send(before, first.size()));
        }
        long digest = before.partition().digest();
        disk.kill();
        disk.restart();
        for (String name : disk.list("partitions/1/snapshots")) {
            disk.delete("partitions/1/snapshots/" + name);
        }
        Machine machine = new Machine(disk, small)
                .withSegments(SEGMENT_BYTES)
                .withSlowReader(1_000_000)
                .boot();
        assertFalse(machine.note("restored").isPresent());
        assertEquals(digest, machine.partition().digest());
        long most = machine.mostMemory() - small.tableBytes();
        assertTrue(most < ID_BYTES / 2, most + " bytes too many");
        assertRecalled(machine);
    }

    @Test
    void aFullDiskRefusesTransfersAndTheyGoOnWhenThereIsSpace() {
        Limits.State small = new Limits.State(1L << 40, 5_000, memoryOfAccounts() + ID_BYTES);
        Machine machine = new Machine(disk, small).boot();
        disk.full(true);
        List<Reply> replies = send(machine, 0);
        while (replies.stream().noneMatch(SmallMemoryTest::isRefused)) {
            first.addAll(replies);
            replies = send(machine, first.size());
        }
        disk.full(false);
        for (int second = 0; second < 5; second++) {
            machine.time().settle();
        }
        assertFalse(send(machine, first.size()).stream().anyMatch(SmallMemoryTest::isRefused));
    }

    /** The memory in use once the accounts are open. */
    private long memoryOfAccounts() {
        Machine machine = new Machine(disk, ROOMY).boot();
        machine.open("bank", "external");
        machine.open("alice", "customer");
        long bytes = machine.memoryBytes();
        disk.kill();
        disk.restart();
        return bytes;
    }

    private static List<Reply> send(Machine machine, int from) {
        List<Reply> replies = new ArrayList<>();
        for (int id = from; id < from + BATCH; id++) {
            machine.begin(replies::add, "POST /v1/transfers", Machine.transferFields(name(id), "bank", "alice"));
        }
        machine.time().until(() -> replies.size() == BATCH || machine.hasFailed());
        assertFalse(machine.hasFailed(), "" + machine.notes());
        return replies;
    }

    /** Checks that some of the oldest, middle and newest ids of each kind are recognized. */
    private void assertRecalled(Machine machine) {
        for (int from : new int[] {0, TRANSFERS / 2, TRANSFERS - BATCH}) {
            List<Reply> again = send(machine, from);
            for (int i = 0; i < BATCH; i++) {
                assertTrue(again.get(i).replayed(), "id " + (from + i));
                assertEquals(first.get(from + i).positions(), again.get(i).positions());
            }
        }
    }

    private static boolean isRefused(Reply reply) {
        return reply.answer() instanceof Unavailable;
    }

    /**
     * Every second id is a time-ordered UUID, a millisecond after the previous one. Some of these
     * come from wrong clocks, a year early or some hours late.
     */
    private static String name(int id) {
        if (id % 2 == 0) {
            return "t-" + id;
        }
        long wrong = id % 20 == 1 ? -366 * DAY : id % 20 == 11 ? DAY / 4 : 0;
        long time = FIRST_TIME + id / 2 + wrong;
        return new UUID(time << 16 | 0x7000, Long.MIN_VALUE | id * 7_919L).toString();
    }
}
