package io.windlass.server.it.libraries;

import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import java.net.URI;
import java.util.concurrent.atomic.AtomicInteger;

/** Relays TCP to nodes, and closes the connection in place of every thirtieth packet that they send. */
final class LossyRelay implements AutoCloseable {
    private static final int PERIOD = 30;

    private final Vertx vertx = Vertx.vertx();
    private final NetClient client = vertx.createNetClient();
    private final AtomicInteger packets = new AtomicInteger();

    /** Returns an address on the host of the node, which its certificate names. */
    String to(URI node) {
        int port = vertx.createNetServer()
                .connectHandler(near -> connect(near.pause(), node))
                .listen(0, node.getHost())
                .await()
                .actualPort();
        return node.getScheme() + "://" + node.getHost() + ":" + port;
    }

    private void connect(NetSocket near, URI node) {
        client.connect(node.getPort(), node.getHost())
                .onSuccess(far -> join(near, far))
                .onFailure(down -> near.close());
    }

    private void join(NetSocket near, NetSocket far) {
        near.closeHandler(closed -> far.close()).exceptionHandler(reset -> {});
        far.closeHandler(closed -> near.close()).exceptionHandler(reset -> {});
        far.handler(packet -> {
            if (packets.incrementAndGet() % PERIOD == 0) {
                near.close();
            } else {
                near.write(packet);
            }
        });
        near.handler(far::write);
        near.resume();
    }

    int losses() {
        return packets.get() / PERIOD;
    }

    @Override
    public void close() {
        vertx.close().await();
    }
}
