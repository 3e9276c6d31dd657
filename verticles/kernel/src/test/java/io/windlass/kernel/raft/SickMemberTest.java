package io.windlass.kernel.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.raft.replica.DiskStep;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One member of three has a disk that is full or slow, or has lost what it acknowledged. */
class SickMemberTest {
    private final GroupRun group = new GroupRun(1_000, "n1", "n2", "n3");

    @BeforeEach
    void begin() {
        group.startAll();
        group.commit();
        group.converge();
    }

    @Test
    void aFullLeaderHandsOverAndIsNotHandedTheLeadAgain() {
        MemberRun full = group.leader();
        group.disk(full.name()).full(true);
        for (int i = 0; i < 250 && full.decides(); i++) {
            full.propose();
            group.time().pass(5);
        }
        assertNotEquals(full, group.leader());
        assertEquals(List.of(), group.failed());

        group.leader().consensus().handOver(Optional.of(full.name()));
        group.time().pass(500);

        assertNotEquals(full, group.leader());
    }

    @Test
    void aRunOfSlowSyncsStrainsADiskForAWhileAndOneStallDoesNot() {
        DiskHealth disk = new DiskHealth(group.time());
        disk.synced(5_000 * VirtualTime.MILLI);
        disk.synced(VirtualTime.MILLI);
        for (int i = 0; i < 5; i++) {
            assertEquals(0, disk.strain());
            disk.synced(300 * VirtualTime.MILLI);
        }
        assertEquals(1, disk.strain());
        group.time().pass(10_000);
        assertEquals(0, disk.strain());
    }

    @Test
    void aMemberWhoseDiskWasRolledBackStops() throws IOException {
        String name = group.follower();
        DiskStep goBack = group.snapshot(name);
        group.commit();
        group.converge();
        group.kill(name, false);
        goBack.run();

        MemberRun stale = group.start(name);

        assertTrue(group.time().until(stale::hasFailed, 2_000));
        assertTrue(stale.toString().contains("acknowledged entries are missing"), stale::toString);
    }

    @Test
    void theLeaderReportsAFollowerThatStaysSilentUntilItHasCaughtUp() {
        String silent = group.follower();
        group.time().pass(10_000);
        group.cut(silent);
        group.commit();
        group.time().pass(3_000);
        assertEquals(Set.of(), group.lagging());

        group.time().pass(2_000);
        assertEquals(Set.of(silent), group.lagging());

        group.heal();
        assertTrue(group.time().until(() -> group.lagging().isEmpty(), 2_000));
    }
}
