package io.windlass.kernel.effect;

/**
 * The answer to a {@link OutboundCall}. Immutable.
 *
 * @param status the HTTP status; {@link #NONE} if no response arrived, in which case the outcome is
 *     unknown
 * @param members the members of the body, if it is a JSON object
 * @param trouble the reason why no response arrived; empty if one did
 * @param retryAfterSeconds the pause that the header {@code Retry-After} asks for; 0 if there is
 *     none
 */
public record CallResult(int status, JsonMembers members, String trouble, long retryAfterSeconds) {
    /** The status of a call that was not answered. */
    public static final int NONE = 0;

    /** The result of a call that got a response. */
    public static CallResult of(int status, JsonMembers members) {
        return new CallResult(status, members, "", 0);
    }

    /** The result of a call that got no response. */
    public static CallResult failed(String trouble) {
        return new CallResult(NONE, JsonMembers.NONE, trouble, 0);
    }

    /** Whether the status is 2xx. */
    public boolean isSuccess() {
        return status >= 200 && status < 300;
    }

    /** Whether the status is a permanent client error, so that a retry is pointless. */
    public boolean isRefusal() {
        return status >= 400 && status < 500 && status != 408 && status != 425 && status != 429;
    }

    /** Whether the receiver has said that the URL is gone for good. */
    public boolean isGone() {
        return status == 410;
    }

    /** A short description of the outcome. */
    public String words() {
        return status == NONE ? trouble : "status " + status;
    }
}
