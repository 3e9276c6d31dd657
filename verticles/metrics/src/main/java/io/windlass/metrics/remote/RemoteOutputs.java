package io.windlass.metrics.remote;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.windlass.edge.node.outbound.EgressSettings;
import io.windlass.metrics.tsdb.SampleStores;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Sends the samples of a node to the other nodes and to a remote store. */
public final class RemoteOutputs {
    private final SampleStores stores;
    private final ReplicationWorker copies;
    private final Optional<SampleForwarding> forwarding;

    /**
     * Creates the senders without starting them.
     *
     * @param to where samples go
     * @param clock milliseconds since 1970
     */
    public RemoteOutputs(Vertx vertx, Goals to, SampleHolding holding, SampleStores stores, LongSupplier clock) {
        this.stores = stores;
        this.copies = new ReplicationWorker(vertx, holding, stores, clock);
        this.forwarding = to.forward()
                .map(one -> new SampleForwarding(
                        vertx, one, to.egress(), stores.room().forwarding(), clock));
    }

    /**
     * The destinations of samples.
     *
     * @param nodes the others of the cluster
     * @param forward another store that gets all samples
     * @param egress the way to it, and to the targets of scrapes
     */
    public record Goals(ClusterPeers nodes, Optional<RemoteWriteTarget> forward, EgressSettings egress) {}

    /** The forwarding to a remote store, if one is configured. */
    public Optional<SampleForwarding> forwarding() {
        return forwarding;
    }

    /** Starts; call once the samples of earlier runs are readable and before new ones arrive. */
    public Future<Void> start() {
        forwarding.ifPresent(one -> one.start(stores));
        return copies.start();
    }

    /** Flushes the queue for the remote store, and stops. */
    public Future<Void> stop() {
        return forwarding
                .map(SampleForwarding::stop)
                .orElse(Future.succeededFuture())
                .transform(done -> copies.stop());
    }
}
