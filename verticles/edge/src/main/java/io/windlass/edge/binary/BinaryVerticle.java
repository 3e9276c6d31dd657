package io.windlass.edge.binary;

import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.windlass.edge.listener.ClientPort;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.partition.Service;
import java.time.Duration;
import java.util.List;

/**
 * A server for the binary protocol on one event loop; instances with the same settings share the
 * port.
 *
 * <p>It answers the requests of a connection in any order.
 */
public final class BinaryVerticle extends VerticleBase {
    private static final long CHECK_MILLIS_MAX = 500;
    private static final int CHECKS_PER_TIMEOUT = 4;
    private static final long GO_AWAY_MILLIS = 2_000;
    private static final long MOVED_MILLIS = 50;

    private final BinarySettings settings;
    private final SharedBinary shared;
    private final ClientPort<Connection> port;
    private boolean isTelling;

    /**
     * Creates the server without starting it.
     *
     * @param settings its address and limits
     * @param features the features to serve
     * @param service executes the requests
     * @param shared state shared by all binary servers of the node
     */
    public BinaryVerticle(BinarySettings settings, List<Feature<?>> features, Service service, SharedBinary shared) {
        this.settings = settings;
        this.shared = shared;
        Session.Desks desks = new Session.Desks(
                PackedHandler.of(features, service), CallDesk.of(features, service, settings.bodyBytesMax()));
        this.port = new ClientPort<>(
                shared.connections(),
                settings.connections(),
                socket -> new Connection(socket, shared, desks, settings),
                this::open);
    }

    @Override
    public Future<?> start() {

        return port.listen(vertx, settings.options(), settings.tls(), checkIntervalMillis());
    }

    /** Sends GO_AWAY to all clients and allows a grace period for requests in flight. */
    @Override
    public Future<?> stop() {
        port.forEach(connection -> connection.goAway(GO_AWAY_MILLIS));
        return port.leave(vertx, Duration.ofMillis(GO_AWAY_MILLIS), connection -> connection.leave(System.nanoTime()));
    }

    /** The port it listens on once it is deployed. */
    public int port() {
        return port.number();
    }

    private void open(Connection connection, boolean isAdmitted) {
        connection.open(isAdmitted);
        if (!isTelling) {
            shared.leaders().ifPresent(this::tellLater);
        }
    }

    /** Keeps the clients' maps of leaders current, as long as there are clients. */
    private void tellLater(LeaderMap leaders) {
        isTelling = true;
        vertx.setTimer(MOVED_MILLIS, turn -> {
            isTelling = false;
            if (port.hasClients()) {
                tellLater(leaders);
                leaders.now().ifPresent(now -> port.forEach(one -> one.tell(now)));
            }
        });
    }

    private long checkIntervalMillis() {
        long shortest = Math.min(
                settings.times().hello().toMillis(),
                Math.min(
                        settings.times().frame().toMillis(),
                        settings.times().idle().toMillis()));
        return Math.max(1, Math.min(CHECK_MILLIS_MAX, shortest / CHECKS_PER_TIMEOUT));
    }
}
