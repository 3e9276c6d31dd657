package io.windlass.server.systems;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.windlass.edge.access.KeyLog;
import io.windlass.edge.node.routing.NodeService;
import io.windlass.edge.request.Problem;
import io.windlass.features.keys.KeysFeature;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.KeyRing;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.endpoint.UserTable;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects the ports with the keys and the audit trail on the log. */
final class StoredAccess implements KeyLog {
    private static final Logger LOG = LoggerFactory.getLogger(StoredAccess.class);

    /** The longest time for which an answer waits for its record. */
    private static final long PATIENCE_MILLIS = 3_000;

    private final Vertx vertx;
    private final Context home;
    private final NodeService service;
    private final KeysFeature feature;
    private final Supplier<String> cluster;
    private final Counter unrecorded;
    private volatile boolean isLoaded;

    StoredAccess(
            Vertx vertx, NodeService service, KeysFeature feature, Supplier<String> cluster, MeterRegistry registry) {
        this.cluster = cluster;
        this.vertx = vertx;
        this.home = vertx.getOrCreateContext();
        this.service = service;
        this.feature = feature;
        this.unrecorded = Counter.builder("windlass.audit.unrecorded")
                .description("Actions that are in the node's log in place of the audit trail")
                .register(registry);
    }

    @Override
    public Optional<KeyRing> ring() {
        if (!isLoaded) {
            // A replay that has stopped at damage may lack revocations.
            if (service.outage(feature).isPresent()) {
                return Optional.empty();
            }
            isLoaded = true;
        }
        KeyRing ring = service.shared(KeyRing.class);
        return Optional.of(ring == null ? KeyRing.EMPTY : ring);
    }

    @Override
    public boolean isStale() {
        return service.isCutOff(feature);
    }

    @Override
    public UserTable users() {
        return Optional.ofNullable(service.shared(UserTable.class)).orElse(UserTable.EMPTY);
    }

    @Override
    public String outage() {
        return service.outage(feature).orElse("try again");
    }

    @Override
    public String cluster() {
        return cluster.get();
    }

    @Override
    public void setTokenSecret(Consumer<Answer> onAnswer) {
        service.run(feature, feature.settingTokenSecret(), reply -> onAnswer.accept(reply.answer()));
    }

    @Override
    public void record(Principal caller, String action, int status, Runnable then) {
        if (!Context.isOnEventLoopThread()) {
            // A handover ends on the thread of consensus.
            home.runOnContext(now -> record(caller, action, status, then));
            return;
        }
        long timer = vertx.setTimer(PATIENCE_MILLIS, late -> then.run());
        service.run(feature, feature.recording(caller, action, status), reply -> {
            if (!reply.isAccepted()) {
                unrecorded.increment();
                LOG.warn(
                        "not in the audit trail: key {} of tenant {}: {} answered {} ({})",
                        caller.keyId(),
                        Integer.toUnsignedString(caller.tenant()),
                        action.replaceAll("\\p{Cntrl}", "?"),
                        status,
                        Problem.of(reply.answer()).detail());
            }
            if (vertx.cancelTimer(timer)) {
                then.run();
            }
        });
    }
}
