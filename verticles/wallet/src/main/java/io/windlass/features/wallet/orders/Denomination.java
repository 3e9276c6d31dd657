package io.windlass.features.wallet.orders;

import io.windlass.base.wire.Decimals;
import io.windlass.features.wallet.accounts.Iso4217;
import io.windlass.features.wallet.ledger.Catalog;
import io.windlass.features.wallet.money.Amounts;
import io.windlass.features.wallet.money.Currency;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import java.util.Optional;

/**
 * An immutable view of a currency for other features, which store amounts in minor units.
 *
 * @param currency its number in every partition
 * @param code for example {@code USD}
 * @param scale decimal places
 */
public record Denomination(int currency, String code, int scale) {
    /** Looks up {@code code}; reports an error for {@code field} if the currency is unknown. */
    public static Read<Denomination> of(Request request, String field, String code) {
        Optional<Currency> found = request.shared(Catalog.class).find(code);
        return found.isPresent()
                ? Read.good(
                        new Denomination(found.get().number(), code, found.get().scale()))
                : Read.bad(Amounts.UNKNOWN_CURRENCY, field, code + " is not a known currency");
    }

    static Denomination of(Currency currency) {
        return new Denomination(currency.number(), currency.code(), currency.scale());
    }

    /** A currency of ISO 4217, for code that has no request. */
    public static Optional<Denomination> ofIso(String code) {
        return Iso4217.find(code).map(found -> new Denomination(found.number(), code, found.scale()));
    }

    /** The field type of amounts: decimal text, which {@link #units} converts. */
    public static FieldType<String> amounts() {
        return Amounts.text();
    }

    /**
     * Converts {@code text} to minor units, 0 or more; fails on excess decimal places or overflow.
     */
    public Read<Long> units(String field, String text) {
        return Amounts.orZero(field, text, Currency.of(currency, code, 0, scale, 0, 0));
    }

    /** Writes minor units as text. */
    public String format(long units) {
        return Decimals.format(units, scale);
    }
}
