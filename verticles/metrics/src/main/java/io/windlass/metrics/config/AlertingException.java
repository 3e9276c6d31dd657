package io.windlass.metrics.config;

import io.windlass.edge.request.Problem;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Rejected;
import io.windlass.kernel.answer.Unavailable;
import java.util.Optional;

/** A refused request and its HTTP status. */
public final class AlertingException extends RuntimeException {

    private static final long serialVersionUID = 1;
    private static final int INVALID = 400;
    private static final int UNKNOWN = 404;
    private static final int UNAVAILABLE = 503;

    private final int status;
    private final transient Optional<Unavailable> outage;

    private AlertingException(int status, String message) {
        this(status, message, Optional.empty());
    }

    private AlertingException(int status, String message, Optional<Unavailable> outage) {
        super(message, null, false, false);
        this.status = status;
        this.outage = outage;
    }

    public static AlertingException invalid(String message) {
        return new AlertingException(INVALID, message);
    }

    public static AlertingException unknown(String message) {
        return new AlertingException(UNKNOWN, message);
    }

    public static AlertingException unavailable(String message) {
        return new AlertingException(UNAVAILABLE, message);
    }

    /** The exception for an answer of the log other than a success. */
    public static AlertingException of(Answer refusal) {
        Problem problem = Problem.of(refusal);
        return new AlertingException(
                problem.status(),
                refusal instanceof Rejected ? problem.kind().title() : problem.detail(),
                refusal instanceof Unavailable why ? Optional.of(why) : Optional.empty());
    }

    public int status() {
        return status;
    }

    /** The failure of the log, if the request is not at fault. */
    public Optional<Unavailable> outage() {
        return outage;
    }
}
