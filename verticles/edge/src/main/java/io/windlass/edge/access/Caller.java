package io.windlass.edge.access;

import io.windlass.kernel.endpoint.Principal;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** The authenticated sender of a request or of a connection. Any thread. */
public final class Caller {
    private final Principal principal;
    private final Quota quota;
    private final AllowedPaths reach;
    private final KeyLog log;
    private volatile Lease lease;

    /**
     * The time for which credentials hold.
     *
     * @param token the text of the token; empty for a key
     * @param isInForce whether the key behind them is unchanged
     * @param source the log that can end them; {@link KeyLog#NONE} for a key of the settings
     */
    record Lease(String token, long expiresAtMillis, BooleanSupplier isInForce, KeyLog source) {}

    Caller(Principal principal, Quota quota, AllowedPaths reach, KeyLog log, Lease lease) {
        this.principal = principal;
        this.quota = quota;
        this.reach = reach;
        this.log = log;
        this.lease = lease;
    }

    /** The node itself, when a partition calls it on behalf of {@code tenant}. */
    public static Caller node(int tenant) {
        return new Caller(
                Principal.unrestricted(Principal.Kind.NODE, tenant),
                Quota.UNLIMITED,
                AllowedPaths.ANYWHERE,
                KeyLog.NONE,
                new Lease("", Principal.NEVER, () -> true, KeyLog.NONE));
    }

    /** Its tenant and rights. */
    public Principal principal() {
        return principal;
    }

    /** The tenant whose data it can access, a u32; 0 if the node has no keys. */
    public int tenant() {
        return principal.tenant();
    }

    /** Its rate limit. */
    public Quota quota() {
        return quota;
    }

    /** The paths it may use. */
    public AllowedPaths reach() {
        return reach;
    }

    /** Whether it has shown no key to a node that needs one. */
    public boolean lacksKey() {
        return principal.grants().isEmpty() && principal.kind() == Principal.Kind.ANONYMOUS;
    }

    /**
     * Whether its credentials are known to hold. A connection asks for each request, and while it is idle.
     */
    public boolean isValid() {
        return isInForce() && !isInDoubt();
    }

    /** Whether this node may have missed the end of its credentials. The client should then try another node. */
    public boolean isInDoubt() {
        return lease.source.isStale();
    }

    /** Whether this node knows of no end of its credentials. */
    public boolean isInForce() {
        Lease now = lease;
        return (now.expiresAtMillis == Principal.NEVER || log.nowMillis() < now.expiresAtMillis)
                && now.isInForce.getAsBoolean();
    }

    /** The end of its credentials, in milliseconds since 1970. */
    public long expiresAtMillis() {
        return lease.expiresAtMillis;
    }

    /** The text of the token that it holds; empty for a key. */
    String token() {
        return lease.token;
    }

    /**
     * Goes on under the credentials of {@code next}. Returns false, and changes nothing, unless
     * they have the same rights: what this caller has begun was allowed by those.
     */
    public boolean renew(Caller next) {
        boolean isAlike = isAlike(next);
        if (isAlike) {
            lease = next.lease;
        }
        return isAlike;
    }

    boolean isAlike(Caller other) {
        Principal theirs = other.principal;
        return principal.kind() == theirs.kind()
                && principal.tenant() == theirs.tenant()
                && principal.user().equals(theirs.user())
                && Set.copyOf(principal.grants()).equals(Set.copyOf(theirs.grants()))
                && reach.equals(other.reach);
    }

    /**
     * Adds an action to the audit trail if the caller has credentials, then runs {@code then} on this
     * loop.
     */
    public void record(String action, int status, Runnable then) {
        boolean wasExecuted = status != 429 && status != 503;
        if (wasExecuted && (principal.kind() == Principal.Kind.KEY || principal.kind() == Principal.Kind.TOKEN)) {
            log.record(principal, action, status, then);
        } else {
            then.run();
        }
    }
}
