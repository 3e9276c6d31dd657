package io.windlass.server.systems;

import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.windlass.edge.node.outbound.EffectRuns;
import io.windlass.edge.node.outbound.EgressSettings;
import io.windlass.edge.node.outbound.HttpCalls;
import io.windlass.edge.node.outbound.NodeCalls;
import io.windlass.edge.node.outbound.OutsideCalls;
import io.windlass.edge.node.routing.NodeService;
import io.windlass.features.hotel.HotelFeature;
import io.windlass.features.payment.PaymentFeature;
import io.windlass.features.queue.QueueFeature;
import io.windlass.features.webhooks.WebhooksFeature;
import io.windlass.kernel.effect.Outside;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.feature.Feature;
import io.windlass.metrics.alerting.Entries;
import io.windlass.metrics.alertstore.AlertsFeature;
import io.windlass.metrics.api.SharedRetention;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Wires up the outbound calls of a node's partitions.
 *
 * @param egress the way to other programs
 */
public record OutboundWiring(Vertx vertx, NodeService service, List<Feature<?>> features, EgressSettings egress) {
    /** Calls to other programs and to the systems of the node. */
    public Outside calls() {
        return calls(Future::succeededFuture);
    }

    Outside calls(Supplier<Future<Void>> clearance) {
        return new OutsideCalls(
                new HttpCalls(vertx, egress, clearance), new NodeCalls(features, service), WebhooksFeature::call);
    }

    /** Starts executing the partitions' outbound calls. */
    public void open(Outside outside, MeterRegistry registry) {
        var meters = Engines.find(features, PaymentFeature.class)
                .map(payments -> new PaymentMeters(payments, Engines.find(features, HotelFeature.class), registry));
        EffectRuns effects = new EffectRuns(
                vertx.getOrCreateContext(),
                meters.map(all -> all.counting(outside)).orElse(outside));
        var feeds = Engines.find(features, WebhooksFeature.class)
                .map(webhooks -> new WebhookFeeds(service, webhooks, registry));
        var lag = Engines.find(features, QueueFeature.class)
                .map(queue -> new QueueMeters(queue, service::timeNanos, registry));
        lag.ifPresent(all -> vertx.setPeriodic(QueueMeters.PERIOD_MILLIS, timer -> all.refresh(service)));
        service.whenHosted(partition -> {
            effects.serve(partition);
            meters.ifPresent(all -> all.serve(partition));
            feeds.ifPresent(all -> all.serve(partition));
            lag.ifPresent(all -> all.serve(partition));
        });
    }

    AlertsFeature alerts() {
        return Features.find(features, AlertsFeature.class);
    }

    /** The log of alerts, as the retention of samples needs it. */
    SharedRetention.Log retentionLog(Entries entries, BooleanSupplier isRecovered) {
        AlertsFeature alerts = alerts();
        Context context = vertx.getOrCreateContext();
        return new SharedRetention.Log(
                entries,
                () -> service.knows(alerts) || isRecovered.getAsBoolean(),
                () -> context.runOnContext(
                        nothing -> service.runInGroup(alerts, count -> Plan.done(Plan.OK), reply -> {})));
    }
}
