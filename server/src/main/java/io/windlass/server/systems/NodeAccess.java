package io.windlass.server.systems;

import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Future;
import io.windlass.edge.access.ApiKey;
import io.windlass.edge.access.Callers;
import io.windlass.edge.access.IdentityProvider;
import io.windlass.edge.node.outbound.NodeCalls;
import io.windlass.edge.node.outbound.NodeUserRoutes;
import io.windlass.features.keys.KeysFeature;
import io.windlass.kernel.feature.UserDataFeature;
import io.windlass.kernel.ports.Disk;
import io.windlass.server.config.AccessConfig;
import io.windlass.server.config.NodeConfig;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The callers of a node: keys of the settings and of the log, and the users of an identity
 * provider.
 */
public final class NodeAccess {
    private static final Logger LOG = LoggerFactory.getLogger(NodeAccess.class);

    private final AccessConfig config;
    private final Optional<IdentityProvider> provider;
    private final AuditOutbox audit;
    private final Callers callers;

    /** Creates the callers without loading anything. */
    public NodeAccess(
            NodeConfig node,
            OutboundWiring out,
            Disk disk,
            Supplier<String> cluster,
            TokenSecrets secrets,
            MeterRegistry registry) {
        this.config = node.access();
        this.provider = config.jwt().map(jwt -> new IdentityProvider(out.vertx(), jwt, ProviderKeys.source(out, jwt)));
        KeysFeature keys = Features.find(out.features(), KeysFeature.class);
        this.audit = new AuditOutbox(out.vertx(), out.service(), keys, disk, registry);
        this.callers = new Callers(
                node.http().keys(),
                node.http()::quota,
                new StoredAccess(out.service(), keys, cluster, audit, secrets),
                provider,
                config.isLegacy());
        var systems = out.features().stream()
                .filter(one -> node.systems().serves(one.access().system()))
                .toList();
        out.service()
                .offer(new NodeUserRoutes(
                        out.vertx(),
                        new NodeCalls(systems, out.service()),
                        systems.stream()
                                .filter(UserDataFeature.class::isInstance)
                                .flatMap(one -> ((UserDataFeature<?>) one).userRoutes().stream())
                                .toList(),
                        provider));
        callers.refused().register(registry);
    }

    public Callers callers() {
        return callers;
    }

    /**
     * Loads the provider's keys. A wrong file fails the start; a provider that is down does not.
     */
    public Future<?> start() {
        if (config.isLegacy()) {
            LOG.warn("an earlier release began this data directory, so every tenant with the"
                    + " scope operate can run the cluster, and its scrape jobs can read"
                    + " files and private addresses. Set access.legacy=off to leave"
                    + " that to tenant 0");
        }
        return audit.start().compose(done -> loadProvider());
    }

    private Future<?> loadProvider() {
        return provider.isEmpty()
                ? Future.succeededFuture()
                : provider.get()
                        .start()
                        .recover(trouble -> config.jwt().orElseThrow().isRemote()
                                ? Future.succeededFuture()
                                : Future.failedFuture(new IOException("cannot load jwt.keys: " + trouble)));
    }

    /**
     * Takes the keys of settings that were read again. A node that needs a key keeps needing one.
     */
    public void reload(List<ApiKey> keys) {
        provider.ifPresent(IdentityProvider::load);
        if (keys.isEmpty() && !callers.isOpen()) {
            LOG.error("http.keys is empty, which would open the node to everybody: the old" + " keys stay");
        } else {
            callers.configure(keys);
            LOG.info("reloaded http.keys: {}", keys.stream().map(ApiKey::id).toList());
        }
    }
}
