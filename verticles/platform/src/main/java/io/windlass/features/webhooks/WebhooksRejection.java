package io.windlass.features.webhooks;

import io.windlass.kernel.answer.Rejection;
import io.windlass.kernel.effect.Retry;

/** Reasons to refuse, in order of precedence. */
enum WebhooksRejection implements Rejection {
    WEBHOOK_NOT_FOUND(2_001, 404, "There is no webhook with this id"),
    DELIVERY_NOT_FOUND(2_002, 404, "The webhook has no such delivery"),
    MESSAGE_EXISTS_DIFFERENT(2_003, 409, "The id belongs to another message"),
    TOO_MANY_WEBHOOKS(2_004, 422, "There are 100 webhooks: remove one first");

    private final Terms terms;

    WebhooksRejection(int number, int status, String title) {
        this.terms = new Terms(number, status, Retry.NEVER, title);
    }

    @Override
    public Terms terms() {
        return terms;
    }
}
