package io.windlass.metrics.scrape;

import com.fasterxml.jackson.databind.JsonNode;
import io.windlass.metrics.alerting.ScrapeNotes;
import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.scrape.job.PrometheusConfig;
import io.windlass.metrics.scrape.job.ScrapeJob;
import io.windlass.metrics.tsdb.WireException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The pools of one tenant, which follow the texts on the log. Any thread but event loops. */
final class TenantJobs {
    private static final Logger LOG = LoggerFactory.getLogger(TenantJobs.class);
    private static final long RETRY_NANOS = 30_000_000_000L;

    /** The memory for a character of JSON that is parsed. */
    private static final int TEXT_EXPANSION = 16;

    private final int tenant;
    private final ScrapePool.Shared shared;
    private final Map<String, Parsed> parsed = new ConcurrentSkipListMap<>();
    private final Map<String, ScrapePool> pools = new ConcurrentSkipListMap<>();
    private final Map<String, ScrapeJob> followed = new TreeMap<>();
    private Map<String, String> texts = Map.of();

    /** The jobs of one text; none if it has an {@code error}. */
    private record Parsed(String text, List<ScrapeJob> jobs, JobMemory memory, String error, long atNanos) {
        boolean isDue() {
            return !error.isEmpty() && System.nanoTime() - atNanos > RETRY_NANOS;
        }
    }

    TenantJobs(int tenant, ScrapePool.Shared shared) {
        this.tenant = tenant;
        this.shared = shared;
    }

    /**
     * Scrapes the jobs of these texts and no others.
     *
     * @param wanted as {@link ScrapeNotes#all} has them
     * @param isHandedOver whether another node goes on with the others
     */
    synchronized void follow(Map<String, String> wanted, boolean isHandedOver) {
        if (wanted.equals(texts) && parsed.values().stream().noneMatch(Parsed::isDue)) {
            return;
        }
        texts = wanted;
        parsed.forEach((name, old) -> {
            if (!old.text().equals(wanted.get(name)) || old.isDue()) {
                parsed.remove(name).memory().close();
            }
        });
        wanted.forEach((name, text) -> parsed.computeIfAbsent(name, first -> parse(name, text)));
        Map<String, ScrapeJob> jobs = new TreeMap<>();
        parsed.values().forEach(one -> one.jobs().forEach(job -> jobs.put(job.name(), job)));
        followed.keySet().retainAll(jobs.keySet());
        // A job may go on under another name.
        long longest = jobs.values().stream()
                .filter(job -> !job.equals(followed.get(job.name())))
                .mapToLong(ScrapeJob::intervalMillis)
                .reduce(0, Math::max);
        for (String name : List.copyOf(pools.keySet())) {
            if (!jobs.containsKey(name)) {
                pools.remove(name).stop(isHandedOver, longest);
            }
        }
        jobs.forEach((name, job) -> {
            if (!job.equals(followed.put(name, job))) {
                pools.computeIfAbsent(name, first -> new ScrapePool(tenant, job, shared))
                        .follow(job);
            }
        });
    }

    private Parsed parse(String name, String text) {
        JobMemory memory = new JobMemory(shared.around(), tenant, shown(name));
        try {
            memory.take((long) TEXT_EXPANSION * text.length());
            JsonNode tree = ScrapeJob.tree(text.getBytes(StandardCharsets.UTF_8));
            List<ScrapeJob> jobs = name.equals(ScrapeNotes.FILE)
                    ? PrometheusConfig.read(tree, memory::take).jobs()
                    : List.of(ScrapeJob.read(name, tree, memory::take));

            return new Parsed(text, jobs, memory, "", 0);
        } catch (QueryException | WireException refused) {
            memory.close();
            LOG.warn("scrape job {} cannot be read: {}", shown(name), refused.getMessage());
            return new Parsed(text, List.of(), memory, refused.getMessage(), System.nanoTime());
        }
    }

    private static String shown(String name) {
        return name.equals(ScrapeNotes.FILE) ? "prometheus.yml" : name;
    }

    void discover() {
        pools.values().forEach(ScrapePool::discover);
    }

    /** Does not wait for a change that is under way. */
    List<ScrapePool.Status> status() {
        List<ScrapePool.Status> all = new ArrayList<>();
        pools.values().forEach(pool -> all.add(pool.status()));
        parsed.forEach((name, one) -> {
            if (!one.error().isEmpty()) {
                List<String> errors = List.of(one.error());
                all.add(new ScrapePool.Status(shown(name), List.of(), List.of(), 0, errors));
            }
        });
        return all;
    }
}
