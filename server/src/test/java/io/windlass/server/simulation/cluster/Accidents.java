package io.windlass.server.simulation.cluster;

import io.windlass.kernel.simulation.SimulatedDisk;
import io.windlass.kernel.simulation.SimulatedDisk.Operation;
import io.windlass.server.simulation.cluster.Way.Cut;
import io.windlass.server.simulation.harness.Chance;
import io.windlass.server.simulation.harness.Drawn;
import io.windlass.server.simulation.harness.Life;
import io.windlass.server.simulation.harness.NodeUnderTest;
import io.windlass.server.simulation.harness.Scheduler;
import io.windlass.server.simulation.harness.Trace;
import io.windlass.server.simulation.harness.Up;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Injects faults into a cluster, and restarts the nodes that they end. */
final class Accidents {
    private static final long DOWN_NANOS_MAX = 4 * Scheduler.SECOND;
    private static final long PAUSE_NANOS_MIN = 200 * Scheduler.MILLI;
    private static final long STALL_NANOS_MAX = 2 * Scheduler.SECOND;
    private static final long CUT_NANOS_MAX = 5 * Scheduler.SECOND;
    private static final long JUMP_NANOS_MAX = 3_600 * Scheduler.SECOND;
    private static final int STEPS_MAX = 60;
    private static final int CALLS_MAX = 8;
    private static final int GONE_PERCENT = 40;
    private static final int FLIPS = 4;
    private static final List<AccidentKind> STRIKES = List.of(
            AccidentKind.KILL,
            AccidentKind.POWER,
            AccidentKind.POWER_AT_STEP,
            AccidentKind.PAUSE,
            AccidentKind.LEADER_ALONE);

    /** The newest segments, which may hold entries that have not committed. */
    private static final int OPEN_SEGMENTS_MAX = 4;

    private final Scheduler scheduler;
    private final Chance chance;
    private final List<AccidentKind> kinds;
    private final Cluster cluster;

    /** The nodes that may be lost or wiped: fewer than half, so that the others keep all data. */
    private final List<NodeUnderTest> unlucky;

    private final Trace trace;
    private final List<String> happened = new ArrayList<>();
    private final Map<String, Integer> stepsLeft = new HashMap<>();
    private boolean over;
    private boolean leavesBehind;

    Accidents(Scheduler scheduler, Chance chance, ClusterDrawn drawn, Cluster cluster, int lostMax, Trace trace) {
        this.scheduler = scheduler;
        this.chance = chance;
        this.kinds = List.copyOf(drawn.kinds());
        this.cluster = cluster;
        this.unlucky = new ArrayList<>(cluster.nodes());
        while (unlucky.size() > lostMax) {
            unlucky.remove(chance.pick(unlucky));
        }
        this.trace = trace;
    }

    /** Lets a node end when one of its replicas fails. */
    void watch() {
        for (NodeUnderTest node : cluster.nodes()) {
            node.disk().beforeStep(what -> beforeStep(node));
            node.onFailure(() -> exitSoon(node));
            node.whileDown(() -> cluster.network().ended(node.name()));
        }
    }

    /** Draws the faults and their times. */
    void begin(Drawn drawn) {
        watch();
        for (int i = 0; i < drawn.incidents(); i++) {
            AccidentKind kind = chance.pick(kinds);
            scheduler.after(chance.nanos(drawn.faultNanos()), () -> happen(kind));
        }
    }

    /**
     * One node misses the middle of the run, or loses its disk; its power may fail as it returns.
     */
    void leaveBehind(Drawn drawn) {
        leavesBehind = true;
        long back = drawn.faultNanos() * 2 / 3;
        boolean isWiped = chance.percent(40) && !unlucky.isEmpty();
        NodeUnderTest node = chance.pick(isWiped ? unlucky : cluster.nodes());
        if (isWiped) {
            scheduler.after(back, () -> wipe(node));
        } else {
            scheduler.after(chance.nanos(back / 4), () -> node.end(true));
            scheduler.after(back, () -> cluster.boot(node));
        }
        scheduler.after(back, () -> stepsLeft.put(node.name(), chance.between(1, 5 * STEPS_MAX)));
    }

