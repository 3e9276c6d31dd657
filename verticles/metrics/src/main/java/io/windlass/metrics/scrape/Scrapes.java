package io.windlass.metrics.scrape;

import io.windlass.kernel.endpoint.Principal;
import io.windlass.metrics.scrape.job.ScrapeJob;
import io.windlass.metrics.scrape.job.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;

/**
 * The targets that this node scrapes: itself, and its share of those of all jobs. Any thread
 * but event loops.
 */
public final class Scrapes {
    /** The reason why a job of another tenant names no file. */
    public static final String NO_FILES = "only tenant 0 may name files of the host: use http, and give secrets inline";

    static final int TARGETS_MAX = 10_000;

    private final ScrapePool.Shared shared;
    private final Map<Integer, TenantJobs> tenants = new ConcurrentHashMap<>();
    private final List<Scraper> own = new CopyOnWriteArrayList<>();
    private volatile TargetShare share = TargetShare.ALL;

    /** Starts without targets. */
    public Scrapes(Scraper.Surroundings around, ScrapeClient client, DnsDiscovery dns) {
        Discovery discovery = new Discovery(around, client, dns);
        this.shared = new ScrapePool.Shared(around, client, discovery, new Semaphore(TARGETS_MAX), () -> share);
    }

    /** Whether {@code tenant} may name the files of this host that {@code job} has. */
    public boolean mayNameFiles(int tenant, ScrapeJob job) {
        return mayNameSecretFiles(tenant, job)
                && (shared.client().as(tenant) == Principal.OWNER || !job.discoversInFiles());
    }

    /** Such a file is sent to the target, so old data directories make no exception. */
    static boolean mayNameSecretFiles(int tenant, ScrapeJob job) {
        return tenant == Principal.OWNER || !job.hasSecretFiles();
    }

    /** Scrapes a target that no job has, until the node stops. */
    public void always(Target target, Scraper.Fetch fetch) {
        Scraper scraper = new Scraper(shared.around(), target, fetch);
        own.add(scraper);
        scraper.start();
    }

    /** Scrapes the jobs of these texts and no others of the tenant. */
    public void follow(int tenant, Map<String, String> wanted) {
        tenants.computeIfAbsent(tenant, first -> new TenantJobs(tenant, shared)).follow(wanted, false);
    }

    /** Leaves the other targets to other nodes, from the next {@link #discover} on. */
    public void share(TargetShare next) {
        share = next;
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
        return TARGETS_MAX - shared.places().availablePermits();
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
