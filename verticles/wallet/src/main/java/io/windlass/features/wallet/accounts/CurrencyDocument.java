package io.windlass.features.wallet.accounts;

import io.windlass.features.wallet.ledger.Described;
import io.windlass.features.wallet.money.Currency;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.StoredCode;
import java.util.Locale;
import java.util.Optional;

/** A currency as clients see it. */
public record CurrencyDocument(
        @Described.CurrencyCode String code,
        @Property(pattern = "^[0-9]{3}$", example = "840") Optional<String> numeric,
        @Property(max = 9, example = "2") int scale,
        @Property(min = 1, max = 100, example = "US Dollar") String name,
        @Property Status status)
        implements RecordDocument {
    /** Currencies are never withdrawn. */
    public enum Status implements StoredCode {
        @Code(1)
        ACTIVE
    }

    public static CurrencyDocument of(Currency currency, String name) {
        Optional<String> numeric = currency.numeric() == 0
                ? Optional.empty()
                : Optional.of(String.format(Locale.ROOT, "%03d", currency.numeric()));
        return new CurrencyDocument(currency.code(), numeric, currency.scale(), name, Status.ACTIVE);
    }
}
