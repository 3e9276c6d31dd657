package io.windlass.kernel.record;

import io.windlass.base.wire.Id128;
import io.windlass.kernel.endpoint.SharedTable;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The records of end users as the ports read them. Immutable.
 *
 * @param parts the records by their keys; a change copies only one part
 * @param settings those of the tenants that have changed theirs
 */
public record UserTable(
        long number,
        List<Map<Id128, User>> parts,
        @Since(UserSettings.FORMAT) List<UserSettings> settings) implements SharedTable {
    public static final UserTable EMPTY = new UserTable(0, List.of(Map.of()), List.of());

    /** The name of the record whose sign-out holds for all users of its tenant. */
    public static final String EVERYONE = "";

    /**
     * The record of a user who has signed out or has a rate.
     *
     * @param key the hash of tenant and name
     * @param validSinceMillis tokens that were issued earlier have ended
     * @param rate requests a second; 0 for the node's default
     */
    public record User(Id128 key, int tenant, long validSinceMillis, int rate) {}

    public Optional<User> find(Id128 key) {
        return Optional.ofNullable(
                parts.get(Math.floorMod(key.low(), parts.size())).get(key));
    }

    /** See {@link User#validSinceMillis}; 0 without a record. */
    public long validSinceMillis(Id128 key) {
        return find(key).map(User::validSinceMillis).orElse(0L);
    }
}
