package io.windlass.perf.bench.load;

import io.vertx.core.Vertx;
import io.windlass.edge.binary.ScoreFrame;
import io.windlass.edge.client.Client;
import io.windlass.edge.client.ClientOptions;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Sends score changes in frames of the binary protocol: first one for each member, then for random
 * members.
 */
public final class ScoreLoad implements Drive.Sender<Client>, AutoCloseable {
    private static final int CHANGE_MAX = 1_000_000;

    private final Clients clients;
    private final Ids ids = Ids.random();
    private final SplittableRandom random = new SplittableRandom();
    private final String[] users;
    private final int batch;
    private int first;
    private long leaderboard;

    /** Creates a load on {@code members} members with {@code batch} changes per frame. */
    public ScoreLoad(Vertx vertx, int members, int batch) {
        this.clients = new Clients(vertx);
        this.users = IntStream.range(0, members).mapToObj(i -> "u" + i).toArray(String[]::new);
        this.batch = batch;
    }

    /** Opens the connections; blocks. {@code inFlight} limits the concurrent requests on each. */
    public void connect(ClientOptions target, int connections, int inFlight, String id) {
        clients.connect(
                target,
                connections,
                inFlight,
                client -> client.leaderboard(id).onSuccess(handle -> leaderboard = handle));
    }

    /** Runs for {@code nanos}, then waits for the outstanding answers. */
    public Tally run(RequestRate pace, long nanos) {
        return clients.run(this, pace, nanos);
    }

    @Override
    public boolean hasNext() {
        return true;
    }

    @Override
    public void send(Client client, long due) {
        ScoreFrame frame = new ScoreFrame(batch);
        for (int i = 0; i < batch; i++) {
            ids.next();
            long change = random.nextInt(CHANGE_MAX);
            frame.addChange(ids.high(), ids.low(), leaderboard, nextUser(), change);
        }
        clients.send(client, frame, due);
    }

    @Override
    public void close() {
        clients.close();
    }

    private String nextUser() {
        if (first < users.length) {
            first++;
            return users[first - 1];
        }
        return users[random.nextInt(users.length)];
    }
}
