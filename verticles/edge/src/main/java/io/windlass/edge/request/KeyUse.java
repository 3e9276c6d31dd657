package io.windlass.edge.request;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Rejected;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.idempotency.KeyNote;
import io.windlass.kernel.idempotency.KeyNote.KeyState;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The rules by which a writing route obeys {@code Idempotency-Key}.
 *
 * @param id the member that the key supplies. A route with one answers retries itself, so the key is only bound
 * @param isRepeatable whether a request whose outcome is unknown may be executed again
 */
public record KeyUse(Optional<String> id, boolean isBatch, boolean isRepeatable) {
    public static final String HEADER = "Idempotency-Key";

    /** An attempt without an end counts as interrupted after this time, which outlasts a long poll. */
    private static final long ATTEMPT_MILLIS = 60_000;

    private static final Pattern VALID_ITEM = Pattern.compile("\"status\":\"(?!MALFORMED)");

    /** The fate of a request whose key has a note. */
    public enum KeyVerdict {
        /** It is executed if it logs the next note. */
        CLAIM,
        /** It is executed, and its id finds the first outcome. */
        PASS,
        REPLAY,
        MISMATCH,
        /** Another attempt is running. */
        WAIT,
        /** Another attempt may have been executed. */
        LOST
    }

    /** The rules of a route without an id. */
    public static KeyUse plain(boolean isRepeatable) {
        return new KeyUse(Optional.empty(), false, isRepeatable);
    }

    /** The rules of an endpoint; empty if it only reads. */
    public static Optional<KeyUse> of(Endpoint<?> endpoint) {
        if (endpoint.verb() instanceof Verb.Batch<?> batch) {
            return Optional.of(new KeyUse(batch.item().id().map(Field::name), true, endpoint.isRepeatable()));
        }
        return endpoint.method() == Endpoint.Method.GET || endpoint.verb() instanceof Verb.Ask<?>
                ? Optional.empty()
                : Optional.of(new KeyUse(endpoint.id().map(Field::name), false, endpoint.isRepeatable()));
    }

    /**
     * Whether the answer to a command that has carried its claim needs no further note. After any other answer the key
     * is claimed alone, which finds out whose it is, and the request is executed again.
     */
    public static boolean isLast(Answer answer) {
        if (answer instanceof Unavailable why) {
            return why.reason() == Unavailable.Reason.NO_LEADER
                    || why.reason() == Unavailable.Reason.LEADER_CHANGED
                    || why.reason() == Unavailable.Reason.OUTCOME_UNKNOWN
                    || why.reason() == Unavailable.Reason.FAILED;
        }
        return answer instanceof Answer.Accepted
                || (answer instanceof Rejected no && no.rejection().isFinal());
    }

    /** Judges an attempt by the last note of its key. */
    public KeyVerdict judge(KeyNote last, KeyNote.KeyAttempt attempt) {
        if (last.state() == KeyState.FREE) {
            return KeyVerdict.CLAIM;
        }
        if (!last.attempt().request().equals(attempt.request())) {
            return KeyVerdict.MISMATCH;
        }
        if (id.isPresent()) {
            return KeyVerdict.PASS;
        }
        if (last.state() == KeyState.ANSWERED) {
            return KeyVerdict.REPLAY;
        }
        if (last.state() == KeyState.BEGUN
                && attempt.timeMillis() - last.attempt().timeMillis() < ATTEMPT_MILLIS) {
            return KeyVerdict.WAIT;
        }
        return isRepeatable ? KeyVerdict.CLAIM : KeyVerdict.LOST;
    }

    /**
     * The state in which an answer leaves the key; {@code BEGUN} needs no further note.
     *
     * @param isFirst false if an earlier attempt may have changed something
     */
    public KeyState after(int status, String body, boolean isFirst) {
        boolean isRefused = status / 100 == 4
                ? !body.contains("\"outcome\":\"" + ProblemKind.REJECTED)
                : isBatch && status == 200 && !VALID_ITEM.matcher(body).find();
        if (id.isPresent()) {
            // A 503 frees nothing, since a duplicate may have passed meanwhile.
            return isRefused ? KeyState.FREE : KeyState.BEGUN;
        }
        if (isRefused || status == 503 || status == 507) {
            return isFirst ? KeyState.FREE : KeyState.UNDECIDED;
        }
        boolean isPending = isBatch ? body.contains("\"http_status\":5") : status == 202 && !body.isEmpty();
        return isPending || status >= 500 ? KeyState.UNDECIDED : KeyState.ANSWERED;
    }
}
