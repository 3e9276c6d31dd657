package io.windlass.metrics.scrape;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.windlass.metrics.alerting.ScrapeNotes;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Scrapes the targets of all jobs as long as this node leads, so that each is scraped once. */
public final class LeaderScrapes {
    private static final long FOLLOW_MILLIS = 1_000;
    private static final long SILENT_NANOS = 15_000_000_000L;

    private final Vertx vertx;
    private final Scrapes scrapes;

    private final ScrapeNotes notes;
    private final WorkerExecutor workers;
    private final long timer;
    private final Map<Integer, Long> toldAt = new ConcurrentHashMap<>();

    public LeaderScrapes(Vertx vertx, Scrapes scrapes, ScrapeNotes notes) {
        this.vertx = vertx;
        this.scrapes = scrapes;

        this.notes = notes;
        this.workers = vertx.createSharedWorkerExecutor("samples-jobs", 1);
        this.timer = vertx.setPeriodic(FOLLOW_MILLIS, each -> workers.executeBlocking(this::follow));
    }

    /** Takes the jobs of a tenant as they are now. */
    public void told(int tenant, Map<String, String> jobs) {
        toldAt.put(tenant, System.nanoTime());
        if (notes.entries().duty().isActing()) {
            scrapes.follow(tenant, jobs);
        }
    }

    /**
     * Stops scraping if another node leads. Reloads the jobs of tenants without a recent round,
     * which may have deleted them all.
     */
    private Void follow() {
        if (!notes.entries().duty().isActing()) {
            scrapes.handOver();
        }
        scrapes.discover();
        for (int tenant : scrapes.tenants()) {
            if (System.nanoTime() - toldAt.getOrDefault(tenant, 0L) > SILENT_NANOS) {
                told(tenant, notes.all(tenant));
            }
        }
        return null;
    }

    public Future<Void> stop() {
        vertx.cancelTimer(timer);
        return workers.close();
    }
}
