package io.windlass.perf.bench.load;

import io.vertx.core.Future;
import io.windlass.edge.binary.PackedFrame;
import io.windlass.edge.binary.PackedReplies;
import io.windlass.edge.client.BatchHandler;
import io.windlass.edge.client.Client;
import io.windlass.edge.client.ClientException;
import io.windlass.edge.client.ClientOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Binary protocol clients that send requests on schedule and count the results. Everything but
 * {@link #connect}, {@link #run} and {@link #close} happens on one event loop.
 */
public abstract class Clients implements Drive.Sender<Client>, Course, AutoCloseable {
    /** The lowest result code for a refusal by the rules. */
    private static final int REFUSED = 1_024;

    /** The lowest result code for a malformed command. */
    private static final int MALFORMED = 1_100;

    final Drive<Client> drive = new Drive<>();
    private final List<Client> all = new ArrayList<>();

    /**
     * Opens the connections, then fetches the data that the load needs. {@code inFlight} limits the
     * concurrent requests per connection.
     */
    void connect(ClientOptions target, int connections, int inFlight, Function<Client, Future<?>> question) {
        ClientOptions options = target.withAgent("windlass-bench");
        Waits.on(Generator.onLoop(() -> {
            Future<?> connected = Future.succeededFuture();
            for (int i = 0; i < connections; i++) {
                connected = connected.compose(one -> connectOne(options, inFlight));
            }
            return connected.compose(done -> question.apply(all.get(0)));
        }));
    }

    /** Runs for {@code nanos}, then waits for the outstanding answers. */
    @Override
    public Tally run(RequestRate pace, long nanos) {
        return drive.run(this, pace, nanos);
    }

    @Override
    public boolean hasNext() {
        return true;
    }

    /** Sends a frame; {@code due} is its scheduled time in nanoseconds. */
    void send(Client client, PackedFrame frame, long due) {
        client.send(frame, new Sent(client, frame.count(), due));
    }

    /** Counts a command by the code of its result. */
    void count(int code) {
        Tally tally = drive.tally();
        if (code == 0) {
            tally.accept();
        } else if (code >= REFUSED && code < MALFORMED) {
            tally.reject();
        } else {
            tally.fail(1);
        }
    }

    @Override
    public void close() {
        Waits.on(Generator.onLoop(
                () -> Future.join(all.stream().map(Client::close).toList())));
    }

    private Future<Client> connectOne(ClientOptions options, int inFlight) {
        return Client.connect(Generator.VERTX, options).onSuccess(client -> {
            all.add(client);
            for (int i = 0; i < inFlight; i++) {
                drive.add(client);
            }
        });
    }

    /** A frame in flight. */
    private final class Sent implements BatchHandler {
        private final Client client;
        private final int commands;
        private final long due;

        Sent(Client client, int commands, long due) {
            this.client = client;
            this.commands = commands;
            this.due = due;
        }

        @Override
        public void done(PackedReplies results) {
            if (drive.answered(due)) {
                for (int i = 0; i < results.count(); i++) {
                    count(results.code(i));
                }
            }
            drive.free(client);
        }

        @Override
        public void failed(ClientException why) {
            drive.tally().fail(commands);
            drive.free(client);
        }
    }
}
