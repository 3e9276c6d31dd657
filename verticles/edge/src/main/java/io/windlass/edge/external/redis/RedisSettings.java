package io.windlass.edge.external.redis;

import io.vertx.core.net.TrustOptions;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The Redis server to which scores are mirrored.
 *
 * @param server an address like {@code redis://127.0.0.1:6379}
 * @param prefix the prefix of all sorted set keys
 * @param trust the authorities of {@code rediss://}, if they are not just those of the JVM
 */
public record RedisSettings(String server, String prefix, Optional<TrustOptions> trust) {
    private static final Pattern ADDRESS = Pattern.compile("(\\w+://(?:.*@)?)(\\[.*]|[^:/?]*)(?::\\d+)?(.*)");

    /** Another node of the cluster, with the same login; an empty host is this one's. */
    RedisSettings at(String host, String port) {
        MatchResult own = ADDRESS.matcher(server).results().findFirst().orElseThrow();
        String name = host.contains(":") ? "[" + host + "]" : host;
        return new RedisSettings(
                own.group(1) + (name.isEmpty() ? own.group(2) : name) + ":" + port + own.group(3), prefix, trust);
    }

    /** The key of a tenant's set. */
    String key(int tenant, String set) {
        return prefix + (tenant == 0 ? "" : tenant + ":") + set;
    }
}
