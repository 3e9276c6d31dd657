package io.windlass.metrics.alertstore;

import io.windlass.kernel.answer.Rejection;

/** Reasons to refuse, in order of precedence. */
public enum AlertsRejection implements Rejection {
    VERSION_CHANGED(2_101, 409, "The entries were modified concurrently: read them again"),
    TOO_MANY_ENTRIES(2_102, 422, "There are too many entries of this kind: remove some first");

    private final Terms terms;

    AlertsRejection(int number, int status, String title) {
        this.terms = new Terms(number, status, Retry.NEVER, title);
    }

    @Override
    public Terms terms() {
        return terms;
    }
}
