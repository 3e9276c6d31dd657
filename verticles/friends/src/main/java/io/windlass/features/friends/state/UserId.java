package io.windlass.features.friends.state;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Id128;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.record.PartitionKey;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.Tenant;

/** Identifies a user. */
public record UserId(
        @Tenant int tenant,

        @PartitionKey @PartitionKey.Whole @Property(value = "The user.", example = "u1")
        String userId) {
    /** The hash that identifies the user in friendships and signals. */
    public Id128 key() {
        return Hashes.ofTenantText(tenant, userId);
    }

    /** The index of the partition that the user belongs to. */
    public int home(int partitions, int wholeFrom) {
        return route().partition(partitions, wholeFrom).orElseThrow();
    }

    /** The route to the user's partition. */
    public Route route() {
        return Route.whole(tenant, userId);
    }
}
