package io.windlass.features.hotel.rules;

import io.windlass.features.hotel.state.HotelRejection;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.wallet.orders.AmountType;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.rule.CommandId;
import java.util.Optional;

/** The request for a change of a reservation. */
public record RequestedChange(
        Reservation.Id reservation,

        @Property(
                value = "Your id of the change, unique among all reservations; repeating it returns its outcome.",
                example = "change-1")
        CommandId changeId,

        Rebooking.Wish wish,

        @Property(value = "The wallet account that pays a higher price.", example = "alice")
        Optional<String> accountId,

        @Property(
                value = "The URL that the guest returns to after paying by card.",
                example = "https://hotel.example/thanks",
                max = PaymentSettings.URL_CHARS_MAX,
                pattern = PaymentSettings.RETURN_PATTERN)
        Optional<String> returnUrl,

        @Property(value = "The total that the guest has agreed to.", example = "450.00", type = AmountType.class)
        Optional<String> expectedTotal) {
    /** The refusal of a total that is not the expected one. */
    public Optional<Answer> unexpected(Denomination money, long total) {
        Read<Long> expected = money.units("expected_total", expectedTotal.orElse("0"));
        if (expected instanceof Read.Bad<Long> bad) {
            return Optional.of(bad.why());
        }
        return expectedTotal
                .filter(any -> expected.orElseThrow() != total)
                .map(any ->
                        Answer.rejected(HotelRejection.PRICE_CHANGED, out -> out.text("total", money.format(total))));
    }
}
