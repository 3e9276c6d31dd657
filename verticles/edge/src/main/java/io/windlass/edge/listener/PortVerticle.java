package io.windlass.edge.listener;

import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.net.NetServerOptions;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A server of a TCP protocol on one event loop; instances with the same options share the port.
 *
 * @param <C> the connection type
 */
public final class PortVerticle<C extends ClientPort.Client> extends VerticleBase {
    private static final long LOOK_MILLIS = 1_000;

    private final ClientPort<C> port;
    private final NetServerOptions options;
    private final Optional<TlsFiles> tls;
    private final Duration grace;
    private final Consumer<C> leave;

    /**
     * Creates the server without starting it.
     *
     * @param grace the time that requests in flight get at shutdown
     * @param leave closes a connection at shutdown if it has no work left
     */
    public PortVerticle(
            ClientPort<C> port, NetServerOptions options, Optional<TlsFiles> tls, Duration grace, Consumer<C> leave) {
        this.port = port;
        this.options = options;
        this.tls = tls;
        this.grace = grace;
        this.leave = leave;
    }

    @Override
    public Future<?> start() {
        return port.listen(vertx, options, tls, LOOK_MILLIS);
    }

    @Override
    public Future<?> stop() {
        return port.leave(vertx, grace, leave);
    }

    /** The port it listens on once it is deployed. */
    public int port() {
        return port.number();
    }
}
