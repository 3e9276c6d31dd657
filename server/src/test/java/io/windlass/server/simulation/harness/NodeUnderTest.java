package io.windlass.server.simulation.harness;

import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.answer.Unavailable.Reason;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.log.JournalReplay;
import io.windlass.kernel.log.LogReader;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.log.RaftJournal;
import io.windlass.kernel.log.RaftRounds;
import io.windlass.kernel.partition.Alignment;
import io.windlass.kernel.partition.Partition;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.ports.Consensus;
import io.windlass.kernel.ports.Disk;
import io.windlass.kernel.ports.PartitionPorts;
import io.windlass.kernel.raft.RaftConsensus;
import io.windlass.kernel.raft.replica.RaftSettings;
import io.windlass.kernel.simulation.SimulatedDisk;
import io.windlass.kernel.snapshot.Snapshots;
import io.windlass.server.simulation.wallet.Ledger;
import io.windlass.server.simulation.wallet.Parcel;
import io.windlass.server.simulation.wallet.Told;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** A machine that can lose its power, with some partitions of the real kernel on it. */
public final class NodeUnderTest implements Service, Caller.Site {
    private final Scheduler scheduler;
    private final Chance chance;
    private final Drawn drawn;
    private final Neighbours neighbours;
    private final Lending lending;
    private final List<Witness> witnesses = new ArrayList<>();
    private final Pen trace;
    private final SimulatedClock clock;
    private final Pace pace;
    private final SimulatedDisk disk;
    private final Excuses excuses;
    private final Decay decay;
    private Runnable onFailure = () -> {};
    private Runnable whileDown = () -> {};
    private Consumer<Up> onBoot = process -> {};
    private final List<Ledger> roots;
    private List<Ledger> ledgers = List.of();
    private Optional<Up> up = Optional.empty();
    private final List<SimulatedLoop> loops = new ArrayList<>();
    private SimulatedLoop raftLoop;
    private RaftRounds rounds;
    private int boots;
    private Map<Integer, Snapshots.Subject> inherited = Map.of();

    /** A machine that is off, with an empty disk. */
    public NodeUnderTest(
            Scheduler scheduler,
            Chance chance,
            Drawn drawn,
            Neighbours neighbours,
            Lending lending,
            List<Ledger> ledgers,
            Pen trace) {
        this.scheduler = scheduler;
        this.chance = chance;
        this.drawn = drawn;
        this.neighbours = neighbours;
        this.lending = lending;
        this.trace = trace;
        this.clock = new SimulatedClock(scheduler, drawn.drift());
        this.pace = new Pace(scheduler);
        this.disk = new SimulatedDisk(chance.fork());
        this.excuses = new Excuses(scheduler, disk);
        this.decay = new Decay(chance.fork(), disk, ledgers, trace);
        this.roots = List.copyOf(ledgers);
        host(roots);
        disk.fillsFirst(drawn.firstPartBytes());
    }

    /** Lets the next process start these partitions. */
    public void host(List<Ledger> partitions) {
        ledgers = partitions;
        witnesses.clear();
        for (Ledger ledger : ledgers) {
            witnesses.add(new Witness(name(), ledger, new Shelf(disk, ledger.partition(), excuses), excuses, trace));
        }
    }

    /** Gives the partitions of the next boot the rows of their parents. */
    public void inherit(Map<Integer, Snapshots.Subject> rows) {
        inherited = rows;
    }

    /** The models of its partitions, which may have split on other nodes. */
    public List<Ledger> ledgers() {
        return ledgers;
    }

    public LogSettings log(int partition) {
        return drawn.raft(partition).log();
    }

    /** Sets what happens when a process without a placement has started its partitions. */
    public void onBoot(Consumer<Up> action) {
        onBoot = action;
    }

    /** Its name among the others. */
    public String name() {
        return drawn.first().node();
    }

    /** Sets what happens when the partition has stopped because of a fault. */
    public void onFailure(Runnable action) {
        onFailure = action;
    }

