package io.windlass.features.hotel.state;

import java.util.List;

/** The names of the webhook events that hotels send. */
public final class HotelWebhooks {
    public static final String PAID = "reservation.paid";
    public static final String CHANGED = "reservation.changed";
    public static final String CHECKED_IN = "reservation.checked_in";
    public static final String CHECKED_OUT = "reservation.checked_out";
    public static final String NO_SHOW = "reservation.no_show";
    public static final String CANCELLED = "reservation.cancelled";
    public static final String REFUNDED = "reservation.refunded";
    public static final String REFUND_FAILED = "reservation.refund_failed";
    public static final String DISPUTED = "reservation.disputed";
    public static final String CHARGED_BACK = "reservation.charged_back";
    public static final String PAYMENT_FAILED = "reservation.payment_failed";

    public static final List<String> ALL = List.of(
            PAID,
            CHANGED,
            CHECKED_IN,
            CHECKED_OUT,
            NO_SHOW,
            CANCELLED,
            REFUNDED,
            REFUND_FAILED,
            DISPUTED,
            CHARGED_BACK,
            PAYMENT_FAILED);

    private HotelWebhooks() {}
}
