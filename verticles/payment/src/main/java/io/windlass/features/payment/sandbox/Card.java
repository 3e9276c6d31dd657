package io.windlass.features.payment.sandbox;

import io.windlass.kernel.record.StoredCode;
import java.util.Optional;

/** The test cards of the sandbox. Only the constant is stored, never a card number. */
public enum Card implements StoredCode {
    /** The charge succeeds. */
    @Code(1)
    PAYS("4242424242424242"),
    /** The charge is declined. */
    @Code(2)
    DECLINED("4000000000000002"),
    /** The charge succeeds after the buyer confirms it. */
    @Code(3)
    ASKS("4000002760003184"),
    /** The charge succeeds, but the provider sends no answer. */
    @Code(4)
    TIMES_OUT("4000000000000077");

    private final String digits;

    Card(String digits) {
        this.digits = digits;
    }

    /** Finds a card by its number, ignoring spaces and hyphens. */
    public static Optional<Card> of(String number) {
        String plain = number.replaceAll("[ -]", "");
        for (Card card : values()) {
            if (card.digits.equals(plain)) {
                return Optional.of(card);
            }
        }
        return Optional.empty();
    }
}