    /** Flips some bytes in sealed segments, on fewer than half of the nodes. */
    void decay(Drawn drawn) {
        for (int i = 0; i < FLIPS; i++) {
            scheduler.after(
                    chance.nanos(drawn.faultNanos()),
                    () -> flip(chance.pick(unlucky).disk()));
        }
    }

    private void flip(SimulatedDisk disk) {
        List<String> files =
                disk.paths().stream().filter(path -> path.contains(".log")).toList();
        if (files.size() > OPEN_SEGMENTS_MAX && !over) {
            String path = chance.pick(files.subList(0, files.size() - OPEN_SEGMENTS_MAX));
            int offset = chance.between(0, disk.content(path).bytes().length - 1);
            note("a byte flips in " + path + " at " + offset);
            disk.flip(path, offset, chance.between(1, 255));
        }
    }

    /**
     * Stops injecting faults and repairs the damage. Sometimes a minority of the nodes stays lost,
     * and the others must continue without them.
     */
    void end(boolean mayLose) {
        note("the end of all accidents");
        over = true;
        stepsLeft.clear();
        cluster.network().heal();
        // A Raft group only starts once all of its nodes are up.
        boolean begun = cluster.nodes().stream().allMatch(NodeUnderTest::isReady);
        if (mayLose && begun && chance.percent(GONE_PERCENT)) {
            note("the end of " + unlucky.stream().map(NodeUnderTest::name).toList());
            unlucky.forEach(cluster::lose);
        }
        for (NodeUnderTest node : cluster.nodes()) {
            node.pace().recover();
            cluster.boot(node);
        }
    }

    /** Lets the power of a node fail at one of its next steps on the disk, now and then. */
    void mayInterrupt(NodeUnderTest node) {
        if (!over && chance.percent(20)) {
            stepsLeft.put(node.name(), chance.between(1, CALLS_MAX * 2));
        }
    }

    /** Lets an accident happen to a node very soon, now and then. */
    void mayStrike(NodeUnderTest node, int percent) {
        if (!over && chance.percent(percent)) {
            AccidentKind kind = chance.pick(chance.percent(50) || kinds.isEmpty() ? STRIKES : kinds);
            scheduler.after(chance.nanos(10 * Scheduler.MILLI), () -> happen(kind, node));
        }
    }

    /** A node of the minority that may lose data. */
    NodeUnderTest victim() {
        return unlucky.get(0);
    }

    /** Whether a disk may be wiped in this run. */
    boolean losesDisks() {
        return !unlucky.isEmpty() && (kinds.contains(AccidentKind.WIPE) || leavesBehind);
    }

    List<String> happened() {
        return happened;
    }

    private void happen(AccidentKind kind) {
        if (!over) {
            happen(kind, chance.pick(cluster.nodes()));
        }
    }

    private void happen(AccidentKind kind, NodeUnderTest node) {
        if (over || (cluster.nodes().size() == 1 && (kind == AccidentKind.SPLIT || kind == AccidentKind.BRIDGE))) {
            return;
        }
        note(kind + " " + node.name());
        switch (kind) {
            case POWER -> end(node, true);
            case KILL -> end(node, false);
            case ALL_POWER -> cluster.nodes().forEach(this::endAbout);
            case POWER_AT_STEP -> stepsLeft.put(node.name(), chance.between(1, STEPS_MAX));
            case WIPE -> {
                if (!unlucky.isEmpty()) {
                    wipe(chance.pick(unlucky));
                }
            }
            case PAUSE -> node.pace().pause(PAUSE_NANOS_MIN + pauseNanos());
            case STALL -> node.stall(chance.nanos(STALL_NANOS_MAX));
            case SLOW -> node.pace().slow(chance.between(5, 200), chance.nanos(CUT_NANOS_MAX));
            case ONE_WAY -> cut(List.of(node), List.of(chance.pick(cluster.nodes())), false);
            case SPLIT -> split(false);
            case BRIDGE -> split(true);
            case LEADER_ALONE -> isolateLeader();
            case BREAK -> cluster.network().ended(node.name());
            case CLOCK_JUMP -> jump(node);
            case WRITE_ERROR -> node.disk().fail(Operation.WRITE, chance.between(1, CALLS_MAX));
            case SYNC_ERROR -> node.disk().fail(Operation.SYNC, chance.between(1, CALLS_MAX));
        }
    }

