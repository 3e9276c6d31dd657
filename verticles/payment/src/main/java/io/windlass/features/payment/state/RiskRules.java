package io.windlass.features.payment.state;

import io.windlass.base.wire.Urls;
import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.wallet.orders.AmountType;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Tenant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The risk rules of a tenant. Each new payment passes them before it is sent to the provider. */
public record RiskRules(
        @Tenant int tenant,

        @Property(value = "Buyers whose payments are rejected.", max = 200, defaultValue = "[]", example = "u9")
        List<String> blockedBuyers,

        @Property(value = "The largest payment in each currency.", max = 50, defaultValue = "[]")
        List<AmountLimit> amountLimits,

        @Property(value = "The most payments that a buyer may open in an hour.", example = "100", min = 1)
        Optional<Integer> paymentsPerHour,

        @Property(
                value = "A risk service that must approve each payment.",
                example = "https://risk.example/check",
                max = PaymentSettings.URL_CHARS_MAX,
                pattern = PaymentSettings.URL_PATTERN + "|" + Urls.WITH_LOGIN)
        Optional<String> serviceUrl)
        implements RecordDocument {
    static final RecordTable<Integer, RiskRules> ROWS =
            RecordTable.of("payment-risk-rules", Integer.class, RiskRules.class);

    /** The largest payment in a currency. */
    public record AmountLimit(
            @Property(value = "The currency.", example = "USD")
            String currency,

            @Property(value = "The amount.", example = "5000.00", type = AmountType.class)
            String amount) {
        boolean isExceeded(Denomination money, long units) {
            return currency.equals(money.code())
                    && money.units("amount", amount) instanceof Read.Good<Long> limit
                    && units > limit.value();
        }
    }

    /** These rules as answers show them: without the password of the service. */
    public RiskRules masked() {
        return withUrl(Urls::masked);
    }

    public RiskRules withUrl(UnaryOperator<String> change) {
        return new RiskRules(tenant, blockedBuyers, amountLimits, paymentsPerHour, serviceUrl.map(change));
    }

    public static RiskRules none(int tenant) {
        return new RiskRules(tenant, List.of(), List.of(), Optional.empty(), Optional.empty());
    }

    public boolean blocks(String buyer) {
        return blockedBuyers.stream().map(String::strip).anyMatch(buyer.strip()::equalsIgnoreCase);
    }
}
