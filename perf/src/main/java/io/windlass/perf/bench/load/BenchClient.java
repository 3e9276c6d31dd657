package io.windlass.perf.bench.load;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.windlass.server.nodeapi.NodeApi;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Single requests to a node. They have an event loop of their own, so they do not delay a load. */
public record BenchClient(NodeApi api) {
    private static final Vertx VERTX =
            Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1).setUseDaemonThread(true));
    private static final int PAUSE_MILLIS = 5;
    private static final int PATIENCE_SECONDS = 60;

    /** A client of a node on this machine that has neither keys nor TLS. */
    public static BenchClient local(int port) {
        return of("127.0.0.1:" + port, "", Optional.empty());
    }

    static BenchClient of(String node, String key, Optional<Path> authority) {
        URI address = URI.create((authority.isPresent() ? "https://" : "http://") + node);
        try {
            return new BenchClient(new NodeApi(VERTX, address, key, authority));
        } catch (IOException e) {
            throw new BenchException("--cacert has to be a PEM file with certificates: " + e, e);
        }
    }

    public NodeApi.Response get(String path) {
        return send("GET", path, "");
    }

    /** Sends a request once, and waits for the answer. */
    public NodeApi.Response send(String method, String path, String json) {
        try {
            return api.exchange(method, path, NodeApi.JSON, Buffer.buffer(json));
        } catch (IOException e) {
            String protocol = api.address().getScheme().equals("https") ? "HTTPS" : "plain HTTP";
            throw new BenchException(
                    "nothing answers " + protocol + " at " + api.address().getAuthority() + ": " + e.getCause(), e);
        }
    }

    /**
     * Repeats a request at all nodes until one accepts it.
     *
     * @return the {@link System#nanoTime} of that answer
     */
    public static long untilAccepted(List<BenchClient> nodes, String method, String path, String json) {
        Promise<Long> accepted = Promise.promise();
        for (BenchClient node : nodes) {
            repeat(() -> node.api.request(method, path, NodeApi.JSON, Buffer.buffer(json)), accepted);
        }
        try {
            return accepted.future().await(PATIENCE_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            accepted.tryFail(e);
            throw new BenchException("nobody accepts " + json, e);
        }
    }

    private static void repeat(Supplier<Future<NodeApi.Response>> request, Promise<Long> accepted) {
        request.get().onComplete(answer -> {
            if (answer.succeeded() && answer.result().status() / 100 == 2) {
                accepted.tryComplete(System.nanoTime());
            } else if (!accepted.future().isComplete()) {
                VERTX.setTimer(PAUSE_MILLIS, timer -> repeat(request, accepted));
            }
        });
    }
}
