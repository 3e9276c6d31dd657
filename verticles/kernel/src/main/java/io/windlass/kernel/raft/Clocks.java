package io.windlass.kernel.raft;

import io.windlass.base.wire.Source;
import io.windlass.kernel.ports.Clock;
import io.windlass.kernel.ports.ClockOffsets;
import io.windlass.kernel.ports.ReplicaLink;
import io.windlass.kernel.raft.messages.Envelope;
import io.windlass.kernel.raft.messages.Envelope.Kind;
import io.windlass.kernel.raft.replica.Member;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Compares the wall clocks of the group's nodes. The leader timestamps events, so a member with a
 * skewed clock leaves leadership to another if possible.
 *
 * <p>Each member broadcasts its time every second (TIME nanoseconds since 1970 u64, and from
 * format 4 on the strain u8 of its {@link DiskHealth}, then u8 whether its clock is outvoted). Network
 * latency is ignored, being far below the threshold.
 *
 * <p>Used on the Raft loop.
 */
final class Clocks {
    private static final long PERIOD_NANOS = 1_000_000_000L;

    /** The age at which a sample is discarded, since the node's clock may have changed. */
    private static final long KEPT_NANOS = 3_000_000_000L;

    /** A larger offset is not explained by a slow network. */
    private static final long FAR_NANOS = 5_000_000_000L;

    private static final long PATIENCE_NANOS = 3_000_000_000L;

    /**
     * Candidacies further apart than this belong to different elections, see {@link ElectionTimes}.
     */
    private static final long APART_NANOS = 6_000_000_000L;

    private final String self;
    private final Supplier<List<String>> others;
    private final Clock clock;
    private final ReplicaLink link;
    private final RaftTasks tasks;
    private final DiskHealth disk;
    private final Runnable onPeriod;
    private final Map<String, Heard> heard = new HashMap<>();
    private long firstSearch;
    private long lastSearch;
    private int strain;

    /** The last verdict of a majority on this clock, which holds while only one other node is heard. */
    private boolean isOutvoted;

    /** A sample of another node's clock offset, and when it was taken. */
    private record Heard(long aheadNanos, int strain, boolean isOutvoted, long atNanos) {
        boolean isFar() {
            return Math.abs(aheadNanos) > FAR_NANOS;
        }
    }

    /**
     * @param self the id of this member
     * @param onPeriod called every second, and when the strain of this member changes
     */
    Clocks(
            String self,
            Supplier<List<String>> others,
            Clock clock,
            ReplicaLink link,
            RaftTasks tasks,
            DiskHealth disk,
            Runnable onPeriod) {
        this.self = self;
        this.others = others;
        this.clock = clock;
        this.link = link;
        this.tasks = tasks;
        this.disk = disk;
        this.onPeriod = onPeriod;
    }

    /** Broadcasts the time now and then once per period. */
    void begin() {
        broadcast();
        tasks.after(PERIOD_NANOS, this::begin);
    }

    /** Broadcasts a new strain at once. Called after each batch of tasks. */
    void look() {
        if (strain != disk.strain()) {
            strain = disk.strain();
            tasks.enter(this::broadcast);
        }
    }

    /** The strain of another node's disk above that of this one. */
    int strainAbove(String node) {
        return (heard.containsKey(node) ? heard.get(node).strain() : 0) - strain;
    }

    /** Whether another node has a better disk. */
    boolean isStrained() {
        return strain > 0 && heard.values().stream().anyMatch(other -> other.strain() < strain);
    }

    private void broadcast() {
        others.get().forEach(this::tell);
        long now = clock.monotonicNanos();
        heard.values().removeIf(last -> now - last.atNanos() > KEPT_NANOS);
        onPeriod.run();
    }

    /** Sends the time to one node. */
    void tell(String node) {
        Envelope envelope = new Envelope(Kind.TIME, self, "");
        link.send(
                node,
                List.of(envelope.open(10)
                        .u64(clock.epochNanos())
                        .u8(strain)
                        .u8(isOutvoted ? 1 : 0)
                        .toBytes()));
    }

    /** Records another node's time. */
    void heard(Envelope envelope, Source source) {
        long ahead = source.u64() - clock.epochNanos();
        heard.put(
                Member.node(envelope.sender()),
                new Heard(
                        ahead,
                        source.remaining() > 0 ? source.u8() : 0,
                        source.remaining() > 0 && source.u8() > 0,
                        clock.monotonicNanos()));
        if (heard.size() > 1) {
            isOutvoted = isFarOff();
        }
    }

    /**
     * Whether this member should not stand for election because its clock is wrong. After a few
     * seconds without a leader it stands anyway, since the others may lack entries.
     */
    boolean leavesItToOthers() {
        if (!isWrong(Member.node(self))) {
            return false;
        }
        long now = clock.monotonicNanos();
        if (now - lastSearch > APART_NANOS) {
            firstSearch = now;
        }
        lastSearch = now;
        return now - firstSearch < PATIENCE_NANOS;
    }

    /** Whether this member's clock is so wrong that it must not date an event. */
    boolean isFarOff() {
        return heard.values().stream().anyMatch(Heard::isFar) && isWrong(Member.node(self));
    }

    /**
     * Whether the clock of a node differs from those of most others, as far as is known here. Of two clocks that are
     * far apart, the outvoted one is wrong, or else the one that is ahead, since a log's time never goes back.
     */
    boolean isWrong(String node) {
        if (heard.size() == 1 && heard.values().stream().allMatch(Heard::isFar)) {
            Heard other = heard.values().iterator().next();
            boolean isSelfWrong = isOutvoted == other.isOutvoted() ? other.aheadNanos() < 0 : isOutvoted;
            return isSelfWrong ? node.equals(Member.node(self)) : heard.containsKey(node);
        }

        Map<String, Long> all = new HashMap<>();
        heard.forEach((name, last) -> all.put(name, last.aheadNanos()));
        all.put(Member.node(self), 0L);
        return new ClockOffsets(all).isWrong(node);
    }
}