    /** Usually short, to keep runs short; sometimes as long as a virtual machine migration. */
    private long pauseNanos() {
        return chance.nanos((chance.percent(10) ? 30 : 3) * Scheduler.SECOND);
    }

    private void split(boolean bridged) {
        List<NodeUnderTest> left = new ArrayList<>(cluster.nodes());
        List<NodeUnderTest> right = new ArrayList<>();
        if (bridged) {
            left.remove(chance.pick(left));
        }
        int size = chance.between(1, left.size() - 1);
        for (int i = 0; i < size; i++) {
            NodeUnderTest moved = chance.pick(left);
            left.remove(moved);
            right.add(moved);
        }
        cut(left, right, true);
    }

    private void isolateLeader() {
        cluster.up().findFirst().flatMap(any -> cluster.decider(0)).ifPresent(decider -> {
            List<NodeUnderTest> others = new ArrayList<>(cluster.nodes());
            others.removeIf(node -> node.up().filter(up -> has(up, decider)).isPresent());
            List<NodeUnderTest> alone = new ArrayList<>(cluster.nodes());
            alone.removeAll(others);
            cut(alone, others, chance.percent(70));
        });
    }

    private static boolean has(Up process, Life replica) {
        return process.own(0).equals(Optional.of(replica));
    }

    private void cut(List<NodeUnderTest> from, List<NodeUnderTest> to, boolean both) {
        Cut kind = chance.percent(50) ? Cut.LOSES : Cut.HOLDS;
        List<Way> ways = new ArrayList<>();
        for (NodeUnderTest one : from) {
            for (NodeUnderTest other : to) {
                if (one != other) {
                    ways.add(cluster.network().way(one.name(), other.name()));
                }
                if (one != other && both) {
                    ways.add(cluster.network().way(other.name(), one.name()));
                }
            }
        }
        ways.forEach(way -> way.cut(kind));
        scheduler.after(chance.nanos(CUT_NANOS_MAX), () -> ways.forEach(Way::heal));
    }

    private void wipe(NodeUnderTest node) {
        note("an empty disk for " + node.name());
        end(node, true);
        node.wipe();
    }

    private void jump(NodeUnderTest node) {
        long nanos = chance.nanos(JUMP_NANOS_MAX);
        long step = chance.percent(50) ? nanos : -nanos;
        List<NodeUnderTest> struck = nanos % 3 == 0 ? cluster.nodes() : List.of(node);
        note("the clocks of " + struck.size() + " step by " + step / Scheduler.MILLI + " ms");
        struck.forEach(one -> one.clock().jump(step));
    }

    private void beforeStep(NodeUnderTest node) {
        int left = stepsLeft.getOrDefault(node.name(), 0);
        if (left > 0) {
            stepsLeft.put(node.name(), left - 1);
            if (left == 1) {
                note("now " + node.name());
                end(node, true);
            }
        }
    }

    private void endAbout(NodeUnderTest node) {
        scheduler.after(chance.nanos(50 * Scheduler.MILLI), () -> end(node, true));
    }

    private void exitSoon(NodeUnderTest node) {
        note("a replica has failed on " + node.name());
        scheduler.after(chance.nanos(50 * Scheduler.MILLI), () -> end(node, chance.percent(50)));
    }

    private void end(NodeUnderTest node, boolean power) {
        if (node.isUp()) {
            node.end(power);
            scheduler.after(chance.nanos(DOWN_NANOS_MAX), () -> cluster.boot(node));
        }
    }

    void note(String what) {
        happened.add(scheduler.now() / Scheduler.MILLI + " ms " + what);
        trace.add("accident " + what);
    }
}
