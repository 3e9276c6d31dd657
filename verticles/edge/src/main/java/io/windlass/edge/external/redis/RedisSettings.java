package io.windlass.edge.external.redis;

import io.vertx.core.net.TrustOptions;
import java.util.Optional;

/**
 * The Redis server to which scores are mirrored.
 *
 * @param server an address like {@code redis://127.0.0.1:6379}
 * @param prefix the prefix of all sorted set keys
 * @param trust the authorities of {@code rediss://}, if they are not just those of the JVM
 */
public record RedisSettings(String server, String prefix, Optional<TrustOptions> trust) {
    /** The key that stores a partition's last mirrored sequence; it cannot collide with a set. */
    String position(int partition) {
        return prefix + "partition/" + partition;
    }

    /** The key of the sorted set that lists the fully mirrored partitions. */
    String complete() {
        return prefix + "complete";
    }

    /** The key of a tenant's set. */
    String key(int tenant, String set) {
        return prefix + (tenant == 0 ? "" : tenant + ":") + set;
    }
}