    /** Sets what happens to the disk right after the end of a process. */
    public void whileDown(Runnable action) {
        whileDown = action;
    }

    /** The injected faults that justify its failures. */
    public Excuses excuses() {
        return excuses;
    }

    Decay decay() {
        return decay;
    }

    /** Its disk. */
    public SimulatedDisk disk() {
        return disk;
    }

    /** The scheduling of its threads. */
    public Pace pace() {
        return pace;
    }

    /** Its clock. */
    public SimulatedClock clock() {
        return clock;
    }

    /** The number of its starts. */
    public int boots() {
        return boots;
    }

    /** The process that runs. */
    public Optional<Up> up() {
        return up;
    }

    /** True if a process runs. */
    public boolean isUp() {
        return up.isPresent();
    }

    /** True if calls are served. */
    public boolean isReady() {
        return up.filter(Up::isOpen).isPresent();
    }

    @Override
    public Optional<Life> serving(int partition) {
        return up.filter(Up::isOpen).map(now -> now.life(partition));
    }

    /** Takes the leadership from one of the partitions, and gives it back after a while. */
    void depose(long nanos) {
        int index = chance.between(0, witnesses.size() - 1);
        up.filter(Up::isOpen).ifPresent(now -> now.life(index).depose(nanos));
    }

    /** True if a running process has an unanswered request. */
    public boolean owes() {
        return up.filter(Up::owes).isPresent();
    }

    /** Starts a new process, unless one runs. */
    public void boot() {
        if (isUp()) {
            return;
        }
        boots++;
        clock.boot();
        trace.add("boot " + boots);
        disk.restart();
        loops.clear();
        Disk lent = lending.disk(disk);
        int boot = boots;
        raftLoop = loop(() -> isUp() && boots == boot);
        rounds = new RaftRounds(raftLoop, Runnable::run, new RaftJournal(lent, chance.fork(), drawn.journal()));
        startProcess(lent);
        try {
            // No task of the process has run yet.
            JournalReplay.run(lent);
        } catch (IOException e) {
            if (isUp()) {
                excuses.stopped(e, scheduler.now());
                loops.forEach(loop -> loop.stall(Scheduler.SECOND * 3_600));
                onFailure.run();
            }
        }
    }

    private void startProcess(Disk lent) {
        Guests guests = new Guests(drawn.rounds());
        List<Feature<?>> features = new ArrayList<>(lending.features());
        features.add(guests);
        if (neighbours.placing().isPresent()) {
            new Placed(lent, features, guests).begin();
            return;
        }
        List<Life> lives = new ArrayList<>();
        List<Alignment.Post> deciders = neighbours.deciders();
        boolean alone = deciders.isEmpty();
        Door<?> door = new Door<>(
                features.get(0), lives, alone ? lives : deciders, ledgers.get(0).partition());
        Up begun = new Up(lives, door, alone);
        up = Optional.of(begun);
        List<Partition> partitions = new ArrayList<>();
        witnesses.forEach(witness -> witness.shelf().begin());
        for (Witness witness : witnesses) {
            int number = witness.ledger().partition();
            PartitionPorts world = ports(lent, number, begun::isRunning);
            RaftSettings raft = drawn.raft(number);
            Life life = life(witness, world, raft);
            lives.add(life);
            partitions.add(partition(life, features, world, raft));
            Optional.ofNullable(inherited.get(number))
                    .ifPresent(partitions.get(partitions.size() - 1).upkeep()::inherit);
        }
        inherited = Map.of();
        for (int i = 0; i < lives.size(); i++) {
            lives.get(i).begin(partitions.get(i), begun::ready);
            lives.get(i).stirred(guests);
            if (lives.size() > 1 || lending.hasOrders()) {
                new Couriers(lives.get(i), features, alone ? lives : deciders, lending).begin(clock.ofProcess());
            }
        }
        onBoot.accept(begun);
    }

    private PartitionPorts ports(Disk lent, int link, BooleanSupplier isAlive) {
        return new PartitionPorts(
                lent, clock.ofProcess(), chance, loop(isAlive), raftLoop, loop(isAlive), neighbours.link(link));
    }

