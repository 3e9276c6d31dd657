package io.windlass.edge.request;

import io.windlass.edge.access.Caller;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Permission;
import java.util.Optional;

/** Refuses requests of authenticated callers, on every port. Any thread. */
public final class Gate {
    /** The answer to a caller whose key or token has ended while it was connected. */
    public static final Problem ENDED =
            Problem.of(ProblemKind.UNAUTHENTICATED, "the key or token has expired or was deleted");

    /** The answer to a caller that is {@link Caller#isInDoubt in doubt}. */
    public static final Problem IN_DOUBT = Problem.of(Unavailable.OUT_OF_SYNC);

    private static final long NANOS_PER_SECOND = 1_000_000_000;

    private Gate() {}

    /** The answer to a caller that is no longer {@link Caller#isValid valid}. */
    public static Problem invalid(Caller caller) {
        return caller.isInForce() ? IN_DOUBT : ENDED;
    }

    /** Returns a problem if the caller's token does not cover {@code path} and {@code query}. */
    public static Optional<Problem> refuse(Caller caller, String path, String query) {
        return caller.reach().covers(path, query)
                ? Optional.empty()
                : Optional.of(forbidden("the token is for "
                        + String.join(" and ", caller.reach().places())
                        + " only"));
    }

    /** Charges the caller's quota; returns a problem if it is exhausted or a grant is missing. */
    public static Optional<Problem> refuse(Caller caller, Permission permission) {
        Optional<Problem> why = checkRate(caller);
        return why.isPresent() ? why : permission.refusal(caller.principal()).map(Gate::forbidden);
    }

    /** The problem for a request that its sender has no right to. */
    public static Problem forbidden(String detail) {
        return Problem.of(ProblemKind.FORBIDDEN, detail);
    }

    /** Charges the caller's quota; returns a problem if it is exhausted. */
    public static Optional<Problem> checkRate(Caller caller) {
        long nanos = caller.quota().take();
        return nanos == 0 ? Optional.empty() : Optional.of(Problem.rateLimited((nanos - 1) / NANOS_PER_SECOND + 1));
    }
}
