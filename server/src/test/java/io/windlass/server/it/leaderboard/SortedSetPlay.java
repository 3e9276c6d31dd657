package io.windlass.server.it.leaderboard;

import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * Random commands to one sorted set. Each member's scores have their own remainder, so no two
 * members ever tie; Redis orders ties differently from a leaderboard.
 */
final class SortedSetPlay {
    private static final int MEMBERS = 5_000;
    private static final int STEPS = 2_000;

    /** Members below this number are sometimes removed; the others stay and can be incremented. */
    private static final int LEAVING = 1_000;

    private final Random random;

    SortedSetPlay(long seed) {
        this.random = new Random(seed);
    }

    /** Commands that add all members. */
    List<String> beginning() {
        return IntStream.range(0, MEMBERS)
                .mapToObj(member -> (member % 2 == 0 ? "ZADD b " : "ZINCRBY b ") + (score(member) + " " + name(member)))
                .toList();
    }

    /** Commands that change the set. */
    List<String> changes(int count) {
        return IntStream.range(0, count).mapToObj(i -> change()).toList();
    }

    /** Commands that read the set. */
    List<String> questions(int count) {
        return IntStream.range(0, count).mapToObj(i -> question()).toList();
    }

    private String change() {
        int member = random.nextInt(MEMBERS);
        return switch (random.nextInt(12)) {
            case 0 -> "ZADD b " + score(member) + " " + name(member);
            case 1 -> "ZADD b NX " + score(member) + " " + name(member);
            case 2 -> "ZADD b XX CH " + score(member) + " " + name(member);
            case 3 -> "ZADD b GT CH " + score(member) + " " + name(member);
            case 4 -> "ZADD b LT " + score(member) + " " + name(member);
            case 5 -> "ZADD b XX INCR " + difference() + " " + name(member);
            case 6 -> "ZREM b " + name(random.nextInt(LEAVING)) + " " + name(MEMBERS + member);
            case 7 -> {
                int other = random.nextInt(MEMBERS);
                yield "ZADD b CH " + (score(member) + " " + name(member) + " ") + (score(other) + " " + name(other));
            }
            default -> "ZINCRBY b " + difference() + " " + name(LEAVING + random.nextInt(MEMBERS - LEAVING));
        };
    }

    private String question() {
        String member = name(random.nextInt(MEMBERS));
        int place = random.nextInt(MEMBERS);
        return switch (random.nextInt(12)) {
            case 0 -> "ZSCORE b " + member;
            case 1 -> "ZRANK b " + member;
            case 2 -> "ZCARD b";
            case 3 -> "ZCOUNT b " + bound() + " " + bound();
            case 4 -> "ZMSCORE b " + member + " " + name(place);
            case 5 -> "ZRANGE b " + place + " " + (place + random.nextInt(9) - 2) + " WITHSCORES";
            case 6 -> "ZRANGE b -" + (place + 4) + " -" + (place + 1) + " REV";
            case 7 -> "ZRANGE b " + bound() + " " + bound() + " BYSCORE LIMIT 2 5 WITHSCORES";
            case 8 -> "ZRANGE b " + bound() + " " + bound() + " BYSCORE REV LIMIT 0 3";
            case 9 -> "ZREVRANGE b " + place + " " + (place + 8) + " WITHSCORES";
            default -> "ZREVRANK b " + member;
        };
    }

    private long score(int member) {
        return (long) (random.nextInt(STEPS) - STEPS / 2) * MEMBERS + member;
    }

    private long difference() {
        return (long) (random.nextInt(9) - 4) * MEMBERS;
    }

    private String bound() {
        long bound = (long) (random.nextInt(STEPS) - STEPS / 2) * MEMBERS;
        return switch (random.nextInt(6)) {
            case 0 -> "-inf";
            case 1 -> "+inf";
            case 2 -> "(" + bound;
            default -> Long.toString(bound);
        };
    }

    private static String name(int member) {
        return "u:" + member;
    }
}
