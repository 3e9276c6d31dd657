package io.windlass.server.chaos.storm;

import com.fasterxml.jackson.databind.JsonNode;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.windlass.base.client.Await;
import io.windlass.edge.store.Daemons;
import io.windlass.server.chaos.storm.Crowd.Counts;
import io.windlass.server.chaos.storm.Crowd.Mode;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.production.ProductionCluster;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Runs the storms against one node or three. */
final class Storm implements AutoCloseable {
    private static final int TIMES_CAPACITY = 3;
    private static final int RESTARTED_NODE = 3;
    private static final int ACCOUNTS = 50_000;
    private static final int WARM_ROUNDS_MAX = 8;
    private static final double WARM_GAIN = 1.05;
    private static final Duration RECOVERY_WAIT = Duration.ofSeconds(20);

    private final ProductionCluster cluster;
    private final List<Integer> nodes;
    private final Duration length;
    private final EventLoopGroup loops =
            new MultiThreadIoEventLoopGroup(1, Daemons.named("storm"), NioIoHandler.newFactory());
    private final Map<String, Crowd> crowds = new HashMap<>();
    private final SslContext tls;
    private final Client http;
    private final Bystander bystander;

    /** Starts the nodes. Each rate of patient clients is measured over a third of {@code length}. */
    Storm(ProductionCluster cluster, int nodeCount, Duration length) throws IOException {
        this.cluster = cluster;
        this.nodes = ProductionCluster.NODES.subList(0, nodeCount);
        this.length = length;
        if (nodeCount == 1) {
            cluster.begin(1, launch -> alone(settings(launch))).awaitReady();
        } else {
            cluster.start(this::settings);
        }
        this.tls = SslContextBuilder.forClient()
                .trustManager(cluster.authority().toFile())
                .endpointIdentificationAlgorithm(null)
                .build();
        this.http = cluster.client(1, Workloads.TENANT);
        Workloads workloads = new Workloads(cluster);
        Crowd opening = crowd(workloads.accounts());
        opening.start(Mode.PATIENT, opening.workload().patient());
        Await.until(opening::counts, now -> now.useful() >= ACCOUNTS);
        opening.stop();
        workloads.prepare(http);
        this.bystander = new Bystander(cluster);
    }

    private Launch settings(Launch launch) {
        return launch.withVariable("JDK_JAVA_OPTIONS=-Xmx1g")
                .with("groups.money.partitions=1")
                .with("queue.port=" + cluster.kafkaPort());
    }

    private static Launch alone(Launch launch) {
        List<String> own = launch.settings().stream()
                .filter(setting -> !setting.startsWith("peers."))
                .toList();
        return new Launch(launch.data(), own, launch.clock(), launch.process());
    }

    private Crowd crowd(Workload workload) {
        List<String> hosts = nodes.stream().map(ProductionCluster::host).toList();
        return crowds.computeIfAbsent(workload.name(), name -> new Crowd(loops.next(), tls, hosts, workload));
    }

    /** Finds the capacity, offers three times as much, and then lets every request succeed. */
    Outcome run(Workload workload, boolean hasRestart) throws IOException {
        Crowd crowd = crowd(workload);
        Duration third = length.dividedBy(3);
        crowd.start(Mode.PATIENT, workload.patient());
        double before = warmRate(crowd, third);
        Map<String, Long> terms = terms();
        bystander.take();

        int requests = (int) Math.ceil(TIMES_CAPACITY * before * Crowd.TIMEOUT.toSeconds());
        crowd.start(Mode.IMPATIENT, workload.habit().holding(Math.max(1, requests)));
        // The queues fill meanwhile, and the compiler meets the paths of overload.
        Counts begun = crowd.countsAfter(Crowd.TIMEOUT.plus(third));
        if (hasRestart) {
            cluster.restart(RESTARTED_NODE, this::settings);
        }
        crowd.countsAfter(length);
        Counts ended = crowd.stop();
        Bystander.Experience experience = bystander.take();

        crowd.start(Mode.PATIENT, workload.patient());
        long round = (long) workload.patient().clients() * workload.patient().depth();
        Counts recovered = Await.atMost(RECOVERY_WAIT, crowd::counts, now -> now.useful() >= ended.useful() + round);
        cluster.assertSound();
        double after = crowd.countsAfter(third).usefulRateSince(recovered);
        long surplusCents = settle(crowd, workload);
        cluster.assertSound();
        long elections = electionsSince(terms);
        if (elections > 0 && !hasRestart) {
            nodes.forEach(node -> System.err.println(cluster.log(node)));
        }
        return new Outcome(
                workload.name(),
                hasRestart,
                Math.max(before, after),
                ended.offeredRateSince(begun),
                ended.usefulRateSince(begun),
                Duration.ofNanos(recovered.nanos() - ended.nanos()),
                elections,
                surplusCents,
                ended.failures(),
                experience);
    }

    /** Measures until the compiler has stopped raising the rate. */
    private static double warmRate(Crowd crowd, Duration period) {
        double best = 0;
        for (int round = 0; round < WARM_ROUNDS_MAX; round++) {
            Counts begun = crowd.counts();
            double rate = crowd.countsAfter(period).usefulRateSince(begun);
            if (round > 1 && rate < WARM_GAIN * best) {
                return Math.max(best, rate);
            }
            best = Math.max(best, rate);
        }
        return best;
    }

    /** Repeats each payment until it has succeeded, and compares the balance with them. */
    private long settle(Crowd crowd, Workload workload) {
        long requests = crowd.stop().requests();
        if (workload.cents() > 0) {
            crowd.start(Mode.SETTLING, workload.patient());
            Await.until(crowd::counts, now -> now.useful() == requests);
            crowd.stop();
        }
        String posted = http.get("/v1/accounts/" + workload.name() + "?consistency=strong")
                .expect(200)
                .at("/posted");
        return new BigDecimal(posted).movePointRight(2).longValueExact() - requests * workload.cents();
    }

    private long electionsSince(Map<String, Long> earlier) {
        Map<String, Long> now = terms();
        return earlier.entrySet().stream()
                .mapToLong(term -> now.get(term.getKey()) - term.getValue())
                .sum();
    }

    private Map<String, Long> terms() {
        Map<String, Long> terms = new HashMap<>();
        Client operator = cluster.client(1, ProductionCluster.OPERATOR);
        for (JsonNode one : operator.get("/v1/info").expect(200).json().required("partitions")) {
            terms.put(one.required("partition").asText(), one.required("term").asLong());
        }
        return terms;
    }

    @Override
    public void close() {
        bystander.close();
        var _ = loops.shutdownGracefully();
    }
}
