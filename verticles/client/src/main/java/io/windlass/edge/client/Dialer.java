package io.windlass.edge.client;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.SocketAddress;
import io.windlass.edge.binary.Moved;
import java.util.Optional;

/**
 * Keeps a client connected: holds the current link, reconnects when it fails, and prefers the node
 * that leads the most slots.
 */
final class Dialer implements Link.Owner {
    private final Vertx vertx;
    private final ClientOptions options;
    private final Runnable onRoom;
    private final Nodes nodes;

    /** Kept because Vert.x closes the connections of an unreachable {@code NetClient}. */
    private final NetClient net;

    private Optional<Link> current = Optional.empty();
    private int failures;
    private boolean isClosed;

    /** {@code onRoom} is called when credit becomes available. */
    Dialer(Vertx vertx, ClientOptions options, Runnable onRoom) {
        this.vertx = vertx;
        this.options = options;
        this.onRoom = onRoom;
        this.nodes = new Nodes(options.nodes());
        int timeoutMillis = (int) Math.min(Integer.MAX_VALUE, options.patience().toMillis());
        NetClientOptions settings =
                new NetClientOptions().setTcpNoDelay(true).setConnectTimeout(Math.max(1, timeoutMillis));
        options.tls().ifPresent(tls -> {
            settings.setSsl(true).setHostnameVerificationAlgorithm("HTTPS");
            tls.authorities()
                    .ifPresent(file -> settings.setTrustOptions(new PemTrustOptions().addCertPath(file.toString())));
        });
        this.net = vertx.createNetClient(settings);
    }

    /** Connects for the first time; each node is tried once. */
    Future<Void> connect() {
        return connect(options.nodes().size() - 1);
    }

    /** The link for new requests; empty while disconnected. */
    Optional<Link> link() {
        return current;
    }

    /** The leader of a slot, if it needs a link beside the current one. */
    Optional<SocketAddress> otherLeader(int slot) {
        return current.flatMap(link -> nodes.leader(slot, link.node()));
    }

    Future<Void> close() {
        isClosed = true;
        current = Optional.empty();
        return net.close();
    }

    @Override
    public void onRoom() {
        onRoom.run();
    }

    @Override
    public void onAway(Link link) {
        if (isCurrent(link)) {
            current = Optional.empty();
            dial();
        }
    }

    /**
     * Switches to the node that leads the most slots. If that node is unreachable, the current node
     * keeps serving.
     */
    @Override
    public void onMoved(Link link, Moved leaders) {
        nodes.moved(leaders);
        if (isCurrent(link)) {
            nodes.better(link.node()).ifPresent(leader -> open(leader).onSuccess(this::use));
        }
    }

    @Override
    public void onClosed(Link link, String why) {
        if (link.hasAnswered()) {
            failures = 0;
        }
        if (isCurrent(link)) {
            current = Optional.empty();
            nodes.failed(link.node());
            // Back off, in case the node closed the connection because of what was sent.
            dialLater();
        }
    }

    private boolean isCurrent(Link link) {
        return current.isPresent() && current.get() == link;
    }

    private void use(Link link) {
        if (isClosed) {
            link.close();
            return;
        }
        current.ifPresent(Link::retire);
        current = Optional.of(link);
        onRoom.run();
    }

    private Future<Void> connect(int othersLeft) {
        return open(nodes.next())
                .onSuccess(this::use)
                .<Void>mapEmpty()
                .recover(why -> othersLeft > 0 ? connect(othersLeft - 1) : Future.failedFuture(why));
    }

    private Future<Link> open(SocketAddress node) {
        return open(node, this).map(link -> options.nodes().size() == 1 ? link : link.watched(vertx));
    }

    /** Opens a further link, which {@link #close} closes too. */
    Future<Link> open(SocketAddress node, Link.Owner owner) {
        return isClosed ? Future.failedFuture("the client is closed") : Link.open(vertx, net, node, options, owner);
    }

    private void dial() {
        if (!isClosed) {
            open(nodes.next()).onSuccess(this::use).onFailure(why -> dialLater());
        }
    }

    private void dialLater() {
        failures++;
        vertx.setTimer(Dispatch.pauseMillis(failures), timer -> dial());
    }
}
