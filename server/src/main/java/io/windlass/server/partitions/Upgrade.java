package io.windlass.server.partitions;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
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
import io.windlass.kernel.format.Formats;
import io.windlass.server.config.GroupCounts;
import io.windlass.server.config.NodeConfig;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Raises the event format to the newest that all nodes can read.
 *
 * @param peers the other nodes
 * @param service applies the change to all partitions
 */
public record Upgrade(Optional<PeerNetwork> peers, NodeService service) {
    private static final Logger LOG = LoggerFactory.getLogger(Upgrade.class);
    private static final long PAUSE_MILLIS = 100;
    private static final long WARNING_MILLIS = 10_000;
    private static final long LOOK_MILLIS = 1_000;

    /** The looks between two reminders: an hour. */
    private static final int REMINDER_LOOKS = 3_600;

    /** The looks before the first one, in which a new cluster raises its format by itself. */
    private static final int PATIENT_LOOKS = 3;

    /** The events that a partition of money logs by itself when it is created. */
    private static final long GENESIS_EVENTS = 1;

    /**
     * Raises the format where no operator has to agree: to the newest for new data, and otherwise to the oldest that
     * fits this build and the data. Completes when the cluster writes at least that.
     */
    public Future<Void> atStart(
            NodeConfig config, NodePartitions partitions, DataGuard data, GroupCounts counts, Vertx vertx) {
        // A single node writes the newest format without logging so, and keeps it when it gets peers.
        boolean wasSingle = data.isFoundedAlone() && service.format().inUse() == Formats.FIRST;
        boolean isTracked = peers.isPresent() || config.money().partitions() > 1;
        // The rules tag the handles of accounts once a restored log has the format, so a single node logs it too.
        boolean isRestored = data.hasRestored() || (peers.isEmpty() && data.incarnation() != 0);
        boolean isNewCluster = (isTracked && isNew(partitions)) || (peers.isPresent() && wasSingle);
        Future<Void> begun = isNewCluster || isRestored ? raiseNewData(vertx, isRestored) : Future.succeededFuture();
        long warning = vertx.setPeriodic(WARNING_MILLIS, timer -> warn());
        return begun.compose(done -> vertx.executeBlocking(() -> oldestAllowed(counts)))
                .compose(oldest -> Future.<Void>future(raised -> raiseOldData(oldest, vertx, raised)))
                .onComplete(done -> vertx.cancelTimer(warning));
    }

    /** The rules of an older format must not run on the rows that a single node has written. */
    private int oldestAllowed(GroupCounts counts) throws IOException {
        if (peers.isEmpty()) {
            try {
                counts.recordAlone(FormatFeature.NEWEST);
            } catch (IOException full) {
                LOG.warn("{} could not be written: {}", GroupCounts.FILE, full.toString());
            }
        }
        return Math.max(FormatFeature.OLDEST_WRITTEN, Math.min(FormatFeature.NEWEST, counts.formatAlone()));
    }

    /** A node with a replaced disk is new as well, but has copied the history of the others. */
    private static boolean isNew(NodePartitions partitions) {
        return partitions.isNew()
                && !partitions.standings().isEmpty()
                && partitions.standings().stream().allMatch(replica -> replica.sequence() <= GENESIS_EVENTS);
    }

    /**
     * Completes after the first attempt, and retries until all nodes have reported their formats. A restored cluster
     * opens with a majority, and the nodes that it has not heard yet join without data.
     */
    private Future<Void> raiseNewData(Vertx vertx, boolean isRestored) {
        Map<String, Integer> others = new TreeMap<>(formats());
        others.values().removeIf(format -> isRestored && format == 0);
        return raise(others)
                .onSuccess(answer -> {
                    if (answer instanceof Unavailable) {
                        vertx.setTimer(PAUSE_MILLIS, timer -> raiseNewData(vertx, isRestored));
                    }
                })
                .mapEmpty();
    }

    private void raiseOldData(int oldest, Vertx vertx, Promise<Void> raised) {
        Runnable again = () -> vertx.setTimer(PAUSE_MILLIS, timer -> raiseOldData(oldest, vertx, raised));
        if (service.format().inUse() >= oldest) {
            raised.complete();
        } else if (awaited(formats()).isEmpty()) {
            service.raise(oldest, isDone -> again.run());
        } else {
            again.run();
        }
    }

    /**
     * The nodes that keep old data from being raised. One that has not answered may be too old. That matters only
     * beside a node of the previous release, which would send it the new events; this build refuses it.
     */
    static List<String> awaited(Map<String, Integer> formats) {
        boolean isMixed = formats.values().stream().anyMatch(format -> format > 0 && format < FormatFeature.NEWEST);
        return isMixed ? below(formats, FormatFeature.OLDEST_WRITTEN) : List.of();
    }

    private void warn() {
        List<String> awaited = awaited(formats());
        if (!awaited.isEmpty()) {
            LOG.warn(
                    "the cluster writes format {}, which this version only reads: start the nodes {} on this version",
                    service.format().inUse(),
                    awaited);
        }
    }

    private Map<String, Integer> formats() {
        return peers.map(PeerNetwork::formats).orElse(Map.of());
    }

    /**
     * Upgrades now; completes with the format, or the reason why it is not yet in use everywhere.
     */
    public Future<Answer> start() {
        return service.isOpen()
                ? raise(formats())
                : Future.succeededFuture(new Unavailable(Reason.STARTING, "the node is starting"));
    }

    /** Reports an {@linkplain #isUnfinished unfinished} upgrade by a meter, and hourly in the log. */
    public void watch(Vertx vertx, MeterRegistry registry) {
        Gauge.builder("windlass_upgrade_unfinished", () -> isUnfinished() ? 1 : 0)
                .description("1 while all nodes could write a newer format than the cluster does")
                .register(registry);
        AtomicInteger looks = new AtomicInteger();
        vertx.setPeriodic(LOOK_MILLIS, timer -> {
            if (isUnfinished() && looks.incrementAndGet() % REMINDER_LOOKS == PATIENT_LOOKS) {
                LOG.warn(
                        "the cluster writes format {} and keeps its faults, although all nodes could write format {}:"
                                + " finish the upgrade with POST /v1/cluster/format",
                        service.format().inUse(),
                        FormatFeature.NEWEST);
            }
        });
    }

    private boolean isUnfinished() {
        return service.isOpen()
                && !service.writes(FormatFeature.NEWEST)
                && below(formats(), FormatFeature.NEWEST).isEmpty();
    }

    /** The nodes that do not read {@code format}. */
    private static List<String> below(Map<String, Integer> formats, int format) {
        return formats.keySet().stream()
                .filter(node -> formats.get(node) < format)
                .toList();
    }

    private Future<Answer> raise(Map<String, Integer> others) {
        int format = others.values().stream().reduce(FormatFeature.NEWEST, Math::min);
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
        List<String> older = below(others, FormatFeature.NEWEST);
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
