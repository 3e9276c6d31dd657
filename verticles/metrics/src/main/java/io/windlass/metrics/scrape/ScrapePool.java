package io.windlass.metrics.scrape;

import io.vertx.core.Future;
import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.scrape.Discovery.Found;
import io.windlass.metrics.scrape.job.Limits;
import io.windlass.metrics.scrape.job.ScrapeJob;
import io.windlass.metrics.scrape.job.Target;
import io.windlass.metrics.scrape.job.TargetGroup;
import io.windlass.metrics.scrape.job.TargetSource;
import io.windlass.metrics.tsdb.Arrival;
import io.windlass.metrics.tsdb.WireException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The scrapers of one job, and the targets that it has discovered. Any thread but event loops. */
public final class ScrapePool {
    private static final Logger LOG = LoggerFactory.getLogger(ScrapePool.class);
    private static final int DROPPED_MAX = 1_000;

    /** A target beside its labels, with its scraper and its connection. */
    private static final int TARGET_BYTES = 6_144;

    private static final long RELABEL_NANOS = 30_000_000_000L;
    private static final long RETRY_NANOS = 10_000_000_000L;

    private final int tenant;
    private final Shared shared;
    private final Map<TargetSource, Watch> watches = new LinkedHashMap<>();
    private final Map<Identity, Scraper> scrapers = new LinkedHashMap<>();
    private ScrapeJob job;
    private JobMemory memory;
    private Selection selection = new Selection();
    private String shortage = "";
    private long alignedNanos;
    private TargetShare share = TargetShare.ALL;
    private volatile String refusal = "";
    private volatile Status status;

    /**
     * The parts that all pools share.
     *
     * @param places one for each target that the node may still scrape
     */
    record Shared(
            Scraper.Surroundings around,
            ScrapeClient client,
            Discovery discovery,
            Semaphore places,
            Supplier<TargetShare> share,
            NodeStanding standing) {}

    /**
     * The targets of a job.
     *
     * @param dropped the discovered labels of the first targets that are not scraped
     * @param errors why targets may be missing
     */
    public record Status(
            String name, List<Scraper> active, List<Labels> dropped, int droppedCount, List<String> errors) {}

    /** A target that stays the same keeps its scraper, so that its series have no gap. */
    private record Identity(String address, Labels labels) {}

    /** A source with what it had last. */
    private static final class Watch {
        private Found found = Found.NOTHING;
        private long dueNanos = System.nanoTime();
        private boolean isReading;
        private boolean isRead;
    }

    /** The result of relabeling all targets. */
    private static final class Selection {
        private final Map<Identity, Target> kept = new LinkedHashMap<>();
        private final List<Labels> dropped = new ArrayList<>();
        private int droppedCount;
        private String error = "";
    }

    ScrapePool(int tenant, ScrapeJob job, Shared shared) {
        this.tenant = tenant;
        this.job = job;
        this.shared = shared;
        this.memory = new JobMemory(shared.around(), tenant, job.name());
        this.status = new Status(job.name(), List.of(), List.of(), 0, List.of());
    }

    Status status() {
        return status;
    }

    /** Scrapes the targets of {@code next}. Sources that stay the same keep what they have. */
    synchronized void follow(ScrapeJob next) {
        job = next;
        watches.keySet().retainAll(next.sources());
        next.sources().forEach(source -> watches.computeIfAbsent(source, first -> new Watch()));
        align();
        discover();
    }

    /**
     * Scrapes no more.
     *
     * @param isHandedOver whether another node goes on, so that no series has ended
     * @param successorMillis see {@link Scraper#stop}
     */
    synchronized void stop(boolean isHandedOver, long successorMillis) {
        watches.clear();
        scrapers.values().forEach(scraper -> scraper.stop(isHandedOver, successorMillis));
        shared.places().release(scrapers.size());
        scrapers.clear();
        selection = new Selection();
        shortage = "";
        memory.close();
    }

    /** Reads the sources that are due, and tries again what found no room. */
    synchronized void discover() {
        long now = System.nanoTime();
        if (!shortage.isEmpty() && now - alignedNanos > RETRY_NANOS) {
            align();
        }
        if (!share.equals(shared.share().get())) {
            scrape(selection.kept);
            publish();
        }
        watches.forEach((source, watch) -> {
            if (!watch.isReading && now - watch.dueNanos >= 0) {
                watch.isReading = true;
                watch.dueNanos = now + TimeUnit.MILLISECONDS.toNanos(source.refreshMillis());
                read(source, watch);
            }
        });
    }

    private void read(TargetSource source, Watch watch) {
        Scraper.Surroundings around = shared.around();
        Arrival arrival = around.stores().room().arrival(tenant);
        shared.discovery()
                .read(tenant, source, watch.found, arrival)
                .compose(found -> around.workers().executeBlocking(() -> take(watch, found), false))
                .onComplete(done -> arrival.close());
    }

