package io.windlass.server.partitions;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.windlass.edge.cluster.PeerNetwork;
import io.windlass.edge.node.routing.NodeService;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.answer.Unavailable.Reason;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.kernel.placement.Placement;
import io.windlass.server.config.NodeConfig;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Raises the event format to the newest that all nodes can read.
 *
 * @param peers the other nodes
 * @param service applies the change to all partitions
 */
public record Upgrade(Optional<PeerNetwork> peers, NodeService service) {
    private static final long PAUSE_MILLIS = 100;

    /** The format of transfers between partitions, and of the wallet's Kafka export. */
    private static final int WALLET_FORMAT = 2;

    /** The events that a partition of money logs by itself when it is created. */
    private static final long GENESIS_EVENTS = 1;

    /**
     * Raises the format where no operator has to agree: to the newest for new data, and otherwise
     * as far as the wallet needs on a standalone node or for its Kafka export. Completes after the
     * first attempt, and retries in the background until all nodes have reported their formats.
     */
    public Future<Void> atStart(NodeConfig config, NodePartitions partitions, Vertx vertx) {
        boolean isSplit = peers.isEmpty() && config.money().partitions() > 1;
        if ((peers.isPresent() || isSplit) && isNew(partitions)) {
            return retry(FormatFeature.NEWEST, vertx);
        }
        if (partitions.cluster().isPlaced() && service.format().inUse() < Placement.FORMAT) {
            return retry(Placement.FORMAT, vertx);
        }
        return isSplit || config.ledger().isPresent() || config.businessEvents().isPresent()
                ? retry(WALLET_FORMAT, vertx)
                : Future.succeededFuture();
    }

    /** A node with a replaced disk is new as well, but has copied the history of the others. */
    private static boolean isNew(NodePartitions partitions) {
        return partitions.isNew()
                && !partitions.standings().isEmpty()
                && partitions.standings().stream().allMatch(replica -> replica.sequence() <= GENESIS_EVENTS);
    }

    private Future<Void> retry(int formatMax, Vertx vertx) {
        return raise(formatMax)
                .onSuccess(answer -> {
                    if (answer instanceof Unavailable) {
                        vertx.setTimer(PAUSE_MILLIS, timer -> retry(formatMax, vertx));
                    }
                })
                .mapEmpty();
    }

    /**
     * Upgrades now; completes with the format, or the reason why it is not yet in use everywhere.
     */
    public Future<Answer> start() {
        return service.isOpen()
                ? raise(FormatFeature.NEWEST)
                : Future.succeededFuture(new Unavailable(Reason.STARTING, "the node is starting"));
    }

    /** The nodes that do not read {@code format}. */
    private static List<String> below(Map<String, Integer> formats, int format) {
        return formats.keySet().stream()
                .filter(node -> formats.get(node) < format)
                .toList();
    }

    private Future<Answer> raise(int formatMax) {
        Map<String, Integer> others = peers.map(PeerNetwork::formats).orElse(Map.of());
        int format = others.values().stream().reduce(formatMax, Math::min);
        if (format == 0) {
            return Future.succeededFuture(new Unavailable(
                    Reason.STARTING,
                    "not all nodes have answered, start these: " + String.join(", ", below(others, 1))));
        }
        int inUse = service.format().inUse();
        if (others.values().stream().anyMatch(readable -> readable < inUse)) {
            String detail = "the cluster writes format " + inUse + ", upgrade the nodes that read less: ";
            return Future.succeededFuture(new Unavailable(Reason.STARTING, detail + others));
        }
        List<String> older = below(others, formatMax);
        Document done = out -> {
            out.number("format", format);
            if (!older.isEmpty()) {
                out.texts("held_back_by", older);
            }
        };
        Promise<Answer> raised = Promise.promise();
        service.raise(
                format,
                isDone -> raised.complete(
                        isDone
                                ? Answer.done(done)
                                : new Unavailable(
                                        Reason.NO_LEADER,
                                        "not all partitions have the new format yet:" + " send the request again")));
        return raised.future();
    }
}
