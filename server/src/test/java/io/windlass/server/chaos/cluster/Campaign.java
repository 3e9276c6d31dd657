package io.windlass.server.chaos.cluster;

import io.vertx.core.Vertx;
import io.windlass.edge.client.ClientOptions;
import io.windlass.server.chaos.Doors;
import io.windlass.server.chaos.Finding;
import io.windlass.server.chaos.Finding.Kind;
import io.windlass.server.chaos.RudeClient;
import io.windlass.server.chaos.Tmpfs;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Cluster;
import io.windlass.server.it.harness.Got;
import io.windlass.server.simulation.wallet.LogModel;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs customers against three nodes while injecting one fault after another. The seed determines
 * orders and faults; the machine's timing determines the rest.
 */
final class Campaign implements AutoCloseable {

    private static final int DISK_MEBIBYTES = 2_048;
    private static final int SICK_GAP_MILLIS = 3_000;
    private static final int RELAY_PORTS = 400;
    private static final int PEER_PORTS = 200;
    private static final int BINARY_PORTS = 100;
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final Vertx vertx = Vertx.vertx();
    private final HttpClient http = WebCustomer.http();
    private final History history = new History();
    private final Availability availability = new Availability(System.nanoTime());
    private final Random random;
    private final Orders orders;
    private final Cluster cluster;
    private final Relay relay;
    private final Optional<Tmpfs> disk;
    private final Accidents accidents;
    private final int partitions;
    private final int customers;
    private int rudeActs;
    private long openBranches = -1;

    /** Prepares new nodes with all their files in {@code directory}. */
    Campaign(Path directory, long seed, int partitions, int customers) throws IOException, InterruptedException {
        this.random = new Random(seed);
        this.partitions = partitions;
        this.customers = customers;
        this.orders = new Orders(seed, partitions);
        this.cluster = new Cluster(directory);
        cluster.useDefaultLeaderTimeout();
        int relayPorts = cluster.base() + RELAY_PORTS;
        this.relay = new Relay(relayPorts, ports(PEER_PORTS));
        cluster.set("WINDLASS_CLUSTER_RELAY", Integer.toString(relayPorts));
        cluster.set("WINDLASS_GROUPS_MONEY_PARTITIONS", Integer.toString(partitions));
        // Small segments fill a disk soon, and make the node create and delete many files.
        cluster.set("WINDLASS_LOG_SEGMENT_BYTES", "1048576");

        this.disk = Tmpfs.tryOf(Files.createDirectories(cluster.data(FullDisk.NODE)), DISK_MEBIBYTES);
        this.accidents = new Accidents(cluster, relay, directory, disk, DISK_MEBIBYTES);
        Runtime.getRuntime().addShutdownHook(new Thread(this::abandon));
    }

    /**
     * Runs the plan, then heals all faults and compares every node with the clients' answers.
     *
     * @param onAccident receives a description of each fault and the nodes that it hits
     */
    void run(Plan plan, Consumer<String> onAccident) throws IOException {
        run(load -> befall(plan, load, onAccident));
        effects().forEach((name, effect) -> {
            if (plan.isOfSickness() && effect.gapMillis() > SICK_GAP_MILLIS) {
                history.find(Kind.WRONG, name, "no write was answered for " + effect.gapMillis() + " ms");
            }
        });
    }

    /** Like {@link #run(Plan, Consumer)}, with the steps of a {@link Growth} as the accidents. */
    void grow(Consumer<String> onStep) throws IOException {
        cluster.set("WINDLASS_CLUSTER_RELAY", "");
        cluster.set("WINDLASS_PEERS_REPLICAS", "3");
        run(load -> new Growth(cluster, random, availability, onStep).run());
    }

    /** The troubles under load. */
    private interface Troubles {
        void happen(Load load) throws IOException;
    }

    private void run(Troubles troubles) throws IOException {
        cluster.run("start");
        orders.open(cluster.client(1));
        try (Load load = new Load(availability);
                RudeClient rude = new RudeClient(doors(), random.nextLong())) {
            begin(load);
            troubles.happen(load);
            load.stop();
            rudeActs = rude.acts();
        }
        openBranches = Likeness.openBranches(cluster.client(1));
        if (openBranches > 0) {
            history.find(Kind.WRONG, "branches", openBranches + " are open a minute after healing");
        }
        long[] ends = IntStream.rangeClosed(1, partitions)
                .mapToLong(partition -> Likeness.await(cluster, partition))
                .toArray();
        look();
        cluster.run("stop");
        audit(ends);
    }

