package io.windlass.server;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.windlass.edge.binary.BinarySettings;
import io.windlass.edge.binary.BinaryVerticle;
import io.windlass.edge.binary.LeaderMap;
import io.windlass.edge.binary.SharedBinary;
import io.windlass.edge.http.HttpSettings;
import io.windlass.edge.http.HttpVerticle;
import io.windlass.edge.http.handler.SharedHttp;
import io.windlass.edge.listener.InternalErrors;
import io.windlass.edge.listener.OpenConnections;
import io.windlass.edge.listener.PortVerticle;
import io.windlass.edge.listener.ReplyRoom;
import io.windlass.edge.listener.SlowClients;
import io.windlass.edge.node.routing.NodeService;
import io.windlass.edge.overload.Shed;
import io.windlass.edge.resp.RespSettings;
import io.windlass.edge.resp.SharedResp;
import io.windlass.kernel.feature.Feature;
import io.windlass.server.config.MemoryPart;
import io.windlass.server.config.NodeConfig;
import io.windlass.server.partitions.QueueNodes;
import io.windlass.server.systems.NodeAccess;
import io.windlass.server.systems.NodeMetrics;
import java.util.List;

/** The ports of a node: one for each protocol, each served by the same number of event loops. */
final class NodePorts {
    private final NodeConfig config;
    private final List<Feature<?>> features;
    private final NodeService service;
    private final PrometheusMeterRegistry registry;
    private final PortServers servers;
    private final LeaderMap leaders;
    private final NodeMetrics metrics;
    private final QueuePort queue;
    private final ReplyRoom replies;

    /** Leaves a quarter to the wallet. */
    private final ReplyRoom otherReplies;

    NodePorts(
            NodeConfig config,
            Vertx vertx,
            List<Feature<?>> features,
            NodeService service,
            LeaderMap leaders,
            QueueNodes nodes,
            PrometheusMeterRegistry registry,
            NodeMetrics metrics) {
        this.config = config;
        this.replies = ReplyRoom.of(config.memory().pool(MemoryPart.REPLIES));
        this.otherReplies =
                new ReplyRoom(replies.pool().share(replies.pool().limit() / 4 * 3), replies.connectionBytesMax());
        this.servers = new PortServers(vertx, config.loops().http());
        this.features = features.stream()
                .filter(one -> config.systems().serves(one.access().system()))
                .toList();
        this.service = service;
        this.leaders = leaders;
        this.registry = registry;
        this.metrics = metrics;
        this.queue = new QueuePort(config.queue().wire(), this.features, service, servers, nodes);
        InternalErrors.register(registry);
        SlowClients.register(registry);
        Shed.register(registry);
        replies.register(registry);
    }

    /** Opens all ports; completes with the HTTP port number. */
    Future<Integer> deploy(NodeInfo info, NodeAccess access) {
        NodeMeters.register(registry, config, info);
        HttpSettings http = config.http().settings();
        OpenConnections all = new OpenConnections(config.memory().pool(MemoryPart.CONNECTIONS));
        var bodies = config.memory().pool(MemoryPart.REQUESTS);
        SharedHttp shared =
                SharedHttp.of(registry, access.callers(), bodies, all).withReplies(otherReplies.pool(), replies.pool());
        SharedHttp open = metrics.serve(shared, info.version());
        SharedBinary alone = SharedBinary.of(registry, shared.callers(), all, shared.allBodies(), replies);
        SharedBinary sharedBinary = config.peers().nodes().isEmpty() ? alone : alone.with(leaders);
        return binary(sharedBinary)
                .onSuccess(info::binaryPort)
                .compose(port -> resp(shared, all))
                .compose(port -> queue.deploy(registry, shared, all, otherReplies))
                .compose(port -> servers.deploy(
                        "HTTP",
                        () -> new HttpVerticle(http, features, service, info, open),
                        HttpVerticle::port,
                        http.address()));
    }

    private Future<Integer> binary(SharedBinary shared) {
        if (!config.binary().isOn()) {
            return Future.succeededFuture(0);
        }
        BinarySettings settings = config.binary().settings();
        return servers.deploy(
                "binary protocol",
                () -> new BinaryVerticle(settings, features, service, shared),
                BinaryVerticle::port,
                settings.address());
    }

    private Future<Integer> resp(SharedHttp http, OpenConnections all) {
        if (config.resp().isEmpty()) {
            return Future.succeededFuture();
        }
        RespSettings settings = config.resp().get();
        SharedResp shared = SharedResp.of(registry, http.callers(), all, http.bodies(), otherReplies);
        return servers.deploy(
                "Redis protocol",
                () -> shared.server(settings, features, service),
                PortVerticle::port,
                settings.address());
    }

    /** Closes all ports. */
    Future<Void> undeploy() {
        return servers.undeploy();
    }
}
