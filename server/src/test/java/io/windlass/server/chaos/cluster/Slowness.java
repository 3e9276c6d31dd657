package io.windlass.server.chaos.cluster;

import io.windlass.server.chaos.cluster.Relay.Pair;
import io.windlass.server.it.harness.Cluster;
import java.util.List;
import java.util.Random;

/** Slows down all traffic between nodes, by a different amount in each direction. */
record Slowness(Cluster cluster, Relay relay, Cause cause) implements Accident {
    private static final int DELAY_MILLIS_MAX = 50;
    private static final int RATE_MIN = 200_000;
    private static final int RATE_MORE = 800_000;

    /** The cause of the slowdown. */
    enum Cause {
        /** A latency of up to 50 ms. */
        DELAY,
        /** A bandwidth limit of 200 KB a second or more. */
        NARROW
    }

    @Override
    public String begin(Random random) {
        for (Pair pair : pairs()) {
            if (cause == Cause.DELAY) {
                relay.delay(pair, 1 + random.nextInt(DELAY_MILLIS_MAX));
            } else {
                relay.narrow(pair, RATE_MIN + random.nextInt(RATE_MORE));
            }
        }
        return "all";
    }

    @Override
    public void end() {
        for (Pair pair : pairs()) {
            relay.delay(pair, 0);
            relay.narrow(pair, 0);
        }
    }

    private List<Pair> pairs() {
        return cluster.nodes().stream()
                .flatMap(from -> cluster.nodes().stream().map(to -> new Pair(from, to)))
                .filter(pair -> pair.from() != pair.to())
                .toList();
    }
}
