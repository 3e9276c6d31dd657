package io.windlass.edge.access;

import io.windlass.kernel.endpoint.Principal;

/** The record of administrative actions. Any thread. */
@FunctionalInterface
public interface AuditTrail {
    /** Records nothing. */
    AuditTrail NONE = (caller, action, status, then) -> then.run();

    /**
     * Records an action.
     *
     * @param status the status of its answer, as in HTTP
     * @param then runs once on the calling event loop, or on another if there is none, when the
     *     record is durable or has failed
     */
    void record(Principal caller, String action, int status, Runnable then);
}
