package io.windlass.kernel.answer;

import java.util.Locale;

/**
 * A reason to refuse, one constant of a feature's enum in order of precedence.
 *
 * <p>The constant's name in lower case with hyphens is the error code of the API, forever.
 */
public interface Rejection {
    /** The constant's name; every enum has it. */
    String name();

    /** The terms of the refusal. */
    Terms terms();

    /** See {@link Terms}. */
    default int number() {
        return terms().number();
    }

    /** See {@link Terms}. */
    default int status() {
        return terms().status();
    }

    /** See {@link Terms}. */
    default Retry retry() {
        return terms().retry();
    }

    /** See {@link Terms}. */
    default String title() {
        return terms().title();
    }

    /** Whether the refusal is logged as the permanent outcome of the command's id. */
    default boolean isFinal() {
        return false;
    }

    /** Whether only some commands log the refusal. Their answers alone have members, which name the logged event. */
    default boolean isSometimesFinal() {
        return false;
    }

    /** The error code, for example {@code insufficient-funds}. */
    default String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /**
     * The presentation of a refusal to clients.
     *
     * @param number the code in the result of a packed command: below 1,024 for generic refusals,
     *     otherwise unique across all features; never reused
     * @param status the HTTP status it is shown with: 403, 404, 409, 410, 422 or 501
     * @param retry what the client should do
     * @param title a one-line description
     */
    record Terms(int number, int status, Retry retry, String title) {}

    /** The advice to a client after a refusal. */
    enum Retry {
        /** Do not retry: the same request will always be refused. */
        NEVER,
        /** Send the same request with the same id again. */
        SAME_ID,
        /** Retry as a new command with a new id. */
        NEW_ID,
        /** Try later. */
        LATER;

        /** The word in the problem document. */
        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }
}
