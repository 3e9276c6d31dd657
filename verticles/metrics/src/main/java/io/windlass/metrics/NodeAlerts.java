package io.windlass.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.windlass.edge.access.Callers;
import io.windlass.edge.http.handler.DescribedHandler;
import io.windlass.edge.http.handler.HttpGate;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.edge.node.routing.NodeService;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.effect.Outside;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Freshness;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.ports.MemoryPool;
import io.windlass.kernel.ports.memory.PartMemory;
import io.windlass.metrics.alerting.AlertRounds;
import io.windlass.metrics.alerting.Duty;
import io.windlass.metrics.alerting.Entries;
import io.windlass.metrics.alerting.Pager;
import io.windlass.metrics.alerting.SampleSink;
import io.windlass.metrics.alerting.Samples;
import io.windlass.metrics.alerting.notify.NotifierSettings;
import io.windlass.metrics.alertstore.Alerts;
import io.windlass.metrics.alertstore.AlertsFeature;
import io.windlass.metrics.api.AlertHandlers;
import io.windlass.metrics.api.ApiForwarder;
import io.windlass.metrics.api.ApiHandler;
import io.windlass.metrics.api.Workers;
import io.windlass.metrics.promql.SampleSource;
import io.windlass.metrics.promql.limits.QueryRoom;
import io.windlass.metrics.remote.ClusterPeers;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Connects the rule evaluation and the notifications of a node to its samples. */
public final class NodeAlerts implements Samples {
    private final Vertx vertx;
    private final RuleSamples samples;
    private final Metrics metrics;

    private final ApiForwarder forwarder;
    private final AlertRounds rounds;

    private final NodePushes pushes;

    /**
     * Alerts over the samples of a node.
     *
     * @param outside to other programs and to the systems of the node
     * @param held makes another such way, whose calls wait for a clearance once they are connected
     */
    public NodeAlerts(
            Vertx vertx,
            Metrics metrics,
            Entries entries,
            Outside outside,
            Function<Supplier<Future<Void>>, Outside> held,
            NotifierSettings ways) {
        this.vertx = vertx;
        this.samples = new RuleSamples(metrics.stores());
        this.metrics = metrics;
        this.forwarder = metrics.forwarder();

        Outside alone = held.apply(entries.duty()::clearance);
        Outside pages = (call, onResult) -> (entries.duty().isAlone() ? alone : outside).send(call, onResult);
        this.rounds = new AlertRounds(vertx, entries, pages, this, ways);
        forwarder.serve(
                Pager.CALL,
                rounds.pager().join(metrics.nodes().api(), metrics.nodes().others()));
        this.pushes = new NodePushes(vertx, metrics, entries);
    }

    /** Begins to evaluate and page whenever this node acts. */
    public void start() {
        rounds.start();
    }

    /**
     * The entries of a node: the newest ones, or those of its replica while it acts alone.
     *
     * @param early the partition of the alerts, if the node has recovered it without a majority
     */
    public static Entries entries(
            Vertx vertx,
            NodeService service,
            AlertsFeature alerts,
            ClusterPeers nodes,
            Supplier<Optional<PartitionVerticle>> early,
            PartMemory memory) {
        Duty duty = new Duty(
                nodes::isLeading,
                () -> (service.knows(alerts) || early.get().isPresent()) && nodes.isLeaderless(),
                () -> System.nanoTime() / 1_000_000);
        return new Entries(
                (plan, onReply) -> {
                    // Each read of the alerts is a plan of one question.
                    if (duty.isAlone()
                            && plan.begin(1) instanceof Plan.Pending<Alerts, ?> step
                            && step.action() instanceof Plan.Ask<Alerts> ask) {
                        Verb.Inquiry<Alerts> inquiry = ask.inquiries().get(0);
                        if (service.knows(alerts)) {
                            service.askAll(
                                    alerts,
                                    List.of(Read.good(inquiry)),
                                    Freshness.ANY,
                                    replies -> onReply.accept(replies.get(0)));
                        } else {
                            askEarly(early.get().orElseThrow(), alerts, inquiry, onReply);
                        }
                    } else {
                        service.run(alerts, plan, onReply);
                    }
                },
                vertx.getOrCreateContext(),
                duty,
                memory.of(alerts.access().system()),
                alerts.sealing());
    }

    /** Reads a replica that has not caught up, which the node serves to no client. */
    private static void askEarly(
            PartitionVerticle partition, AlertsFeature alerts, Verb.Inquiry<Alerts> inquiry, Consumer<Reply> onReply) {
        Runnable refuse =
                () -> onReply.accept(Reply.of(new Unavailable(Unavailable.Reason.NO_LEADER, "the node is starting")));
        partition.read(
                Freshness.ANY,
                rows -> rows.ifPresentOrElse(here -> here.ask(alerts, inquiry.question(), onReply), refuse),
                refuse);
    }

    /** Registers the meters of alerting. */
    public void register(MeterRegistry registry) {
        rounds.meters().register(registry);
        rounds.notificationMeters().register(registry);
    }

    /** The paths of the Pushgateway, whose groups are on the log beside the rules. */
    public List<DescribedHandler> pushHandlers(Callers callers, MemoryPool bodies) {
        return pushes.handlers(new HttpGate(callers), bodies);
    }

    /** Stops evaluating rules. */
    public Future<Void> stop() {
        return pushes.stop().transform(done -> rounds.stop());
    }

    /** The addresses at which alerts are served. */
    public List<DescribedHandler> handlers(Callers callers, MemoryPool bodies, String version) {
        Workers workers = new Workers(vertx, "alerts-requests");
        return new AlertHandlers(
                        new ApiHandler.Shared("alerts", new HttpGate(callers), bodies, workers),
                        rounds,
                        forwarder,
                        version)
                .all();
    }

    @Override
    public SampleSource of(int tenant) {
        return metrics.outside().<SampleSource>map(store -> store.of(tenant)).orElseGet(() -> samples.of(tenant));
    }

    @Override
    public long nowMillis() {
        return metrics.nodeMillis.getAsLong();
    }

    @Override
    public QueryRoom queries() {
        return metrics.queries();
    }

    @Override
    public boolean isWhole() {
        return metrics.outside().isPresent() || metrics.hasAllSamples();
    }

    @Override
    public SampleSink sink(int tenant) {
        return samples.sink(tenant);
    }

    @Override
    public Map<String, String> unscraped(int tenant) {
        return metrics.duty().unscraped(tenant);
    }
}
