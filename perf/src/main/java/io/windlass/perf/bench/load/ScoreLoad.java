package io.windlass.perf.bench.load;

import io.windlass.edge.binary.ScoreFrame;
import io.windlass.edge.client.Client;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Sends score changes in frames of the binary protocol: first one for each member, then for random
 * members.
 */
public final class ScoreLoad extends Clients {
    private static final int CHANGE_MAX = 1_000_000;

    private final Ids ids = Ids.random();
    private final SplittableRandom random = new SplittableRandom();
    private final String[] users;
    private final int batch;
    private int first;
    private long leaderboard;

    /** Creates a load on {@code members} members with {@code batch} changes per frame. */
    public ScoreLoad(Subject subject, LoadOptions load, String id, int members, int batch) {

        this.users = IntStream.range(0, members).mapToObj(i -> "u" + i).toArray(String[]::new);
        this.batch = batch;
        connect(
                subject.binary(),
                load.connections,
                load.inFlight,
                client -> client.leaderboard(id).onSuccess(handle -> leaderboard = handle));
    }

    @Override
    public void send(Client client, long due) {
        ScoreFrame frame = new ScoreFrame(batch);
        for (int i = 0; i < batch; i++) {
            ids.next();
            long change = random.nextInt(CHANGE_MAX);
            frame.addChange(ids.high(), ids.low(), leaderboard, nextUser(), change);
        }
        send(client, frame, due);
    }

    private String nextUser() {
        if (first < users.length) {
            first++;
            return users[first - 1];
        }
        return users[random.nextInt(users.length)];
    }
}