    private Life life(Witness witness, PartitionPorts world, RaftSettings raft) {
        Consensus consensus = lending.consensus(new RaftConsensus(world, raft, rounds));
        // The faults may begin after the boot.
        Runnable failed = () -> onFailure.run();
        return new Life(witness, consensus, world.partitionLoop(), failed, scheduler.now());
    }

    private Partition partition(Life life, List<Feature<?>> features, PartitionPorts world, RaftSettings raft) {
        return new Partition(
                raft.log().partition(),
                features,
                world,
                life,
                new LogReader(world.disk(), raft.log()),
                drawn.limits(),
                life);
    }

    /** Ends the process; with the power goes whatever was not synced. */
    public void end(boolean power) {
        if (!isUp()) {
            return;
        }
        trace.add(power ? "power failure" : "kill");
        up.ifPresent(Up::end);
        up = Optional.empty();
        if (power) {
            disk.crash();
        } else {
            disk.kill();
        }
        excuses.repairWhatWasNamed();
        whileDown.run();
        decay.takeBackTheInvisible();
    }

    /** Suspends one thread of the process while the others continue. */
    public void stall(long nanos) {
        chance.pick(loops).stall(nanos);
    }

    /** Wipes the disk; no process may be running. */
    public void wipe() {
        trace.add("an empty disk");
        disk.wipe();
        host(roots);
    }

    @Override
    public void call(Call call, BiConsumer<Reply, Up> onReply, Consumer<Unavailable> onRefusal) {
        if (!isReady()) {
            onRefusal.accept(new Unavailable(Reason.STARTING, "not ready"));
            return;
        }
        Up now = up.orElseThrow();
        now.call(call, reply -> onReply.accept(lending.reply(reply), now));
    }

    @Override
    public void send(Batch batch, BiConsumer<Map<Parcel, Told>, Up> onPart, Consumer<Unavailable> onRefusal) {
        if (!isReady()) {
            onRefusal.accept(new Unavailable(Reason.STARTING, "not ready"));
            return;
        }
        Up now = up.orElseThrow();
        now.send(batch, part -> onPart.accept(part, now));
    }

    private SimulatedLoop loop(BooleanSupplier isAlive) {
        SimulatedLoop loop = new SimulatedLoop(
                scheduler, chance.fork(), drawn.loopDelayNanos(), new SimulatedLoop.Machine(clock, pace), isAlive);
        loops.add(loop);
        return loop;
    }

    /** A process whose replicas come and go. */
    private final class Placed implements Holdings.Machine {
        private final Disk lent;
        private final List<Feature<?>> features;
        private final Guests guests;
        private Up process;

        Placed(Disk lent, List<Feature<?>> features, Guests guests) {
            this.lent = lent;
            this.features = features;
            this.guests = guests;
        }

        void begin() {
            Holdings holdings = new Holdings(neighbours.placing().orElseThrow(), this, witnesses);
            process = new Up(holdings, new Door<>(features.get(0), holdings, neighbours.deciders()), false);
            process.place(holdings);
            up = Optional.of(process);
            holdings.begin();
        }

        @Override
        public PartitionPorts ports(int link, BooleanSupplier isAlive) {
            return NodeUnderTest.this.ports(lent, link, () -> process.isRunning() && isAlive.getAsBoolean());
        }

        @Override
        public Life start(Witness witness, PartitionPorts world, RaftSettings raft) {
            Life life = life(witness, world, raft);
            life.begin(partition(life, features, world, raft), () -> {});
            life.stirred(guests);
            new Couriers(life, features, neighbours.deciders(), lending).begin(clock.ofProcess());
            return life;
        }

        @Override
        public RaftSettings raft(int partition) {
            return drawn.raft(partition);
        }

        @Override
        public void failed(Throwable cause) {
            if (process.isRunning()) {
                excuses.stopped(cause, 0);
                onFailure.run();
            }
        }
    }
}
