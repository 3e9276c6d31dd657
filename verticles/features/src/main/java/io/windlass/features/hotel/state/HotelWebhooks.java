package io.windlass.features.hotel.state;

import java.util.List;

/** The names of the webhook events that hotels send. */
public final class HotelWebhooks {
    public static final String PAID = "reservation.paid";
    public static final String CANCELLED = "reservation.cancelled";
    public static final String REFUNDED = "reservation.refunded";
    public static final String REFUND_FAILED = "reservation.refund_failed";
    public static final String DISPUTED = "reservation.disputed";
    public static final String CHARGED_BACK = "reservation.charged_back";

    public static final List<String> ALL =
            List.of(PAID, CANCELLED, REFUNDED, REFUND_FAILED, DISPUTED, CHARGED_BACK);

    private HotelWebhooks() {}
}