    /** Checks the invariants after every event of every node, then the clients' answers. */
    private void audit(long[] ends) throws IOException {
        LogModel model = new LogModel(partitions);
        for (int node : cluster.nodes()) {
            List<LogModel.Frame> frames = new ArrayList<>();
            for (long end : ends) {
                frames.addAll(NodeLog.read(cluster.data(node), end));
            }
            model.check(frames);
            findBugs(node);
        }
        List<Logged> events = new ArrayList<>();
        for (int partition = 1; partition <= partitions; partition++) {
            for (LogModel.Outcome outcome : model.outcomes(partition)) {
                events.add(Logged.of(partition, outcome));
            }
        }
        Audit.compare(
                history,
                events,
                look -> model.posted(
                        look.account(), Positions.partition(look.position()), Positions.sequence(look.position())));
    }

    /** The transfers and reservations that stayed open after healing; -1 if the run broke off. */
    long openBranches() {
        return openBranches;
    }

    /** The number of invalid requests and connections that reached a node. */
    int rudeActs() {
        return rudeActs;
    }

    /** Notes every bug that the node has logged: no accident or request may cause one. */
    private void findBugs(int node) throws IOException {
        Path words = cluster.data(node).resolveSibling(node + ".log");
        try (Stream<String> lines = Files.lines(words)) {
            lines.filter(NodeBugs::isReportedIn).forEach(line -> history.find(Kind.WRONG, "node " + node, line));
        }
    }

    History history() {
        return history;
    }

    Map<String, Availability.Effect> effects() {
        return availability.effects();
    }

    /** The accidents that this machine does not allow, with the reason. */
    Map<String, String> impossible() {
        return accidents.impossible();
    }

    List<Finding> findings() {
        return history.findings();
    }

    @Override
    public void close() throws IOException {
        try {
            cluster.close();
        } finally {
            disk.ifPresent(Tmpfs::close);
            relay.close();
            vertx.close().await();
        }
    }

    /** Cleans up when this process is told to stop; has no effect after {@code close}. */
    private void abandon() {
        cluster.killAll();
        disk.ifPresent(Tmpfs::close);
    }

    private void begin(Load load) {
        List<URI> nodes = cluster.nodes().stream()
                .map(node -> cluster.client(node).base())
                .toList();
        for (int i = 0; i < customers; i++) {
            Random own = new Random(random.nextLong());
            load.add(
                    i % 2 == 0
                            ? new WebCustomer(http, nodes, i / 2 % nodes.size(), orders, history)
                            : new PackedCustomer(vertx, options(i / 2), orders, history),
                    own);
        }
    }

    /** Client options with all nodes, starting at a different one for each {@code turn}. */
    private ClientOptions options(int turn) {
        List<Integer> ports = ports(BINARY_PORTS);
        ClientOptions options = ClientOptions.at("127.0.0.1", ports.get(turn % ports.size()));
        for (int i = 1; i < ports.size(); i++) {
            options = options.withNode("127.0.0.1", ports.get((turn + i) % ports.size()));
        }
        return options.withWaitBudget(PATIENCE);
    }

    private void befall(Plan plan, Load load, Consumer<String> onAccident) throws IOException {
        long end = System.nanoTime() + plan.length().toNanos();
        long next = System.nanoTime() + plan.period().toNanos();
        for (int i = 0; i < plan.accidents() && next < end && load.isRunning(); i++) {
            LockSupport.parkNanos(next - System.nanoTime());
            next = System.nanoTime() + plan.period().toNanos();
            befall(accidents.draw(random, plan.kinds()), plan.period(), onAccident);
            if (plan.isOfSickness()) {
                Likeness.awaitSound(cluster);
            }
            next = Math.max(next, System.nanoTime());
        }
        LockSupport.parkNanos(Math.min(next, end) - System.nanoTime());
    }

    private void befall(String name, Duration longest, Consumer<String> onAccident) throws IOException {
        Accident accident = accidents.named(name);
        availability.befell(name, accident.leavesMajority(), System.nanoTime());
        String victims = accident.begin(random);
        long millis = Math.min(accident.millis(random), longest.toMillis());
        onAccident.accept(name + " " + victims + " for " + millis + " ms");
        LockSupport.parkNanos(Duration.ofMillis(millis).toNanos());
        accident.end();
    }

    /** The state that each node shows at the end has to follow from its log. */
    private void look() {
        for (int node : cluster.nodes()) {
            Client http = cluster.client(node);
            orders.unstriped().forEach(account -> WebCustomer.look(http, account, history));
            Got books = http.get("/v1/audit/trial-balance");
            if (!books.at("/balanced").equals("true")
                    || !books.at("/totals/0/in_transit").equals("0.00")) {
                history.find(Kind.WRONG, "trial balance", "is not balanced on node " + node);
            }
        }
    }

    private List<Doors> doors() {
        return cluster.nodes().stream()
                .map(node -> cluster.base() + node - 1)
                .map(http -> new Doors(http, http + BINARY_PORTS, 0))
                .toList();
    }

    private List<Integer> ports(int above) {
        return IntStream.range(0, cluster.nodes().size())
                .map(node -> cluster.base() + above + node)
                .boxed()
                .toList();
    }
}
