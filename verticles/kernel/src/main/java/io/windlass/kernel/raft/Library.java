package io.windlass.kernel.raft;

import io.microraft.RaftConfig;
import io.microraft.RaftNode;
import io.microraft.model.log.LogEntry;
import io.microraft.report.RaftNodeReportListener;
import io.microraft.transport.Transport;
import io.windlass.base.check.Invariant;
import io.windlass.kernel.log.LogFeed;
import io.windlass.kernel.log.RaftRounds;
import io.windlass.kernel.log.RoundLink;
import io.windlass.kernel.ports.PartitionPorts;
import io.windlass.kernel.raft.messages.MessageWriter;
import io.windlass.kernel.raft.replica.RaftSettings;
import io.windlass.kernel.raft.replica.ReplicaRecord;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/**
 * Creates MicroRaft nodes. All durations passed to MicroRaft are scaled by ten, see {@link
 * ScaledClock}.
 *
 * @param world supplies the clock and the entropy
 * @param settings the replica's settings
 * @param tasks runs MicroRaft's tasks
 */
record Library(
        PartitionPorts world,
        RaftSettings settings,
        RaftTasks tasks,
        RaftRounds rounds,
        RoundLink link,
        DiskHealth disk) {
    private static final int PENDING_ENTRIES = 2_000;
    private static final int HEARTBEAT_SECONDS = 1;

    private static final int ELECTIONS_PER_TIMEOUT = 5;

    Library(PartitionPorts world, RaftSettings settings, RaftTasks tasks, RaftRounds rounds) {
        this(world, settings, tasks, rounds, new RoundLink(world.link(), rounds), new DiskHealth(world.clock()));
    }

    /** A reader of the entries that the library no longer holds. */
    LogFeed newFeed() {
        return new LogFeed(world.disk(), settings.log(), MessageWriter.FRAME_BYTES);
    }

    /** The library's name of the group. */
    Object group() {
        return settings.log().partition();
    }

    /** The time as the library counts it. */
    long millis() {
        return new ScaledClock(world.clock()).millis();
    }

    /** The leader timeout in the library's milliseconds. */
    long lostMillis() {
        return (long) link.timeoutMillis() * ScaledClock.FACTOR;
    }

    boolean isLost(long heardMillis) {
        return millis() - heardMillis > lostMillis();
    }

    Digests digests(String self) {
        return new Digests(self, settings::others, link());
    }

    Clocks clocks(String self, Runnable onPeriod) {
        return new Clocks(self, settings::others, world.clock(), link(), tasks, disk, onPeriod);
    }

    RaftNode node(
            ReplicaRecord record,
            List<LogEntry> entries,
            FrameMachine machine,
            FrameStore store,
            Transport transport,
            RaftNodeReportListener listener) {
        Random random = new Random(world.entropy().next());
        ElectionTimes times = new ElectionTimes(tasks, random);
        RaftNode node = RaftNode.newBuilder()
                .setGroupId(group())
                .setConfig(config(entries.size()))
                .setExecutor(times)
                .setTransport(transport)
                .setStateMachine(machine)
                .setStore(store)
                .setRandom(random)
                .setClock(new ScaledClock(world.clock()))
                .setRaftNodeReportListener(report -> {
                    times.heard(report);
                    listener.accept(report);
                })
                .setRestoredState(RestoredReplica.of(record, entries))
                .build();
        keepOneEntry(node);
        return node;
    }

    /**
     * Makes MicroRaft keep one entry before a snapshot. It keeps a tenth of its snapshot
     * interval and has no setting for that. Our snapshots are triggered by bytes and may be closer:
     * the library would then move the start of its log back over removed entries, and send entries
     * that {@code Tail} has dropped.
     */
    private static void keepOneEntry(RaftNode node) {
        try {
            Field kept = node.getClass().getDeclaredField("maxLogEntryCountToKeepAfterSnapshot");
            kept.setAccessible(true);
            kept.setInt(node, 1);
        } catch (ReflectiveOperationException e) {
            throw new Invariant("this version of MicroRaft keeps its log another way", e);
        }
    }

    /**
     * The library's log has to hold two snapshot intervals, see the package page, and all that an
     * earlier run with another interval left behind.
     */
    private RaftConfig config(int restoredEntries) {
        int interval = settings.snapshotInterval();
        return RaftConfig.newBuilder()
                .setLeaderHeartbeatPeriodSecs(HEARTBEAT_SECONDS)
                .setLeaderHeartbeatTimeoutSecs(TimeUnit.MILLISECONDS.toSeconds(lostMillis()))
                .setLeaderElectionTimeoutMillis(lostMillis() / ELECTIONS_PER_TIMEOUT)
                .setCommitCountToTakeSnapshot(interval)
                .setMaxPendingLogEntryCount(Math.max(interval, restoredEntries) + PENDING_ENTRIES)
                .build();
    }
}
