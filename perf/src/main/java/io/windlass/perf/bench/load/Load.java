package io.windlass.perf.bench.load;

import io.vertx.core.Future;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;

/** HTTP connections that send one script after the other. */
public final class Load implements HttpLine.Receiver, AutoCloseable {
    private final Drive<HttpLine> drive = new Drive<>();

    /** Kept because Vert.x closes the connections of a client that nobody refers to. */
    private final NetClient client;

    private final List<HttpLine> lines = new ArrayList<>();
    private final TargetCredentials credentials;
    private Script script;

    private Load(TargetCredentials credentials) {
        this.credentials = credentials;

        this.client = Generator.VERTX.createNetClient(credentials.socketOptions());
    }

    /** Opens the connections; {@code inFlight} limits the concurrent requests on each. */
    public static Load connect(Subject subject, int connections, int inFlight) {
        return connect(subject, List.of(subject.address()), connections, inFlight);
    }

    /** The same, to these nodes in turn. */
    public static Load connect(Subject subject, List<SocketAddress> nodes, int connections, int inFlight) {
        Load load = new Load(subject.credentials());
        Waits.on(Generator.onLoop(() -> load.connectAll(nodes, connections, inFlight)));
        return load;
    }

    /** Runs a script until it ends. */
    public Tally all(Script whole) {
        return run(whole, RequestRate.MAX, Long.MAX_VALUE / 2);
    }

    /** Runs a script for {@code nanos}, then waits for the outstanding answers. */
    public Tally run(Script next, RequestRate pace, long nanos) {
        Drive.Sender<HttpLine> sender = new Drive.Sender<>() {
            @Override
            public boolean hasNext() {
                return next.hasNext();
            }

            @Override
            public void send(HttpLine line, long due) {
                script = next;
                line.send(credentials.authorize(next.next()), due);
            }
        };
        return drive.run(sender, pace, nanos);
    }

    @Override
    public void close() {
        Waits.on(Generator.onLoop(() -> {
            lines.forEach(HttpLine::close);
            return Future.succeededFuture();
        }));
    }

    @Override
    public void answered(HttpLine line, long start, int status, HttpLine.Span body) {
        if (drive.answered(start)) {
            script.answered(status, body.bytes(), body.from(), body.to(), drive.tally());
        }
        drive.free(line);
    }

    @Override
    public void lost(int unanswered) {
        drive.lost(unanswered);
    }

    private Future<Void> connectAll(List<SocketAddress> nodes, int connections, int inFlight) {
        List<Future<?>> connecting = new ArrayList<>();
        for (int i = 0; i < connections; i++) {
            connecting.add(client.connect(nodes.get(i % nodes.size())).onSuccess(socket -> {
                HttpLine line = new HttpLine(socket, this);
                lines.add(line);
                for (int k = 0; k < inFlight; k++) {
                    drive.add(line);
                }
            }));
        }
        return Future.all(connecting).mapEmpty();
    }
}
