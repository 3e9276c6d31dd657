package io.windlass.server.systems;

import io.windlass.edge.access.AuditTrail;
import io.windlass.edge.access.KeyLog;
import io.windlass.edge.node.routing.NodeService;
import io.windlass.features.keys.KeysFeature;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.KeyRing;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.record.UserTable;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Connects the ports with the keys and the audit trail on the log. */
final class StoredAccess implements KeyLog {
    private final NodeService service;
    private final KeysFeature feature;
    private final Supplier<String> cluster;
    private final AuditTrail trail;
    private final TokenSecrets secrets;
    private volatile boolean isLoaded;

    StoredAccess(
            NodeService service,
            KeysFeature feature,
            Supplier<String> cluster,
            AuditTrail trail,
            TokenSecrets secrets) {
        this.secrets = secrets;
        this.cluster = cluster;
        this.service = service;
        this.feature = feature;
        this.trail = trail;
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
        return service.knows(feature) && service.staleness(feature).isCutOff();
    }

    @Override
    public boolean isWritable() {
        return service.knows(feature) && !service.staleness(feature).isStale();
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
    public long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(Math.max(service.timeNanos(), service.systemNanos()));
    }

    @Override
    public void setTokenSecret(Consumer<Answer> onAnswer) {
        secrets.renew(true).onSuccess(onAnswer::accept);
    }

    @Override
    public boolean isCopied(KeyRing ring) {
        return secrets.isCopied(ring);
    }

    @Override
    public Optional<String> open(String stored) {
        return secrets.sealing.tryOpen(0, KeyRing.FIELD, stored);
    }

    @Override
    public void record(Principal caller, String action, int status, Runnable then) {
        trail.record(caller, action, status, then);
    }
}