    private synchronized Void take(Watch watch, Found found) {
        boolean isFirst = !watch.isRead;
        watch.isReading = false;
        watch.isRead = true;
        Found before = watch.found;
        if (watches.containsValue(watch) && (isFirst || !found.equals(before))) {
            watch.found = found;
            boolean isAwaited = isFirst && knowsAllSources();
            if ((isAwaited || !found.parts().equals(before.parts())) && !align()) {
                // What has no room is not kept.
                watch.found = before;
            }
            publish();
        }
        return null;
    }

    private boolean knowsAllSources() {
        return watches.values().stream().allMatch(watch -> watch.isRead);
    }

    /** Returns false, and changes nothing, if the targets take too much memory or time. */
    private boolean align() {
        alignedNanos = System.nanoTime();
        JobMemory counted = new JobMemory(shared.around(), tenant, job.name());
        try {
            selection = select(counted);
        } catch (WireException tooMany) {
            counted.close();
            shortage = "the targets are not updated: " + tooMany.getMessage();
            publish();
            return false;
        }
        memory.close();
        memory = counted;
        long limit = job.rules().options().limits().targets();
        int count = selection.kept.size();
        refusal = Limits.exceeds(count, limit)
                ? "target_limit exceeded (" + count + " targets, limit " + limit + ")"
                : "";
        scrape(selection.kept);
        publish();
        return true;
    }

    private Selection select(JobMemory counted) {
        List<TargetGroup> groups = new ArrayList<>(job.groups());
        for (Watch watch : watches.values()) {
            watch.found.parts().values().forEach(part -> groups.addAll(part.groups()));
        }
        Selection next = new Selection();
        for (TargetGroup group : groups) {
            counted.take(group.bytes());
            for (String address : group.targets()) {
                if (System.nanoTime() - alignedNanos > RELABEL_NANOS) {
                    throw new WireException("relabeling them takes more than 30 seconds");
                }
                select(job.rules().discovered(address, group), next, counted);
            }
        }
        return next;
    }

    private void select(Labels discovered, Selection into, JobMemory counted) {
        Optional<Target> kept = Optional.empty();
        try {
            kept = job.rules().target(tenant, discovered);
        } catch (QueryException wrong) {
            into.error = "a target is dropped: " + wrong.getMessage();
        }
        if (kept.isPresent()) {
            Target target = kept.get();
            counted.take((long) TARGET_BYTES
                    + discovered.bytes()
                    + target.labels().bytes()
                    + target.address().length());
            into.kept.putIfAbsent(new Identity(target.address(), target.labels()), target);
            return;
        }
        into.droppedCount++;
        if (into.droppedCount <= DROPPED_MAX
                && !Limits.exceeds(
                        into.droppedCount, job.rules().options().limits().dropped())) {
            counted.take(discovered.bytes());
            into.dropped.add(discovered);
        }
    }

    private void scrape(Map<Identity, Target> all) {
        share = shared.share().get();
        Map<Identity, Target> wanted = new LinkedHashMap<>(all);
        wanted.keySet().removeIf(identity -> !share.has(identity.labels));
        followMoves(wanted.keySet());
        // A source that has not answered yet may have the targets of the one that it replaces.
        boolean isComplete = knowsAllSources();
        long longest = all.values().stream().mapToLong(Target::intervalMillis).reduce(0, Math::max);
        for (Identity known : List.copyOf(scrapers.keySet())) {
            if (!wanted.containsKey(known) && (isComplete || all.containsKey(known))) {
                scrapers.remove(known).stop(all.containsKey(known), longest);
                shared.places().release();
            }
        }
        shortage = "";
        wanted.forEach((identity, target) -> {
            if (scrapers.containsKey(identity)) {
                scrapers.get(identity).change(target);
            } else if (shared.places().tryAcquire()) {
                Scraper scraper = new Scraper(shared.around(), target, this::page, shared.standing());
                scrapers.put(identity, scraper);
                scraper.start();
            } else {
                shortage = "targets wait for sockets: raise the node's limit of open files, or add nodes";
            }
        });
    }

    /** A target with a new address and the same labels keeps its scraper too, since its series are the same. */
    private void followMoves(Set<Identity> wanted) {
        Map<Labels, Identity> left = new HashMap<>();
        scrapers.keySet().stream()
                .filter(known -> !wanted.contains(known))
                .forEach(known -> left.put(known.labels, known));
        for (Identity identity : wanted) {
            if (!scrapers.containsKey(identity) && left.containsKey(identity.labels)) {
                scrapers.put(identity, scrapers.remove(left.remove(identity.labels)));
            }
        }
    }

    private Future<Scrape.Page> page(Target target, Arrival arrival) {
        String why = refusal;
        return why.isEmpty() ? shared.client().metrics(target, arrival) : Future.failedFuture(why);
    }

    private void publish() {
        List<String> errors = new ArrayList<>(List.of(shortage, selection.error));
        watches.values().forEach(watch -> errors.add(watch.found.error()));
        errors.removeIf(String::isEmpty);
        errors.stream()
                .filter(error -> !status.errors().contains(error))
                .forEach(error -> LOG.warn("scrape job {}: {}", job.name(), error));
        status = new Status(
                job.name(), List.copyOf(scrapers.values()), selection.dropped, selection.droppedCount, errors);
    }
}
