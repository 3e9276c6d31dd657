package io.windlass.server.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.kernel.partition.node.Limits;
import io.windlass.kernel.simulation.SimulatedDisk;
import io.windlass.server.settings.Setting;
import io.windlass.server.settings.Settings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The defaults remove and move nothing in data that an earlier version began. */
class LogRetentionTest {
    private final SimulatedDisk disk = new SimulatedDisk(new Random(1)::nextLong);
    private final GroupCounts counts = new GroupCounts(disk);

    @Test
    void newDataKeepsLiveEventsForThirtyDays() throws IOException {
        counts.found(new PartitionGroup(GroupKind.MONEY, 1));

        assertEquals(Duration.ofDays(30).toNanos(), retention(Map.of()).liveNanos());
        assertEquals(Duration.ofDays(7).toNanos(), retention(Map.of()).archiveNanos());
    }

    @Test
    void inheritedDataStaysUntilASettingSaysOtherwise() throws IOException {
        disk.replace("groups", "money=1\n".getBytes(StandardCharsets.UTF_8));
        counts.found(new PartitionGroup(GroupKind.LIVE, 1));

        assertEquals(Limits.State.FOR_EVER, retention(Map.of()).liveNanos());
        assertEquals(Limits.State.FOR_EVER, retention(Map.of()).archiveNanos());
        assertEquals(
                Duration.ofDays(3).toNanos(),
                retention(Map.of(Setting.GROUPS_LIVE_DAYS, "3")).liveNanos());
    }

    @Test
    void aRedisChangesNoRetentionOfNewData() throws IOException {
        counts.found(new PartitionGroup(GroupKind.MONEY, 1));

        assertEquals(Duration.ofDays(30).toNanos(), liveNanosBesideRedis("auto"));
        assertEquals(Duration.ofDays(3).toNanos(), liveNanosBesideRedis("3"));
    }

    @Test
    void eventsThatWereKeptForARedisStayUntilASettingSaysOtherwise() throws IOException {
        disk.replace(
                "groups", "# retention by default\n# begun after 0.4.0\nmoney=1\n".getBytes(StandardCharsets.UTF_8));

        assertEquals(Limits.State.FOR_EVER, liveNanosBesideRedis("auto"));
        assertEquals(Duration.ofDays(3).toNanos(), liveNanosBesideRedis("3"));
    }

    private long liveNanosBesideRedis(String days) throws IOException {
        return retention(Map.of(Setting.REDIS_SERVER, "redis://127.0.0.1:6379", Setting.GROUPS_LIVE_DAYS, days))
                .liveNanos();
    }

    private LogRetention retention(Map<Setting, String> set) throws IOException {
        return Groups.of(new Settings(set), counts, Systems.ALL).retention();
    }
}
