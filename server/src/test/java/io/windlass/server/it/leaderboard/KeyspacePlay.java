package io.windlass.server.it.leaderboard;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Commands on hashes, expiries and whole keys. They avoid the differences that the manual lists:
 * none reads the order of ties.
 */
final class KeyspacePlay {
    /** Wrong types, wrong arguments and transactions. */
    static final String CASES = """
            ZADD c:z 1 a 2 b
            HSET c:h a 1 b x a 2
            HSET c:z a 1
            HDEL c:z a
            HGETALL c:z
            ZADD c:h 1 a
            ZREM c:h a
            ZPOPMAX c:h
            ZCARD c:h
            ZSCAN c:h 0
            ZUNIONSTORE c:u 2 c:z c:h
            HSET c:h a
            HSET c:h a 1 b
            HMSET c:h a 1 b
            HSETNX c:h a 1 b 2
            HINCRBY c:h b 1
            HINCRBY c:h a x
            HINCRBY c:h a 9223372036854775807
            HSET c:h  empty value\s
            HGETALL c:h
            HSCAN c:h 0 MATCH [^b-u]*
            HSCAN c:h x
            HSCAN c:h 0 COUNT 0
            ZSCAN c:z 0
            ZSCAN c:z 0 MATCH \\b
            ZSCAN c:z 0 TYPE zset
            SCAN 0 MATCH c:? COUNT 1000 TYPE hash
            SCAN 0 MATCH c:* COUNT 1000 TYPE ZSET
            SCAN 0 MATCH
            KEYS c*h
            EXPIRE c:h 10 NX GT
            EXPIRE c:h 10 GT LT
            EXPIRE c:h 10 soon
            EXPIRE c:h x
            EXPIRE c:h 9223372036854775807
            ZUNIONSTORE c:u 0 c:z
            ZUNIONSTORE c:u 2 c:z
            ZUNIONSTORE c:u 1 c:z WEIGHTS
            ZUNIONSTORE c:u 1 c:z WEIGHTS x
            ZUNIONSTORE c:u 1 c:z AGGREGATE AVG
            ZUNIONSTORE c:u 2 c:z c:z WEIGHTS 0.5 1.5
            ZRANGE c:u 0 -1 WITHSCORES
            RENAME c:h c:u
            HGETALL c:u
            RENAME c:z c:u
            ZRANGE c:u 0 -1 WITHSCORES
            ZADD c:h 1 a
            EXPIRE c:h 0
            HSET c:h a 1
            MULTI
            ZADD c:t 5 a
            HSET c:t:data a Ann
            EXPIRE c:t 100
            HGET c:t a
            RENAME c:t c:t2
            PERSIST c:t2
            EXEC
            WATCH c:h
            other: HSET c:h b 1
            MULTI
            HSET c:h b 2
            EXEC
            WATCH c:h
            MULTI
            HINCRBY c:h b 2
            EXEC
            WATCH c:t2
            other: EXPIRE c:t2 1000
            MULTI
            EXEC
            DBSIZE
            """;

    private static final long YEAR_2100 = 4_102_444_800L;

    private final Random random;

    KeyspacePlay(long seed) {
        this.random = new Random(seed);
    }

    List<String> commands(int count) {
        return IntStream.range(0, count).mapToObj(i -> command()).toList();
    }

    /** Watched transactions, into which another client writes. Keys expire, are emptied and change their type. */
    String races(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> String.join(
                        "\n",
                        "WATCH" + raced(),
                        "other: " + race(),
                        "MULTI",
                        race(),
                        "other: " + race(),
                        race(),
                        race(),
                        "TYPE" + raced(),
                        "EXEC\n"))
                .collect(Collectors.joining());
    }

    private String race() {
        return any(
                        "ZINCRBY%s 1 a",
                        "ZINCRBY%s 1 b",
                        "ZREM%s a b",
                        "HINCRBY%s a 1",
                        "HDEL%s a",
                        "EXPIRE%s 900",
                        "PERSIST%s",
                        "DEL%s",
                        "ZCARD%s",
                        "RENAME%s" + raced())
                .replace("%s", raced());
    }

    private String raced() {
        return " r:" + random.nextInt(4);
    }

    /** Commands that read all that the others have written. */
    static List<String> readings() {
        return List.of(
                "HGETALL k:h0",
                "HGETALL k:h1",
                "HGETALL k:h2",
                "TTL k:h0",
                "TTL k:h1",
                "TTL k:z0",
                "TTL k:z1",
                "ZMSCORE k:z0 a b c d",
                "ZMSCORE k:z1 a b c d",
                "ZMSCORE x a b c d",
                "DBSIZE");
    }

    private String command() {
        String hash = "k:h" + random.nextInt(3);
        String set = any("k:z0", "k:z1", "x", "y");
        String key = any(hash, set);
        return switch (random.nextInt(20)) {
            case 0, 1 -> any("HSET ", "HMSET ") + hash + name() + value() + name() + value();
            case 2 -> any("HSETNX ", "HINCRBY ") + hash + name() + value();
            case 3 -> any("HDEL ", "HMGET ") + hash + name() + name();
            case 4 -> any("HGET ", "HEXISTS ") + hash + name();
            case 5 -> any("HGETALL ", "HKEYS ", "HVALS ", "HLEN ") + hash;
            case 6, 7, 8 -> "ZADD " + set + " " + random.nextInt(9) + name();
            case 9 -> "ZMSCORE " + set + " a b c d";
            case 10, 11 ->
                "EXPIREAT "
                        + key
                        + " "
                        + (YEAR_2100 + 1_000L * random.nextInt(4))
                        + any("", " NX", " XX", " GT", " LT", " XX LT");
            case 12 -> any("PERSIST ", "PERSIST ", "DEL ") + key;
            case 13 -> any("PEXPIRE ", "PEXPIREAT ") + key + " -1";
            case 14 -> any("RENAME ", "RENAMENX ") + any(hash + " k:h0", "k:h0 " + hash, "k:z0 k:z1", "k:z1 k:z0");
            case 15 ->
                any("ZUNIONSTORE ", "ZINTERSTORE ")
                        + set
                        + " 2 k:z1 "
                        + any("x", "y")
                        + any("", " WEIGHTS 2 -1", " AGGREGATE MIN", " AGGREGATE max WEIGHTS 1 3");
            case 16 -> "EXISTS " + hash + " " + set;
            case 17 -> "TYPE " + key;
            default -> "TTL " + key;
        };
    }

    private String name() {
        return any(" a", " b", " c", " d");
    }

    private String value() {
        return any(" 7", " -12", " text");
    }

    private String any(String... words) {
        return words[random.nextInt(words.length)];
    }
}
