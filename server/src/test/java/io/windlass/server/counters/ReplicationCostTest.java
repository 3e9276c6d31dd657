package io.windlass.server.counters;

import static org.junit.jupiter.api.Assertions.assertAll;

import com.sun.management.ThreadMXBean;
import io.windlass.server.simulation.cluster.CalmCluster;
import io.windlass.server.simulation.harness.Call;
import io.windlass.server.simulation.harness.Chance;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Counts at the ports of three simulated nodes, where no count depends on the machine. */
class ReplicationCostTest {
    private static final int ACCOUNTS = 200;
    private static final int CLIENTS = 64;
    private static final int IDLE_SECONDS = 10;

    private final CountedDisks disks = new CountedDisks();
    private final Chance chance = new Chance(1);
    private CalmCluster cluster;
    private long messagesBefore;

    @Test
    void aFrame() {
        start(1);
        cluster.run(transfers(500), 1);
        check(500, Cost.FRAME_MESSAGES, Cost.FRAME_WRITES, Cost.FRAME_SYNCS);
    }

    @Test
    void aFrameWithASlowFollower() {
        start(1);
        cluster.slowOneFollower();
        cluster.run(transfers(500), 1);
        Cost.SLOW_FOLLOWER_BYTES_READ.check(disks.bytesRead / 500.0);
    }

    @Test
    void aTransferInOnePartition() {
        start(1);
        cluster.run(transfers(4_000), CLIENTS);
        check(4_000, Cost.ONE_PARTITION_MESSAGES, Cost.ONE_PARTITION_WRITES, Cost.ONE_PARTITION_SYNCS);
    }

    @Test
    void aTransferAmongTwelvePartitions() {
        start(12);
        cluster.run(transfers(1_000), CLIENTS);
        check(1_000, Cost.TWELVE_PARTITIONS_MESSAGES, Cost.TWELVE_PARTITIONS_WRITES, Cost.TWELVE_PARTITIONS_SYNCS);
    }

    @Test
    @Tag("alone")
    void anIdleSecond() {
        start(12);
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        cluster.idle(IDLE_SECONDS);
        long allocated = threads.getCurrentThreadAllocatedBytes() - before;
        assertAll(
                () -> Cost.IDLE_BYTES_READ.check((double) disks.bytesRead / IDLE_SECONDS),
                () -> Cost.IDLE_ALLOCATED.check((double) allocated / IDLE_SECONDS),
                () -> check(IDLE_SECONDS, Cost.IDLE_MESSAGES, Cost.IDLE_WRITES, Cost.IDLE_SYNCS));
    }

    /** External accounts need no funds. */
    private void start(int partitions) {
        cluster = new CalmCluster(partitions, disks);
        cluster.run(
                IntStream.range(0, ACCOUNTS)
                        .mapToObj(i -> new Call(
                                Call.OPEN,
                                Map.of("account_id", "bank-" + i, "currency", "USD", "kind", "external", "stripes", 1)))
                        .toList(),
                CLIENTS);
        cluster.idle(IDLE_SECONDS);
        disks.reset();
        messagesBefore = cluster.messages();
    }

    private List<Call> transfers(int count) {
        return IntStream.range(0, count).mapToObj(this::transfer).toList();
    }

    private Call transfer(int number) {
        int from = chance.between(0, ACCOUNTS - 1);
        int to = (from + chance.between(1, ACCOUNTS - 1)) % ACCOUNTS;
        return new Call(
                Call.TRANSFER,
                Map.of(
                        "from_account",
                        "bank-" + from,
                        "to_account",
                        "bank-" + to,
                        "amount",
                        "0.01",
                        "currency",
                        "USD",
                        "transaction_id",
                        new UUID(chance.next(), number).toString()));
    }

    private void check(double operations, Cost messages, Cost writes, Cost syncs) {
        assertAll(
                () -> messages.check((cluster.messages() - messagesBefore) / operations),
                () -> writes.check(disks.writes / operations),
                () -> syncs.check(disks.syncs / operations));
    }
}
