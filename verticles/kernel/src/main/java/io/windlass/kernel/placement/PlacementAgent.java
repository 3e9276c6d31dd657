package io.windlass.kernel.placement;

import io.windlass.kernel.log.DamagedLogException;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.ports.Loop;
import io.windlass.kernel.ports.PartitionPorts;
import io.windlass.kernel.ports.ReplicaLink;
import io.windlass.kernel.raft.ReplicaRemovedException;
import io.windlass.kernel.raft.replica.RaftSettings;
import io.windlass.kernel.raft.replica.ReplicaFiles;
import io.windlass.kernel.raft.replica.ReplicaPlacement.Lead;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Follows the placement on one node: starts the replicas that the node should have, reports them,
 * and runs the node's replica of the placement's own group. It never stops a replica; that is up to
 * the replica's group.
 *
 * <p>Any thread may call. The work runs on one loop, which may wait for the disk.
 */
public final class PlacementAgent {
    /** The period of a node without peers, where nothing changes unannounced. */
    private static final long ALONE_NANOS = 1_000_000_000L;

    private static final long RESTART_NANOS = 1_000_000_000L;
    private static final long REST_NANOS = 300_000_000_000L;
    private static final int SNAPSHOT_INTERVAL = 1_000;

    private final PlacementSettings settings;
    private final PartitionPorts world;
    private final ReplicaLink peers;
    private final LogSettings logSettings;
    private final ReplicaHost host;
    private final Loop loop;
    private final Gossip gossip;
    private final Edits edits;
    private final SortedSet<Integer> held = new TreeSet<>();
    private final SortedSet<Integer> opened = new TreeSet<>();
    private final SortedMap<Integer, Seat> seats = new TreeMap<>();
    private Placement placement = Placement.NONE;
    private Optional<PlacementLog> log = Optional.empty();
    private boolean isRunning;
    private boolean isAwake;
    private long restsUntilNanos;
    private volatile ClusterView view = ClusterView.EMPTY;
    private volatile ClusterMemory memory = ClusterMemory.UNKNOWN;

    /**
     * @param world the ports of the placement's Raft group; the agent runs on its partition loop
     * @param peers reaches the agents of the other nodes
     * @param logSettings the log of that group, in {@link PlacementFile#DIRECTORY}
     */
    public PlacementAgent(
            PlacementSettings settings,
            PartitionPorts world,
            ReplicaLink peers,
            LogSettings logSettings,
            ReplicaHost host) {
        this.settings = settings;
        this.world = world;
        this.peers = peers;
        this.logSettings = logSettings;
        this.host = host;
        this.loop = world.partitionLoop();
        this.gossip = new Gossip(settings, peers, world.clock(), new Messages());
        this.restsUntilNanos = world.clock().monotonicNanos();
        this.edits = new Edits(gossip, world.clock());
    }

    /**
     * Reads the disk and begins to report. Call once, on the agent's loop.
     *
     * @param logs the logs of all partitions that the node may have
     */
    public void start(List<LogSettings> logs) throws IOException {
        placement = PlacementFile.load(world.disk());
        for (LogSettings one :
                Stream.concat(Stream.of(logSettings), logs.stream()).toList()) {
            if (new ReplicaFiles(world.disk(), one).exist()) {
                held.add(one.partition());
            }
        }
        if (PlacementFile.isRemoved(world.disk())) {
            host.removed();
            return;
        }
        isRunning = true;
        peers.open((node, message) -> loop.execute(() -> received(node, message)));
        tick();
    }

    /** The newest view. */
    public ClusterView view() {
        return view;
    }

    /** The newest room of the nodes. */
    public ClusterMemory memory() {
        return memory;
    }

    /** Serves partitions from now on, and has those placed that do not exist yet. */
    public void open(List<Integer> partitions) {
        loop.execute(() -> {
            opened.addAll(partitions);
            look();
        });
    }

