package io.windlass.features.webhooks;

import io.windlass.kernel.rule.Moment;

/** The copies of wallet events that format 3 logged for webhooks without a cursor. */
final class Subscribers {
    static final String COPY = "wallet-";

    private Subscribers() {}

    /** The message id of a wallet event. It names the time too, since a restored node uses positions again. */
    static String copyId(Moment moment, int row) {
        return COPY + moment.position() + "." + row + "-" + moment.timeNanos();
    }
}
