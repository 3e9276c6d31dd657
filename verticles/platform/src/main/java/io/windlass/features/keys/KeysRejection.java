package io.windlass.features.keys;

import io.windlass.kernel.answer.Rejection;

/** Reasons to refuse, in order of precedence. */
enum KeysRejection implements Rejection {
    KEY_NOT_FOUND(2_901, 404, "The log has no key with this id; keys of the settings are not listed"),
    KEY_EXISTS(2_902, 409, "The id that was drawn belongs to another key: send the request again"),
    EXPIRY_IN_THE_PAST(2_903, 422, "expires_at is in the past"),
    EXPIRY_EXTENDED(2_904, 422, "A key cannot be made to last longer: make a new one"),
    TOO_MANY_KEYS(2_905, 422, "The tenant has 1,000 keys: delete one first");

    private final Terms terms;

    KeysRejection(int number, int status, String title) {
        this.terms = new Terms(number, status, Retry.NEVER, title);
    }

    @Override
    public Terms terms() {
        return terms;
    }
}
