package io.windlass.features.friends.state;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.table.Key;

/**
 * Two users, ordered by id. The first user's partition owns their friendship.
 *
 * @param first the lower id
 * @param second the higher one
 */
public record Pair(@Tenant int tenant, String first, String second) {
    private static final int CAPACITY = 64;

    /** Creates a pair from two ids in either order. */
    public static Pair of(int tenant, String one, String other) {
        return one.compareTo(other) < 0 ? new Pair(tenant, one, other) : new Pair(tenant, other, one);
    }

    /** The user who is not {@code user}. */
    public String other(String user) {
        return first.equals(user) ? second : first;
    }

    public Id128 firstKey() {
        return Hashes.ofTenantText(tenant, first);
    }

    public Id128 secondKey() {
        return Hashes.ofTenantText(tenant, second);
    }

    public Key key() {
        return Key.of(firstKey(), secondKey());
    }

    /** The route to the partition that owns the friendship. */
    public Route toFirst() {
        return Route.whole(tenant, first);
    }

    /** The route to the partition that keeps the copy. */
    public Route toSecond() {
        return Route.whole(tenant, second);
    }

    public byte[] toBytes() {
        return new Sink(CAPACITY).u32(tenant).text(first).text(second).toBytes();
    }

    public static Pair read(byte[] bytes) {
        Source source = new Source(bytes);
        return new Pair(source.u32(), source.text(), source.text());
    }
}
