package io.windlass.features.wallet.ledger;

import java.util.List;

/** The names of the wallet's business events. They are API and never change. */
public final class EventNames {
    public static final String TRANSFER_SUCCEEDED = "transfer.succeeded";
    public static final String TRANSFER_REJECTED = "transfer.rejected";
    public static final String TRANSFER_WITHDRAWN = "transfer.withdrawn";
    public static final String HOLD_PLACED = "hold.placed";
    public static final String HOLD_REJECTED = "hold.rejected";
    public static final String HOLD_CAPTURED = "hold.captured";
    public static final String HOLD_VOIDED = "hold.voided";
    public static final String HOLD_EXPIRED = "hold.expired";
    public static final String ACCOUNT_OPENED = "account.opened";
    public static final String ACCOUNT_LIMIT_CHANGED = "account.limit_changed";
    public static final String ACCOUNT_FROZEN = "account.frozen";
    public static final String ACCOUNT_UNFROZEN = "account.unfrozen";
    public static final String ACCOUNT_CLOSED = "account.closed";

    public static final List<String> ALL = List.of(
            TRANSFER_SUCCEEDED,
            TRANSFER_REJECTED,
            TRANSFER_WITHDRAWN,
            HOLD_PLACED,
            HOLD_REJECTED,
            HOLD_CAPTURED,
            HOLD_VOIDED,
            HOLD_EXPIRED,
            ACCOUNT_OPENED,
            ACCOUNT_LIMIT_CHANGED,
            ACCOUNT_FROZEN,
            ACCOUNT_UNFROZEN,
            ACCOUNT_CLOSED);

    private EventNames() {}
}
