package io.windlass.metrics.alerting;

/** A refused request and its HTTP status. */
public final class AlertingException extends RuntimeException {

    private static final long serialVersionUID = 1;
    private static final int INVALID = 400;
    private static final int UNKNOWN = 404;
    private static final int UNAVAILABLE = 503;

    private final int status;

    private AlertingException(int status, String message) {
        super(message, null, false, false);
        this.status = status;
    }

    static AlertingException invalid(String message) {
        return new AlertingException(INVALID, message);
    }

    static AlertingException unknown(String message) {
        return new AlertingException(UNKNOWN, message);
    }

    static AlertingException unavailable(String message) {
        return new AlertingException(UNAVAILABLE, message);
    }

    static AlertingException of(int status, String message) {
        return new AlertingException(status, message);
    }

    public int status() {
        return status;
    }
}
