package io.windlass.server.chaos.cluster;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A TCP proxy between the nodes of a cluster, with one port for each ordered pair of nodes. It can
 * delay or block each direction without any privileges.
 *
 * <p>Bytes are never lost, duplicated or changed, since TCP rules that out.
 */
final class Relay implements AutoCloseable {
    private static final int PORTS_FOR_NODE = 10;
    private static final String HOST = "127.0.0.1";

    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    private final Context loop = vertx.getOrCreateContext();
    private final NetClient client = vertx.createNetClient();
    private final Map<Pair, Direction> directions = new HashMap<>();
    private final int base;

    /** The messages from one node to another. */
    record Pair(int from, int to) {
        Pair back() {
            return new Pair(to, from);
        }
    }

    /**
     * Listens for all pairs of nodes.
     *
     * @param base the base port: node 1 reaches node 2 at {@code base + 12}
     * @param ports the ports on which the nodes listen, in node order
     */
    Relay(int base, List<Integer> ports) {
        this.base = base;
        List<Pair> pairs = new ArrayList<>();
        for (int from = 1; from <= ports.size(); from++) {
            for (int to = 1; to <= ports.size(); to++) {
                if (from != to) {
                    pairs.add(new Pair(from, to));
                    directions.put(new Pair(from, to), new Direction(vertx));
                }
            }
        }
        pairs.forEach(pair -> listen(pair, ports.get(pair.to() - 1)));
    }

    /** The address at which one node finds another. */
    int port(Pair pair) {
        return base + PORTS_FOR_NODE * pair.from() + pair.to();
    }

    /** Blocks one direction, or unblocks it and delivers the waiting data. */
    void cut(Pair pair, boolean isCut) {
        change(pair, direction -> direction.cut(isCut));
    }

    /** Delays one direction; 0 removes the delay. */
    void delay(Pair pair, int millis) {
        change(pair, direction -> direction.delay(millis));
    }

    /** Limits the bandwidth of one direction; 0 removes the limit. */
    void narrow(Pair pair, int bytesPerSecond) {
        change(pair, direction -> direction.narrow(bytesPerSecond));
    }

    @Override
    public void close() {
        vertx.close().await();
    }

    private void change(Pair pair, Consumer<Direction> change) {
        Promise<Void> done = Promise.promise();
        loop.runOnContext(nothing -> {
            change.accept(directions.get(pair));
            done.complete();
        });
        done.future().await();
    }

    private void listen(Pair pair, int target) {
        Promise<Void> done = Promise.promise();
        loop.runOnContext(nothing -> vertx.createNetServer()
                .connectHandler(socket -> opened(socket, pair, target))
                .listen(port(pair), HOST)
                .<Void>mapEmpty()
                .onComplete(done));
        done.future().await();
    }

    private void opened(NetSocket near, Pair pair, int target) {
        near.pause();
        directions.get(pair).pass(0, () -> connect(near, pair, target));
    }

    private void connect(NetSocket near, Pair pair, int target) {
        Future<NetSocket> connected = client.connect(target, HOST);
        connected.onFailure(why -> directions.get(pair.back()).pass(0, near::close));
        connected.onSuccess(far -> {
            join(near, far, directions.get(pair));
            join(far, near, directions.get(pair.back()));
            near.resume();
        });
    }

    private static void join(NetSocket from, NetSocket to, Direction direction) {
        from.handler(bytes -> direction.pass(bytes.length(), () -> to.write(bytes)));
        // A broken socket is also closed, so the close handler suffices.
        from.exceptionHandler(broken -> {});
        from.closeHandler(nothing -> direction.pass(0, to::close));
    }
}
