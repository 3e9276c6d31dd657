package io.windlass.server;

import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.windlass.edge.listener.Address;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deploys a fixed number of servers per port, each on its own event loop. */
final class PortServers {
    private static final Logger LOG = LoggerFactory.getLogger(PortServers.class);

    private final Vertx vertx;
    private final int instances;
    private final List<String> deployed = new ArrayList<>();

    PortServers(Vertx vertx, int instances) {
        this.vertx = vertx;
        this.instances = instances;
    }

    /** Completes with the port, which all servers of a protocol share. */
    <V extends Deployable> Future<Integer> deploy(
            String protocol, Supplier<V> maker, ToIntFunction<V> port, Address address) {
        List<V> servers = Stream.generate(maker).limit(instances).toList();
        Iterator<V> next = servers.iterator();
        return vertx.deployVerticle(next::next, new DeploymentOptions().setInstances(servers.size()))
                .map(deployed::add)
                .map(done -> port.applyAsInt(servers.get(0)))
                .onSuccess(there -> LOG.info("{} on {}", protocol, address.withPort(there)))
                .recover(problem -> cannotListen(address, problem));
    }

    private static Future<Integer> cannotListen(Address address, Throwable problem) {
        String place = address.withPort(address.port());
        String message = String.valueOf(problem.getMessage());
        String why = message.contains("Address already in use")
                ? "another process uses the port. Stop it, or set another port"
                : message;
        return Future.failedFuture(new IOException("cannot listen on " + place + ": " + why, problem));
    }

    /** Closes all of them, port by port. */
    Future<Void> undeploy() {
        Future<Void> all = Future.succeededFuture();
        for (String id : deployed) {
            all = all.compose(done -> vertx.undeploy(id));
        }
        return all;
    }
}
