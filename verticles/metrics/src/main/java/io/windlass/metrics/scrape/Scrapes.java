package io.windlass.metrics.scrape;

import io.windlass.metrics.scrape.job.RemoteWriteTarget;
import io.windlass.metrics.scrape.job.ScrapeJob;
import io.windlass.metrics.scrape.job.Target;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * The targets that this node scrapes: itself, and its share of those of all jobs. Any thread
 * but event loops.
 */
public final class Scrapes {

    private final int targetsMax;
    private final NodeStanding standing = new NodeStanding();
    private final ScrapePool.Shared shared;
    private final Map<Integer, TenantJobs> tenants = new ConcurrentHashMap<>();
    private final List<Scraper> own = new CopyOnWriteArrayList<>();
    private volatile TargetShare share = TargetShare.ALL;

    /** Starts without targets; each of up to {@code targetsMax} takes a socket. */
    public Scrapes(Scraper.Surroundings around, ScrapeClient client, DnsDiscovery dns, int targetsMax) {
        this.targetsMax = targetsMax;
        Discovery discovery = new Discovery(around, client, dns);
        this.shared =
                new ScrapePool.Shared(around, client, discovery, new Semaphore(targetsMax), () -> share, standing);
    }

    /** The reason why {@code tenant} may not name the files that {@code job} has. */
    public Optional<String> fileRefusal(int tenant, ScrapeJob job) {
        ScrapeClient client = shared.client();
        // A secret is sent to the target, so old data directories make no exception for other tenants.
        return Stream.concat(
                        job.secretFiles().map(file -> client.files.refusal(tenant, file)),
                        job.targetFiles().map(file -> client.files.refusal(client.as(tenant), file)))
                .flatMap(Optional::stream)
                .findFirst();
    }

    /** The same for the secrets of a store. */
    public Optional<String> fileRefusal(int tenant, RemoteWriteTarget to) {
        return to.http().files().stream()
                .flatMap(file -> shared.client().files.refusal(tenant, file).stream())
                .findFirst();
    }

    /** Scrapes a target that no job has, until the node stops. */
    public void always(Target target, Scraper.Fetch fetch) {
        Scraper scraper = new Scraper(shared.around(), target, fetch, new NodeStanding());
        own.add(scraper);
        scraper.start();
    }

    /** Ends the scrapes of {@link #always}. Their series go on after a restart. */
    public void stopOwn() {
        own.forEach(Scraper::cancel);
    }

    /** Scrapes the jobs of these texts and no others of the tenant. */
    public void follow(int tenant, Map<String, String> wanted) {
        tenants.computeIfAbsent(tenant, first -> new TenantJobs(tenant, shared)).follow(wanted, false);
    }

    /** Leaves the other targets to other nodes, from the next {@link #discover} on. */
    public void share(TargetShare next) {
        share = next;
    }

    /** A node that reaches neither a majority nor the outside store records no target as down. */
    public void cutOff(boolean isNow) {
        standing.isCutOff = isNow;
    }

    /**
     * Begins no scrape of a job while another node leads. Both would store their own values at the same timestamp.
     *
     * @param isOtherLeading is called on an event loop before each scrape
     */
    public void skipWhile(BooleanSupplier isOtherLeading) {
        standing.isReplaced = isOtherLeading;
    }

    /** Stores a failure only this long after the start of its scrape, when the node knows whether it still leads. */
    public void delayFailures(long millis) {
        standing.noticeMillis = millis;
    }

    /** Another node goes on with all jobs: their series have not ended. */
    public void handOver() {
        tenants.values().forEach(jobs -> jobs.follow(Map.of(), true));
    }

    /** Reads the sources of targets that are due. */
    public void discover() {
        tenants.values().forEach(TenantJobs::discover);
    }

    /** The number of targets of jobs that this node scrapes. */
    public int targets() {
        return targetsMax - shared.places().availablePermits();
    }

    /**
     * The reasons why samples of a tenant's targets are missing, by job.
     *
     * @param obstacle a reason that holds for all jobs
     */
    public Map<String, String> unscraped(int tenant, Optional<String> obstacle) {
        Map<String, String> reasons = new HashMap<>();
        if (tenants.containsKey(tenant)) {
            for (ScrapePool.Status pool : tenants.get(tenant).status()) {
                obstacle.or(shared.around().stores().room()::refusal)
                        .or(() -> pool.errors().stream()
                                .filter(error -> !Discovery.isHint(error))
                                .findFirst())
                        .or(() -> pool.active().stream()
                                .flatMap(scraper -> scraper.obstacle().stream())
                                .findFirst())
                        .ifPresent(why -> reasons.put(pool.name(), why));
            }
        }
        return reasons;
    }

    /** The targets of a tenant, job by job. */
    public List<ScrapePool.Status> pools(int tenant) {
        List<ScrapePool.Status> all = new ArrayList<>();
        for (Scraper scraper : own) {
            if (scraper.target().tenant() == tenant) {
                String name = scraper.target().pool();
                all.add(new ScrapePool.Status(name, List.of(scraper), List.of(), 0, List.of()));
            }
        }
        if (tenants.containsKey(tenant)) {
            all.addAll(tenants.get(tenant).status());
        }
        return all;
    }
}
