package io.windlass.metrics.api;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.windlass.metrics.alerting.ScrapeNotes;
import io.windlass.metrics.config.Secrets;
import io.windlass.metrics.forward.OutsideStore;
import io.windlass.metrics.forward.SampleForwarding;
import io.windlass.metrics.remote.ClusterPeers;
import io.windlass.metrics.scrape.Scrapes;
import io.windlass.metrics.scrape.TargetShare;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the scrape jobs and the {@code remote_write} on the log, and decides which targets this node scrapes: all
 * while it leads or acts alone, or its share if the samples go to an outside store.
 */
public final class ScrapeDuty {
    private static final Logger LOG = LoggerFactory.getLogger(ScrapeDuty.class);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final long TURN_MILLIS = 1_000;

    /** Without this path, a node of 0.5.0 leaves the unscraped jobs out of its report. */
    private static final ApiRequest QUESTION =
            new ApiRequest(0, List.of("unscraped"), new Parameters("", ""), new byte[0]);

    final Scrapes scrapes;
    final ScrapeNotes notes;
    final SampleForwarding forwarding;
    final Optional<OutsideStore> outside;

    private final Vertx vertx;
    private final SharedRetention.Log log;
    final ClusterPeers nodes;
    private final WorkerExecutor workers;
    private final Function<ApiRequest, List<ApiAnswer>> reports;

    /** The last jobs that the log has told, by tenant. */
    private final Map<Integer, Map<String, String>> jobs = new ConcurrentHashMap<>();

    private final Set<Integer> tenants = ConcurrentHashMap.newKeySet();
    private final Object reading = new Object();
    private volatile List<String> scrapers = List.of();
    private volatile List<NodeReport> others = List.of();
    private volatile List<Integer> behind = List.of();
    private volatile boolean knowsJobs;
    private volatile boolean isStopped;

    /**
     * The state of a node with an outside store.
     *
     * @param shares whether it scrapes its share
     * @param tenants those with jobs, which a node without a replica cannot list
     * @param behind see {@link SampleForwarding#behind}
     * @param unscraped by tenant and job
     */
    record NodeReport(
            String node,
            boolean shares,
            Set<Integer> tenants,
            List<Integer> behind,
            Map<Integer, Map<String, String>> unscraped) {}

    public ScrapeDuty(
            Vertx vertx,
            Scrapes scrapes,
            SharedRetention.Log log,
            ApiForwarder peers,
            SampleForwarding forwarding,
            Optional<OutsideStore> outside) {
        this.vertx = vertx;
        this.scrapes = scrapes;
        this.log = log;
        this.notes = new ScrapeNotes(log.entries());
        this.nodes = peers.nodes;
        this.forwarding = forwarding;
        this.outside = outside;
        this.workers = vertx.createSharedWorkerExecutor("samples-jobs", 2);
        this.reports = peers.toOthers("scrape report", asked -> ScrapeApi.json(report()));
    }

    /** Reads have a loop of their own, since they wait when a majority is missing. */
    public void start() {
        scrapes.skipWhile(() -> outside.isEmpty()
                && !nodes.isLeaderless()
                && !log.entries().duty().isActing());
        scrapes.delayFailures(
                nodes.others().isEmpty() ? 0 : 2L * nodes.samples().timeoutMillis());
        repeat(this::readAll);
        repeat(this::assign);
    }

    private void repeat(Callable<Void> turn) {
        if (!isStopped) {
            workers.executeBlocking(turn, false).onComplete(done -> vertx.setTimer(TURN_MILLIS, timer -> repeat(turn)));
        }
    }

    private ObjectNode report() {
        Map<Integer, Map<String, String>> unscraped = new HashMap<>();
        jobs.keySet().forEach(tenant -> unscraped.put(tenant, unscrapedHere(tenant)));
        return JSON.valueToTree(new NodeReport(
                nodes.node(),
                outside.isPresent() && knowsJobs && !isStopped,
                jobs.keySet(),
                forwarding.behind(),
                unscraped));
    }

    private Map<String, String> unscrapedHere(int tenant) {
        return scrapes.unscraped(
                tenant,
                behind.contains(tenant) ? Optional.of("their samples wait for the outside store") : Optional.empty());
    }

    /** The reasons why samples of a tenant's targets are missing on any node, by job. */
    public Map<String, String> unscraped(int tenant) {
        Map<String, String> reasons = new HashMap<>(unscrapedHere(tenant));
        others.forEach(other -> reasons.putAll(other.unscraped.getOrDefault(tenant, Map.of())));
        return reasons;
    }

    private Void readAll() {
        if (log.isFounded().getAsBoolean()) {
            tenants.addAll(forwarding.tenants());
            if (nodes.holds(nodes.node())) {
                tenants.addAll(log.entries().tenants());
            }
            tenants.forEach(this::read);
        }
        knowsJobs = log.isFounded().getAsBoolean();
        return null;
    }

    /** Applies the newest jobs and file of a tenant. */
    void read(int tenant) {
        synchronized (reading) {
            // An outdated file of a replica must not cost a queue, nor must a forgotten key.
            boolean isNewest = !log.entries().duty().isAlone();
            Map<String, String> texts = notes.all(tenant);
            boolean isChanged = !texts.equals(jobs.put(tenant, texts));
            try {
                String file = texts.getOrDefault(ScrapeNotes.FILE, "{}");
                if (isNewest && !Secrets.isLocked(file)) {
                    forwarding.follow(tenant, file);
                }
            } catch (IOException | RuntimeException failure) {
                if (isChanged) {
                    LOG.warn("remote_write of tenant {} is not applied yet: {}", tenant, failure.toString());
                }
            }
        }
        apply(tenant);
    }

    private Void assign() throws IOException {
        if (outside.isPresent()) {
            scrapers = sharing(outside.get());
            scrapes.cutOff(!behind.isEmpty() && nodes.isInMinority());
        }
        jobs.keySet().forEach(this::apply);
        scrapes.discover();
        return null;
    }

    private List<String> sharing(OutsideStore store) throws IOException {
        List<String> sharing = new ArrayList<>(List.of(nodes.node()));
        behind = forwarding.behind();
        behind.forEach(store::noteBacklog);
        List<NodeReport> heard = new ArrayList<>();
        for (ApiAnswer answer : reports.apply(QUESTION)) {
            if (answer.status() != 200) {
                continue;
            }
            NodeReport other = JSON.readValue(answer.body().getBytes(), NodeReport.class);
            heard.add(other);
            tenants.addAll(other.tenants);
            other.behind.forEach(store::noteBacklog);
            if (other.shares) {
                sharing.add(other.node);
            }
        }
        others = heard;
        return sharing;
    }

    /** A former leader goes on until it knows the next one. */
    private synchronized void apply(int tenant) {
        if (outside.isPresent() ? !scrapers.isEmpty() : log.entries().duty().isActing()) {
            scrapes.share(new TargetShare(nodes.node(), scrapers));
            scrapes.follow(tenant, jobs.get(tenant));
        } else if (!nodes.isLeaderless()) {
            scrapes.handOver();
        }
    }

    public Future<Void> stop() {
        isStopped = true;
        return workers.close();
    }
}
