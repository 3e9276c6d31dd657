package io.windlass.metrics.alerting.template;

/** A template cannot be parsed or evaluated. */
public final class TemplateException extends RuntimeException {

    private static final long serialVersionUID = 1;

    TemplateException(String message) {
        super(message, null, false, false);
    }
}