    /** The partitions {@code parents} have ended, and their files are those of the replicas {@code children}. */
    public void split(List<Integer> parents, List<Integer> children) {
        loop.execute(() -> {
            opened.removeAll(parents);
            for (int parent : parents) {
                seats.remove(parent);
                held.remove(parent);
            }
            held.addAll(children);
        });
    }

    /** The files of a replica have gone. A new one starts if the node is wanted again. */
    public void deleted(int partition) {
        loop.execute(() -> {
            seats.remove(partition);
            held.remove(partition);
            look();
        });
    }

    /**
     * Edits the placement.
     *
     * @param change returns the placement of the view itself once the edit is in it
     * @param onDone told on the agent's loop whether that was seen within ten seconds
     */
    public void edit(Function<ClusterView, Placement> change, Consumer<Boolean> onDone) {
        loop.execute(() -> {
            edits.add(change, onDone);
            look();
        });
    }

    /** Gives the lead of the placement's group to another node, and asks for no lead for five minutes. */
    public void handOver() {
        loop.execute(() -> {
            restsUntilNanos = world.clock().monotonicNanos() + REST_NANOS;
            log.ifPresent(PlacementLog::handOver);
        });
    }

    /** Stops for good; {@code onDone} runs when the files are closed. */
    public void stop(Runnable onDone) {
        loop.execute(() -> {
            isRunning = false;
            peers.close();
            log.ifPresent(PlacementLog::stop);
            world.raftLoop().execute(onDone);
        });
    }

    private void received(String node, byte[] message) {
        if (isRunning) {
            gossip.received(node, message);
        }
    }

    private void tick() {
        if (isRunning) {
            loop.schedule(
                    this::tick, view.isPlaced() || settings.nodes().size() > 1 ? loop.nanosToTick() : ALONE_NANOS);
            look();
        }
    }

    /** Looks once after the tasks that are queued. */
    private void wake() {
        if (!isAwake) {
            isAwake = true;
            loop.execute(this::look);
        }
    }

    private void look() {
        isAwake = false;
        if (!isRunning) {
            return;
        }
        SortedMap<String, NodeReport> reports = gossip.exchange(report(), host.memory());
        if (placement.version() != view.placement().version() || !reports.equals(view.reports())) {
            view = new ClusterView(placement, reports);
            seats.forEach((partition, seat) -> seat.follow(view, partition, settings.bytesPerSecond()));
            host.changed(view);
        }
        memory = memory.following(settings.node(), view, gossip.memories());
        startReplicas();
        if (edits.isEmpty()
                && view.isCurrent()
                && !placement.partitions().keySet().containsAll(opened)) {
            edits.add(now -> Planner.complete(now.placement(), opened, now::isUsable), isDone -> {});
        }
        edits.look(view);
        if (log.filter(own -> own.continues(placement)).isPresent()
                && view.leader(Placement.OWN_GROUP).isPresent()) {
            Steps.next(
                            view,
                            settings,
                            () -> HexFormat.of().toHexDigits(world.entropy().next()))
                    .ifPresent(log.get()::propose);
        }
    }

    private NodeReport report() {
        SortedMap<Integer, Lead> leads = new TreeMap<>();
        seats.forEach((partition, seat) -> seat.lead().ifPresent(lead -> leads.put(partition, lead)));
        SortedSet<Integer> filling = new TreeSet<>(held);
        filling.removeIf(host::isWhole);
        SortedSet<Integer> sick = new TreeSet<>(held);
        sick.removeIf(partition ->
                seats.containsKey(partition) && seats.get(partition).isSound());
        SortedSet<Integer> busy = new TreeSet<>(seats.keySet());
        busy.removeIf(partition -> !seats.get(partition).isBusy());
        return new NodeReport(
                settings.connectedTo(host.nodes()),
                host.format(),
                host.cluster(),
                placement.version(),
                new TreeSet<>(held),
                filling,
                leads,
                sick,
                busy,
                restsUntilNanos - world.clock().monotonicNanos() > 0,
                view.led());
    }

