package io.windlass.features.wallet.ledger;

import io.windlass.base.wire.Timestamps;
import io.windlass.features.wallet.money.Currency;
import io.windlass.features.wallet.standing.Balances;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.rule.Moment;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** The properties that several of the wallet's requests and answers share. */
public interface Described {
    String CODE = "^[A-Z][A-Z0-9]{2,11}$";
    String AMOUNT = "^-?[0-9]+(\\.[0-9]{1,9})?$";

    /** An amount or a balance as decimal text. */
    @Retention(RetentionPolicy.RUNTIME)
    @Property(pattern = AMOUNT, example = "25.00")
    @interface Amount {}

    /** An amount whose example is zero. */
    @Retention(RetentionPolicy.RUNTIME)
    @Property(pattern = AMOUNT, example = "0.00")
    @interface ZeroAmount {}

    /** The code of a currency. */
    @Retention(RetentionPolicy.RUNTIME)
    @Property(pattern = CODE, max = 12, example = "USD")
    @interface CurrencyCode {}

    /** The number of a partition as text. */
    @Retention(RetentionPolicy.RUNTIME)
    @Property(pattern = "^[0-9]+$", example = "1")
    @interface Partition {}

    /** The position of an event. */
    @Retention(RetentionPolicy.RUNTIME)
    @Property(pattern = "^[0-9]+:[0-9]+$", example = "1:18")
    @interface Position {}

    /** A time in UTC with nine digits. */
    @Retention(RetentionPolicy.RUNTIME)
    @Property(
            pattern = "^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}\\.[0-9]{9}Z$",
            example = "2026-11-22T09:00:00.000000001Z")
    @interface Time {}

    /** A time in a request, in any form of RFC 3339. */
    @Retention(RetentionPolicy.RUNTIME)
    @Property(example = "2026-11-22T09:00:00Z")
    @interface AskedTime {}

    /** The day at whose end a request wants the books. */
    @Retention(RetentionPolicy.RUNTIME)
    @Property(value = "Counts the movements whose value date is this day or an earlier one.", example = "2026-01-31")
    @interface AskedDay {}

    /** The id of an account in a request. */
    @Retention(RetentionPolicy.RUNTIME)
    @Property(example = "alice", code = WalletFields.INVALID_ID, missingCode = FieldType.INVALID_FIELD, sought = true)
    @interface AccountName {}

    /** The id of a transfer in a request. */
    @Retention(RetentionPolicy.RUNTIME)
    @Property(example = "t-1", code = WalletFields.INVALID_ID, sought = true)
    @interface TransferName {}

    /** The id of a hold in a request. */
    @Retention(RetentionPolicy.RUNTIME)
    @Property(example = "h-1", code = WalletFields.INVALID_ID, sought = true)
    @interface HoldName {}

    /** The beginning of the ids of accounts. */
    @Retention(RetentionPolicy.RUNTIME)
    @Property(example = "al", max = 256)
    @interface Prefix {}

    /** The position and the time of an event. */
    record At(@Position String position, @Time String time) {
        public At(Moment moment) {
            this(moment.position(), Timestamps.format(moment.timeNanos()));
        }
    }

    /** The balances of an account, or their sums over its stripes. */
    record Funds(
            @Amount String posted,
            @ZeroAmount String held,
            @ZeroAmount String incoming,
            @Amount String available,
            @Property(min = 1, example = "2") long version) {
        Funds(Currency currency, Balances standing) {
            this(
                    currency.format(standing.posted()),
                    currency.format(standing.held()),
                    currency.format(standing.incoming()),
                    currency.format(standing.available()),
                    standing.version());
        }
    }

    /** The answer to a question about a balance. */
    record Balance(
            @Property(example = "alice") String accountId,
            @CurrencyCode String currency,
            Funds funds,
            At at) implements RecordDocument {}
}
