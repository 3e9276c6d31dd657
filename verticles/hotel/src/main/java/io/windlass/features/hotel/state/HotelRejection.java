package io.windlass.features.hotel.state;

import io.windlass.features.hotel.state.Night.Terms;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Rejection;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.endpoint.Preconditions;
import java.util.List;

/** Reasons to refuse, in order of precedence. */
public enum HotelRejection implements Rejection {
    /** The hotel id is unknown. */
    HOTEL_NOT_FOUND(1_600, 404, Retry.NEVER, "There is no such hotel"),
    /** The room type is unknown. */
    ROOM_TYPE_NOT_FOUND(1_601, 404, Retry.NEVER, "The hotel has no such room type"),
    /** The id is unknown, or its draft expired over a day ago. */
    RESERVATION_NOT_FOUND(1_602, 404, Retry.NEVER, "There is no such reservation"),
    /** A hotel's currency cannot change. */
    HOTEL_EXISTS_DIFFERENT(1_603, 409, Retry.NEVER, "The currency does not match that of the hotel"),
    /** The hotel has the maximum number of room types. */
    ROOM_TYPES_EXHAUSTED(1_604, 409, Retry.NEVER, "A hotel has at most 200 room types"),
    /** The key was used for another draft. */
    IDEMPOTENCY_MISMATCH(1_605, 422, Retry.NEW_ID, "The Idempotency-Key was used for a different request"),
    /** A restriction forbids the stay. */
    RESTRICTED(1_606, 422, Retry.NEVER, "The hotel does not sell this stay"),
    /** Too few rooms are left. */
    SOLD_OUT(1_607, 422, Retry.LATER, "A night is sold out"),
    /** The hold has ended. */
    DRAFT_EXPIRED(1_608, 422, Retry.NEVER, "The draft reservation has expired: create a new one"),
    /** The reservation was cancelled. */
    ALREADY_CANCELLED(1_609, 422, Retry.NEVER, "The reservation was cancelled"),
    /** The money has not arrived yet. */
    PAYMENT_PENDING(1_610, 409, Retry.LATER, "The payment is in progress: try again"),
    /** The provider takes no refund of a disputed charge. */
    CHARGE_DISPUTED(1_611, 409, Retry.LATER, "The charge is disputed: cancel when the dispute has ended"),
    /** The action does not fit the status, which the member {@code reservation_status} names. */
    WRONG_STATUS(1_612, 409, Retry.NEVER, "The status of the reservation does not allow this"),
    /** The day of arrival lies ahead. */
    STAY_NOT_BEGUN(1_613, 409, Retry.LATER, "The day of arrival has not come at the hotel"),
    /** The day of departure is past. */
    STAY_ENDED(1_614, 409, Retry.NEVER, "The day of departure is past at the hotel"),
    /** The total differs from the one that the request expects. */
    PRICE_CHANGED(1_615, 409, Retry.NEVER, "The total is not the expected one"),
    /** The bill is full. */
    TOO_MANY_CHANGES(1_616, 409, Retry.NEVER, "The reservation has too many payments or lines: book another stay"),
    /** The card payment of a change ended without a charge. */
    CHANGE_NOT_PAID(1_617, 422, Retry.NEW_ID, "The change was not paid, and the reservation is as it was"),
    /** The tenant has gone live since the payment. */
    PAID_WITH_TEST_MONEY(1_620, 409, Retry.NEVER, "The stay was paid with test money: pay it again"),
    /** The user has reached {@link UnpaidRooms#MAX}. */
    TOO_MANY_UNPAID_ROOMS(1_623, 409, Retry.LATER, "A user holds at most 10 unpaid rooms of a hotel: pay or cancel"),
    /** Format 3 does not record whether an account had paid a stay that was cancelled without a refund. */
    PAYMENT_UNKNOWN(1_626, 409, Retry.NEVER, "The stay has no record of its payment: refund it by a transfer"),
    /** The stay has no credit with this id. */
    CREDIT_NOT_FOUND(1_627, 404, Retry.NEVER, "The reservation has no such credit");

    private final Terms terms;

    HotelRejection(int number, int status, Retry retry, String title) {
        this.terms = new Terms(number, status, retry, title);
    }

    @Override
    public Terms terms() {
        return terms;
    }

    /** The refusal of an action on a reservation that has another status. */
    public static Answer wrongStatus(Reservation.Status status) {
        return Answer.rejected(WRONG_STATUS, out -> out.text("reservation_status", status.word()));
    }

    /** These, and the refusal of a conditional write. */
    public static List<Rejection> all() {
        return Preconditions.withRefusal(values());
    }
}
