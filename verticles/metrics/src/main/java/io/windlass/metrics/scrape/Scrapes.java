package io.windlass.metrics.scrape;

import io.vertx.core.Future;
import io.windlass.metrics.promql.QueryException;
import io.windlass.metrics.tsdb.Arrival;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The targets that this node scrapes: itself, and those of all jobs as long as it leads. The
 * targets of files and addresses are looked up again every half minute. Any thread but event loops.
 */
public final class Scrapes {
    /** The reason why a job of another tenant has no {@code file}. */
    public static final String NO_FILES = "only tenant 0 may name files of the host: use http";

    private static final Logger LOG = LoggerFactory.getLogger(Scrapes.class);
    private static final int TARGETS_MAX = 10_000;

    private final Scraper.Surroundings around;
    private final ScrapeClient pages;
    private final Map<Integer, Map<String, String>> texts = new TreeMap<>();
    private final Map<String, ScrapeJob> jobs = new TreeMap<>();
    private final Map<String, Map<String, List<ScrapeJob.Group>>> found = new TreeMap<>();
    private final Map<Target, Scraper> scrapers = new LinkedHashMap<>();

    /** Starts without targets. */
    public Scrapes(Scraper.Surroundings around, ScrapeClient pages) {
        this.around = around;
        this.pages = pages;
    }

    /** Whether the jobs of {@code tenant} may name files of this host. */
    public boolean mayNameFiles(int tenant) {
        return pages.isOwner(tenant);
    }

    /** Scrapes a target that no job has, until the node stops. */
    public synchronized void always(Target target, Scraper.Fetch fetch) {
        Scraper scraper = new Scraper(around, target, fetch);
        scrapers.put(target, scraper);
        scraper.start();
    }

    /** Scrapes the targets of these jobs and of no others of the tenant. */
    public synchronized void follow(int tenant, Map<String, String> wanted) {
        if (wanted.equals(texts.getOrDefault(tenant, Map.of()))) {
            return;
        }
        Map<String, ScrapeJob> next = new TreeMap<>();
        wanted.forEach((name, text) -> read(tenant, name, text, next));
        jobs.keySet().removeIf(key -> key.startsWith(key(tenant, "")) && !next.containsKey(key));
        next.forEach(
                (key, job) -> {
                    ScrapeJob before = jobs.put(key, job);
                    if (before == null || !before.hasSourcesOf(job)) {
                        found.remove(key);
                    }
                });
        found.keySet().retainAll(jobs.keySet());
        texts.put(tenant, wanted);
        align(false);
        discover();
    }

    private static void read(int tenant, String name, String text, Map<String, ScrapeJob> into) {
        try {
            byte[] body = text.getBytes(StandardCharsets.UTF_8);
            into.put(key(tenant, name), ScrapeJob.read(tenant, name, body));
        } catch (QueryException newer) {
            LOG.warn("scrape job {} cannot be read: {}", name, newer.getMessage());
        }
    }

    /** The tenants whose jobs this node scrapes. */
    synchronized List<Integer> tenants() {
        return List.copyOf(texts.keySet());
    }

    /** Another node goes on with all jobs: their series have not ended. */
    synchronized void handOver() {
        if (!texts.isEmpty()) {
            texts.clear();
            jobs.clear();
            found.clear();
            align(true);
        }
    }

    public synchronized List<Scraper> targets(int tenant) {
        return scrapers.values().stream()
                .filter(scraper -> scraper.target().tenant() == tenant)
                .toList();
    }

    /** Runs file and HTTP discovery. */
    public synchronized void discover() {
        jobs.forEach(
                (key, job) -> {
                    job.file()
                            .ifPresent(
                                    path ->
                                            discover(
                                                    key,
                                                    job,
                                                    "file",
                                                    arrival ->
                                                            pages.file(
                                                                    job.tenant(), path, arrival)));
                    job.http()
                            .ifPresent(
                                    address ->
                                            discover(
                                                    key,
                                                    job,
                                                    "http",
                                                    arrival ->
                                                            pages.http(
                                                                    job.tenant(),
                                                                    address,
                                                                    arrival)));
                });
    }

    /** Keeps the targets it knows when the source does not answer: it may be away for a while. */
    private void discover(
            String key, ScrapeJob job, String kind, Function<Arrival, Future<byte[]>> source) {
        Arrival arrival = around.stores().room().arrival(job.tenant());
        source.apply(arrival)
                .compose(
                        bytes ->
                                around.workers()
                                        .executeBlocking(
                                                () -> {
                                                    discovered(
                                                            key,
                                                            job,
                                                            kind,
                                                            ScrapeJob.groups(bytes));
                                                    return null;
                                                }))
                .onComplete(done -> arrival.close())
                .onFailure(
                        problem ->
                                LOG.warn(
                                        "service discovery of scrape job {} failed: {}",
                                        job.name(),
                                        String.valueOf(problem.getMessage())));
    }

    private synchronized void discovered(
            String key, ScrapeJob job, String kind, List<ScrapeJob.Group> groups) {
        if (job.equals(jobs.get(key))) {
            found.computeIfAbsent(key, first -> new TreeMap<>()).put(kind, groups);
            align(false);
        }
    }

    /**
     * Stops the scrapers of targets that are gone, and starts those of new ones.
     *
     * @param isHandedOver whether others go on with those that are gone
     */
    private void align(boolean isHandedOver) {
        Set<Target> wanted = new LinkedHashSet<>();
        jobs.forEach(
                (key, job) -> {
                    List<ScrapeJob.Group> groups = new ArrayList<>(job.groups());
                    found.getOrDefault(key, Map.of()).values().forEach(groups::addAll);
                    groups.forEach(group -> wanted.addAll(job.targets(group)));
                });
        List<Target> gone =
                scrapers.keySet().stream()
                        .filter(target -> !wanted.contains(target) && !target.isOwn())
                        .toList();
        if (wanted.size() >= TARGETS_MAX) {
            LOG.warn("the jobs name {} targets; a node scrapes {}", wanted.size(), TARGETS_MAX);
        }
        gone.forEach(target -> scrapers.remove(target).stop(isHandedOver));
        for (Target target : wanted) {
            if (!scrapers.containsKey(target) && scrapers.size() < TARGETS_MAX) {
                Scraper scraper =
                        new Scraper(
                                around,
                                target,
                                arrival ->
                                        pages.metrics(target.tenant(), target.address(), arrival));
                scrapers.put(target, scraper);
                scraper.start();
            }
        }
    }

    private static String key(int tenant, String name) {
        return Integer.toUnsignedString(tenant) + "/" + name;
    }
}
