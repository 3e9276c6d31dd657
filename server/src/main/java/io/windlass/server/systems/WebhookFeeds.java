package io.windlass.server.systems;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.edge.node.routing.NodeService;
import io.windlass.features.webhooks.WebhookFeed;
import io.windlass.features.webhooks.WebhookTotals;
import io.windlass.features.webhooks.WebhooksFeature;
import io.windlass.kernel.export.ExportFeature;
import io.windlass.kernel.job.Wakeups;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.partition.Freshness;
import io.windlass.kernel.partition.Partition;
import io.windlass.kernel.rule.Deadlines;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/** Runs a {@link WebhookFeed} for each partition of money that this node leads, and has the meters of webhooks. */
final class WebhookFeeds {
    /** The number of the export that served webhooks in format 3. */
    private static final int RETIRED_SINK = 3;

    private static final long PERIOD_NANOS = 100_000_000;
    private static final long PAUSE_NANOS = 1_000_000_000;

    private final NodeService service;
    private final WebhooksFeature webhooks;
    private final Map<Integer, Feeding> feeds = new ConcurrentHashMap<>();

    WebhookFeeds(NodeService service, WebhooksFeature webhooks, MeterRegistry registry) {
        this.service = service;
        this.webhooks = webhooks;
        Gauge.builder("windlass_webhook_lag_seconds", () -> max(Feeding::lagSeconds))
                .description("Age of the oldest event that a webhook has not received")
                .register(registry);
        Gauge.builder("windlass_webhooks_failing", () -> max(one -> one.totals.failing()))
                .description("Webhooks whose last attempt has failed")
                .register(registry);
        Gauge.builder("windlass_webhook_lost_events", () -> max(one -> one.totals.lost()))
                .description("Failed deliveries and expired events of the existing webhooks")
                .register(registry);
    }

    private long max(ToLongFunction<Feeding> value) {
        return feeds.values().stream()
                .filter(one -> one.host.leadership().isHere())
                .mapToLong(value)
                .max()
                .orElse(0);
    }

    /** Any thread. */
    void serve(PartitionVerticle partition) {
        if (partition.settings().features().contains(webhooks)) {
            Feeding feeding = new Feeding(partition);
            feeds.put(feeding.index, feeding);
            partition.schedule(wakeups -> wakeups.add(PERIOD_NANOS, feeding));
        }
    }

    /** Used on the partition's loop. */
    private final class Feeding implements Wakeups.Task {
        private final PartitionVerticle host;
        private final int index;
        private final WebhookFeed feed;
        private volatile WebhookTotals totals = WebhookTotals.NONE;
        private volatile long stuckSinceNanos = Long.MAX_VALUE;
        private boolean isBusy;

        /** The end of the log and the version of the cursors when all had last reached that end. */
        private List<Long> fed = List.of();

        Feeding(PartitionVerticle host) {
            this.host = host;
            this.index = Lineage.index(host.settings().number());
            this.feed = new WebhookFeed(index);
        }

        long lagSeconds() {
            long nanos = service.timeNanos() - Math.min(totals.oldestNanos(), stuckSinceNanos);
            return Math.max(0, nanos / 1_000_000_000);
        }

        /** Only the lowest partition is woken by a new or rewound cursor; the others poll a replica of it. */
        @Override
        public void run(Partition partition, Supplier<Deadlines> deadlines) {
            if (isBusy) {
                deadlines.get().again();
                return;
            }
            if (index == 0) {
                totals = WebhookTotals.of(partition.committed(webhooks));
            }
            if (index == 0) {
                round(partition, deadlines);
            } else {
                isBusy = true;
                pause(deadlines.get());
                service.askAll(
                        webhooks,
                        WebhookTotals.inquiry(found -> totals = found),
                        Freshness.ANY,
                        replies -> round(partition, deadlines));
            }
        }

        private void round(Partition partition, Supplier<Deadlines> deadlines) {
            List<Long> goal = List.of(partition.committed().sequence(), totals.version());
            isBusy = partition.isLeading() && totals.version() > 0 && !goal.equals(fed);
            if (!isBusy) {
                stuckSinceNanos = Long.MAX_VALUE;
                return;
            }
            long copied = host.settings().features().contains(ExportFeature.ONLY)
                    ? partition.committed(ExportFeature.ONLY).reached(RETIRED_SINK)
                    : 0;
            service.run(webhooks, feed.round(partition.committed(), since -> new FindStart<>(since, copied)), reply -> {
                isBusy = false;
                stuckSinceNanos = reply.isAccepted()
                        ? Long.MAX_VALUE
                        : Math.min(stuckSinceNanos, deadlines.get().nowNanos());
                if (!reply.isAccepted()) {
                    pause(deadlines.get());
                } else if (feed.hasMore()) {
                    round(partition, deadlines);
                } else if (feed.isWaiting()) {
                    deadlines.get().again();
                } else {
                    fed = goal;
                }
            });
        }
    }

    private static void pause(Deadlines deadlines) {
        deadlines.timer().accept(deadlines.nowNanos() + PAUSE_NANOS);
    }
}
