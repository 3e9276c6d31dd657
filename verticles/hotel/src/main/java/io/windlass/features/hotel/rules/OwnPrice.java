package io.windlass.features.hotel.rules;

import io.windlass.features.wallet.orders.AmountType;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.record.Property;
import java.util.Optional;

/** The price that the hotel sets in a change. */
public record OwnPrice(
        @Property(
                value = "By the hotel: the price of a room in each coming night.",
                example = "90.00",
                type = AmountType.class)
        Optional<String> rate,

        @Property("By the hotel: whether rooms move to another type at their old price.")
        Optional<Boolean> freeUpgrade) {
    public static final OwnPrice NONE = new OwnPrice(Optional.empty(), Optional.empty());

    Optional<Answer> refusal(Denomination money) {
        return OwnerCommand.units(money, "rate", rate.orElse("0")) instanceof Read.Bad<Long> bad
                ? Optional.of(bad.why())
                : Optional.empty();
    }

    /** The minor units for a room that costs {@code usual} after the change, and was sold for {@code sold}. */
    public long of(long usual, long sold, Denomination money) {
        return rate.map(text -> money.units("rate", text).orElseThrow())
                .orElse(freeUpgrade.orElse(false) ? sold : usual);
    }
}
