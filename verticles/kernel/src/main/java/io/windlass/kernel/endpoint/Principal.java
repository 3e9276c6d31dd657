package io.windlass.kernel.endpoint;

import io.windlass.kernel.endpoint.Endpoint.Scope;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The sender of a request, with its rights. Immutable.
 *
 * @param tenant the tenant whose data it can access, a u32
 * @param keyId the id of its key, or of the key that made its token; empty if there is none
 * @param user the end user that a token is limited to
 * @param expiresAtMillis since 1970; {@link #NEVER} if it does not expire
 */
public record Principal(
        Kind kind, int tenant, String keyId, List<Grant> grants, Optional<String> user, long expiresAtMillis) {
    /** The tenant that owns the node. */
    public static final int OWNER = 0;

    /** The expiry of credentials that have none. */
    public static final long NEVER = Long.MAX_VALUE;

    private static final List<Grant> ALL =
            Stream.of(Scope.values()).map(Grant::of).toList();

    /** The kinds of credential. */
    public enum Kind {
        /** A partition that calls its own node. */
        NODE,
        /** A client without credentials. */
        ANONYMOUS,
        /** A server with an API key. */
        KEY,
        /** A page or a phone with a token. */
        TOKEN
    }

    /** A principal that has every scope and no key. */
    public static Principal unrestricted(Kind kind, int tenant) {
        return new Principal(kind, tenant, "", ALL, Optional.empty(), NEVER);
    }

    /** Whether it has the scope {@code operate} in the owner's tenant. */
    public boolean isOwner() {
        return tenant == OWNER && grants.contains(Grant.of(Scope.OPERATE));
    }

    /** Whether it may do {@code action} on some names of {@code system}. */
    public boolean maySome(String system, Scope action) {
        for (Grant grant : grants) {
            if (grant.allows(system, action)) {
                return true;
            }
        }
        return false;
    }

    /** Whether it may do {@code action} on {@code name}; the empty name stands for all names. */
    public boolean may(String system, Scope action, String name) {
        for (Grant grant : grants) {
            if (grant.allows(system, action) && name.startsWith(grant.prefix())) {
                return true;
            }
        }
        return false;
    }

    /** Whether it may do {@code action} on each of {@code names}, or on all if there are none. */
    public boolean may(String system, Scope action, List<String> names) {
        return may(system, action, "")
                || (!names.isEmpty() && names.stream().allMatch(name -> may(system, action, name)));
    }

    /** Whether one of its grants allows everything that {@code wanted} does. */
    public boolean has(Grant wanted) {
        return grants.stream().anyMatch(grant -> grant.covers(wanted));
    }
}