    private void startReplicas() {
        int own = Placement.OWN_GROUP;
        if (!seats.containsKey(own) && (view.isPlaced() ? isDue(own) : mayFoundPlacement())) {
            startLog(seat(own));
        }
        boolean hasAll = !view.isPlaced() && hasAll();
        for (int partition : opened) {
            if (!seats.containsKey(partition) && (hasAll || isDue(partition))) {
                host.start(partition, seat(partition));
            }
        }
    }

    /** An old placement may call a group unfounded that has since moved to other nodes. */
    private boolean isDue(int partition) {
        return held.contains(partition)
                || placement
                        .of(partition)
                        .filter(place -> place.nodes().contains(settings.node()))
                        .filter(place -> !place.isFounding() || view.isCurrent())
                        .isPresent();
    }

    /** All nodes found the group together, so none of them is older or has a placement. */
    private boolean mayFoundPlacement() {
        return settings.replicas() > 0 && (host.format() >= Placement.FORMAT || !hasAll());
    }

    /** Without a placement, only an empty node of a new or placed cluster waits for one. */
    private boolean hasAll() {
        return settings.replicas() == 0
                || view.reports().values().stream().anyMatch(one -> one.placement() == 0 && one.hasData());
    }

    private Seat seat(int partition) {
        Seat seat = new Seat(world.clock(), () -> loop.execute(this::wake));
        seat.follow(view, partition, settings.bytesPerSecond());
        seats.put(partition, seat);
        held.add(partition);
        return seat;
    }

    private void startLog(Seat seat) {
        RaftSettings raft = new RaftSettings(settings.node(), settings.nodes(), logSettings, SNAPSHOT_INTERVAL, seat);
        log = Optional.of(new PlacementLog(world, raft, this::decided, this::logFailed));
        log.get().start();
    }

    private void logFailed(Throwable cause) {
        log = Optional.empty();
        if (cause instanceof ReplicaRemovedException) {
            deleteLog();
        } else {
            host.failed(cause);
            loop.schedule(() -> restartLog(cause), RESTART_NANOS);
        }
    }

    private void deleteLog() {
        try {
            new ReplicaFiles(world.disk(), logSettings).delete();
            deleted(Placement.OWN_GROUP);
        } catch (IOException e) {
            host.failed(e);
            loop.schedule(this::deleteLog, RESTART_NANOS);
        }
    }

    private void restartLog(Throwable cause) {
        if (isRunning
                && cause instanceof DamagedLogException
                && view.canRebuild(Placement.OWN_GROUP, settings.node())) {
            deleteLog();
        } else {
            seats.remove(Placement.OWN_GROUP);
        }
    }

    private void decided(Placement next) {
        if (log.filter(own -> own.continues(next)).isPresent()) {
            gossip.announce(next);
        }
        adopt(next);
    }

    private void adopt(Placement next) {
        boolean isForeign = placement.version() > 0 && !next.cluster().equals(placement.cluster());
        if (!isRunning || isForeign || next.version() <= placement.version()) {
            return;
        }
        String self = settings.node();
        try {
            if (placement.has(self) && !next.has(self)) {
                PlacementFile.markRemoved(world.disk());
                isRunning = false;
                host.removed();
                return;
            }
            PlacementFile.save(world.disk(), next);
            placement = next;
            wake();
        } catch (IOException e) {
            host.failed(e);
        }
    }

    private final class Messages implements Gossip.Receiver {
        @Override
        public Placement placement() {
            return placement;
        }

        @Override
        public void committed(Placement next) {
            adopt(next);
        }

        @Override
        public void proposed(Placement next) {
            if (next.version() == placement.version() + 1) {
                log.filter(own -> own.continues(placement)).ifPresent(own -> own.propose(next));
            }
        }

        @Override
        public void changed() {
            wake();
        }
    }
}
