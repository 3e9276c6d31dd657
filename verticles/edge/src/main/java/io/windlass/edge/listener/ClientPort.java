package io.windlass.edge.listener;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A TCP port with long-lived connections: counts them, checks their timeouts and drains them at
 * shutdown. Used on one event loop.
 *
 * @param <C> the connection type
 */
public final class ClientPort<C extends ClientPort.Client> {
    private static final long LEAVE_MILLIS = 50;

    private final OpenConnections open;
    private final ConnectionBounds bounds;
    private final Function<NetSocketInternal, C> maker;
    private final BiConsumer<C, Boolean> opener;
    private final Set<C> clients = new HashSet<>();
    private int number;
    private boolean isLeaving;

    /** The connection of a client. */
    public interface Client {
        /** Closes the connection if it has timed out; called at least several times a minute. */
        void look(long nowNanos);

        /** Called when the socket has closed. */
        void closed();
    }

    /**
     * Creates the port without listening.
     *
     * @param open counts the connections of the node
     * @param maker creates the connection for a socket
     * @param opener starts a connection; its flag is false if a connection limit is exceeded
     */
    public ClientPort(
            OpenConnections open,
            ConnectionBounds bounds,
            Function<NetSocketInternal, C> maker,
            BiConsumer<C, Boolean> opener) {
        this.open = open;
        this.bounds = bounds;
        this.maker = maker;
        this.opener = opener;
    }

    /**
     * Starts listening.
     *
     * @param tls the certificate, which is read again when its files change
     * @param lookMillis the interval between timeout checks
     */
    public Future<?> listen(Vertx vertx, NetServerOptions options, Optional<TlsFiles> tls, long lookMillis) {
        vertx.setPeriodic(lookMillis, turn -> {
            long nowNanos = System.nanoTime();
            forEach(client -> client.look(nowNanos));
        });
        return vertx.createNetServer(options)
                .connectHandler(this::opened)
                .listen()
                .compose(listening -> Certificates.show(vertx, tls, listening::updateSSLOptions)
                        .map(listening))
                .onSuccess(listening -> number = listening.actualPort());
    }

    /**
     * Drains the port and refuses new connections. Completes when all clients have disconnected, or
     * after {@code time}.
     *
     * @param end closes a connection if it has no work left
     */
    public Future<Void> leave(Vertx vertx, Duration time, Consumer<C> end) {
        isLeaving = true;
        long endNanos = System.nanoTime() + time.toNanos();
        return Future.future(left -> vertx.setPeriodic(1, LEAVE_MILLIS, turn -> {
            forEach(end);
            if (clients.isEmpty() || System.nanoTime() - endNanos > 0) {
                vertx.cancelTimer(turn);
                left.tryComplete();
            }
        }));
    }

    /** Applies {@code action} to a copy of the client set, so connections may close meanwhile. */
    public void forEach(Consumer<C> action) {
        List.copyOf(clients).forEach(action);
    }

    public boolean hasClients() {
        return !clients.isEmpty();
    }

    /** The port it listens on once it is open. */
    public int number() {
        return number;
    }

    private void opened(NetSocket socket) {
        if (isLeaving) {
            socket.close();
            return;
        }
        C client = maker.apply((NetSocketInternal) socket);
        String address = socket.remoteAddress().hostAddress();
        boolean isAllowed = open.opened(address, bounds);
        clients.add(client);
        socket.closeHandler(gone -> {
            clients.remove(client);
            client.closed();
            open.closed(address);
        });
        opener.accept(client, isAllowed);
    }
}
