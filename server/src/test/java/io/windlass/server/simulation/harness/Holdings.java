package io.windlass.server.simulation.harness;

import io.windlass.edge.cluster.PeerLink;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.placement.ClusterView;
import io.windlass.kernel.placement.NodeMemory;
import io.windlass.kernel.placement.Placement;
import io.windlass.kernel.placement.PlacementAgent;
import io.windlass.kernel.placement.ReplicaHost;
import io.windlass.kernel.ports.Loop;
import io.windlass.kernel.ports.PartitionPorts;
import io.windlass.kernel.raft.replica.RaftSettings;
import io.windlass.kernel.raft.replica.ReplicaFiles;
import io.windlass.kernel.raft.replica.ReplicaPlacement;
import io.windlass.kernel.raft.replica.ReplicaPlacement.Lead;
import io.windlass.kernel.raft.replica.ReplicaPlacement.Wanted;
import java.io.IOException;
import java.util.AbstractList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * The replicas of one process in a run with a placement, which its real agent starts. As a list it
 * has a replica for every partition: its own, or else that of another node, as if it forwarded.
 */
public final class Holdings extends AbstractList<Life> implements ReplicaHost {
    private static final LogSettings OWN_LOG = new LogSettings("placement/log", 0, 8 << 10, 1 << 10, 2 << 10);

    private final Neighbours.Placing placing;
    private final Machine machine;
    private final List<Witness> witnesses;
    private final Map<Integer, Life> own = new TreeMap<>();
    private final Map<Integer, Set<Life>> used = new TreeMap<>();
    private final Map<Integer, Life> last = new TreeMap<>();
    private final Map<Integer, Long> wholeNanos = new TreeMap<>();
    private PlacementAgent agent;
    private PartitionPorts world;

    /** The node of the process. */
    interface Machine {
        /** New threads, which run while the process does and {@code isAlive} holds. */
        PartitionPorts ports(int link, BooleanSupplier isAlive);

        /** Starts a replica. */
        Life start(Witness witness, PartitionPorts ports, RaftSettings raft);

        RaftSettings raft(int partition);

        /** Ends the process for a fault of its disk. */
        void failed(Throwable cause);
    }

    Holdings(Neighbours.Placing placing, Machine machine, List<Witness> witnesses) {
        super();
        this.placing = placing;
        this.machine = machine;
        this.witnesses = witnesses;
    }

    void begin() {
        world = machine.ports(PeerLink.PLACEMENT_LOG.number(), () -> true);
        Loop loop = world.partitionLoop();
        agent = new PlacementAgent(
                placing.settings(),
                new PartitionPorts(world.disk(), world.clock(), world.entropy(), loop, loop, loop, world.link()),
                machine.ports(PeerLink.PLACEMENT.number(), () -> true).link(),
                OWN_LOG,
                this);
        List<Integer> numbers = IntStream.rangeClosed(1, size()).boxed().toList();
        loop.execute(() -> {
            try {
                agent.start(numbers.stream()
                        .map(number -> machine.raft(number).log())
                        .toList());
                agent.open(numbers);
            } catch (IOException e) {
                failed(e);
            }
        });
    }

    public PlacementAgent agent() {
        return agent;
    }

    Optional<Life> own(int index) {
        return Optional.ofNullable(own.get(index));
    }

    long committed(int index) {
        return used.get(index).stream().mapToLong(Life::committed).max().orElseThrow();
    }

    long oldest(int index) {
        return used.get(index).stream().mapToLong(Life::oldest).max().orElseThrow();
    }

    boolean reachesAll() {
        return IntStream.range(0, size()).allMatch(index -> find(index).isPresent());
    }

    @Override
    public Life get(int index) {
        return find(index).orElseThrow();
    }

    @Override
    public int size() {
        return witnesses.size();
    }

    private Optional<Life> find(int index) {
        own(index).filter(Life::canRead).or(() -> placing.holder().apply(index)).ifPresent(life -> {
            last.put(index, life);
            used.computeIfAbsent(index, any -> new LinkedHashSet<>()).add(life);
        });
        return Optional.ofNullable(last.get(index));
    }

    @Override
    public void start(int partition, ReplicaPlacement seat) {
        Witness witness = witnesses.get(partition - 1);
        Violation.unless(!own.containsKey(partition - 1), "placement: two replicas on one node");
        witness.trace().add(partition + ": a replica starts");
        witness.shelf().begin();
        wholeNanos.put(partition, world.clock().monotonicNanos() + (partition + 1) % 2 * Scheduler.SECOND);
        AtomicBoolean isAlive = new AtomicBoolean(true);
        PartitionPorts ports = machine.ports(partition, isAlive::get);
        Life life = machine.start(witness, ports, machine.raft(partition).placed(new Watched(partition, seat)));
        own.put(partition - 1, life);
        Runnable deletion = () -> {
            isAlive.set(false);
            delete(witness, partition);
        };
        Runnable stop = () -> life.partition().stop(() -> ports.raftLoop().execute(deletion));
        life.whenRemoved(() -> ports.partitionLoop().execute(stop));
    }

    private void delete(Witness witness, int partition) {
        own.remove(partition - 1);
        witness.shelf().lose();
        placing.onDeletion().run();
        try {
            new ReplicaFiles(world.disk(), machine.raft(partition).log()).delete();
            agent.deleted(partition);
        } catch (IOException e) {
            failed(e);
        }
    }

    @Override
    public void changed(ClusterView view) {}

    @Override
    public void removed() {
        placing.onRemoved().run();
    }

    @Override
    public void failed(Throwable cause) {
        machine.failed(cause);
    }

    @Override
    public List<String> nodes() {
        return placing.settings().nodes();
    }

    /** Every second partition has files outside its log, which take a second to arrive. */
    @Override
    public boolean isWhole(int partition) {
        return world.clock().monotonicNanos()
                        - wholeNanos.getOrDefault(partition, world.clock().monotonicNanos())
                >= 0;
    }

    @Override
    public int format() {
        return Placement.FORMAT;
    }

    @Override
    public NodeMemory memory() {
        return NodeMemory.UNLIMITED;
    }

    @Override
    public String cluster() {
        return "simulated";
    }

    private final class Watched implements ReplicaPlacement {
        private final int partition;
        private final ReplicaPlacement seat;

        Watched(int partition, ReplicaPlacement seat) {
            this.partition = partition;
            this.seat = seat;
        }

        @Override
        public Optional<Wanted> wanted() {
            return seat.wanted();
        }

        @Override
        public void leads(Optional<Lead> lead) {
            lead.ifPresent(now -> placing.onLead().accept(partition, now));
            seat.leads(lead);
        }
    }
}
