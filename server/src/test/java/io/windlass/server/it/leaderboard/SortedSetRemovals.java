package io.windlass.server.it.leaderboard;

import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * Random commands that add members to some sorted sets and remove them by rank, score or key. No
 * two members ever have the same score, see {@link SortedSetPlay}.
 */
final class SortedSetRemovals {
    private static final List<String> KEYS = List.of("c", "d", "a b");
    private static final int MEMBERS = 60;

    private final Random random;

    SortedSetRemovals(long seed) {
        this.random = new Random(seed);
    }

    /** Generates {@code count} commands, each as a list of words. */
    List<List<String>> commands(int count) {
        return IntStream.range(0, count).mapToObj(i -> command()).toList();
    }

    private List<String> command() {
        String key = KEYS.get(random.nextInt(KEYS.size()));
        String other = KEYS.get(random.nextInt(KEYS.size()));
        return switch (random.nextInt(20)) {
            case 0 -> List.of("ZPOPMAX", key);
            case 1 -> List.of("ZPOPMIN", key);
            case 2 -> List.of("ZPOPMAX", key, Integer.toString(random.nextInt(5)));
            case 3 -> List.of("ZPOPMIN", key, Integer.toString(random.nextInt(5)));
            case 4 -> List.of("ZREMRANGEBYRANK", key, place(), place());
            case 5 -> List.of("ZREMRANGEBYSCORE", key, score(), "(" + score());
            case 6 -> List.of(random.nextBoolean() ? "DEL" : "UNLINK", key, other, "none");
            case 7 -> List.of("DBSIZE");
            case 8 -> List.of("ZPOPMIN", key, "-1");
            case 9 -> List.of("EXISTS", key, other);
            case 10 -> List.of("ZRANGE", key, "0", "-1", "WITHSCORES");
            default -> List.of("ZADD", key, score(), member());
        };
    }

    private int latest;

    private String score() {
        latest = random.nextInt(MEMBERS);
        return Integer.toString((random.nextInt(40) - 20) * MEMBERS + latest);
    }

    /** The member for the most recently generated score. */
    private String member() {
        return "u:" + latest;
    }

    private String place() {
        return Integer.toString(random.nextInt(30) - 15);
    }
}
