package io.windlass.edge.external.s3;

import io.windlass.edge.node.outbound.EgressSettings;
import java.net.URI;
import java.util.Optional;

/**
 * The way to an S3 service.
 *
 * @param endpoint its address; empty for that of Amazon in {@code region}
 * @param isPathStyle whether the bucket stands in the path, and not in the host name
 * @param key the access key id; with the empty text, the library searches its usual sources
 * @param token the session token of temporary credentials, or the empty text
 * @param egress the proxy and the authorities of servers
 */
public record S3Settings(
        Optional<URI> endpoint,
        String region,
        boolean isPathStyle,
        String key,
        String secret,
        String token,
        EgressSettings egress) {
    /** Omits the credentials. */
    @Override
    public String toString() {
        return endpoint.map(URI::toString).orElse("Amazon S3 in " + region);
    }
}
