package io.windlass.features.leaderboard.board;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Sink;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The hashed keys of leaderboards and of their users. */
public final class BoardKeys {
    /** Caches the last name hash, since consecutive scores are often for the same leaderboard. */
    private static volatile Name newest = new Name(0, "", Hashes.ofTenantText(0, ""));

    private record Name(int tenant, String leaderboard, Id128 hash) {}

    private BoardKeys() {}

    /** The key of a leaderboard. */
    public static Id128 name(int tenant, String leaderboard) {
        Name known = newest;
        if (known.tenant != tenant || !known.leaderboard.equals(leaderboard)) {
            known = new Name(tenant, leaderboard, Hashes.ofTenantText(tenant, leaderboard));
            newest = known;
        }
        return known.hash;
    }

    /** The key of a user on a leaderboard. */
    public static Id128 member(Id128 leaderboard, String user) {
        byte[] scope = new Sink(2 * Long.BYTES).u128(leaderboard).array();
        return Hashes.sha256Of128(scope, user.getBytes(StandardCharsets.UTF_8));
    }

    /** The text in the first braces, unless it is empty, as in Redis Cluster. */
    public static Optional<String> tag(String key) {
        int open = key.indexOf('{');
        int close = open < 0 ? -1 : key.indexOf('}', open);
        return close > open + 1 ? Optional.of(key.substring(open + 1, close)) : Optional.empty();
    }
}
