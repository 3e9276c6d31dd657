package io.windlass.features.wallet.holds;

import io.windlass.base.wire.Timestamps;
import io.windlass.features.wallet.ledger.Described;
import io.windlass.features.wallet.ledger.Metadata;
import io.windlass.features.wallet.ledger.Remark;
import io.windlass.features.wallet.ledger.WalletFields;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.money.Currency;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;

/**
 * A hold as clients see it.
 *
 * @param hold the hold
 * @param status its state
 * @param why the reason if it was refused
 * @param money its currency
 * @param moment the position and time of that state
 */
public record HoldDocument(
        Hold hold,
        Hold.Status status,
        Optional<WalletRejection> why,
        Currency money,
        Moment moment,
        @Since(4) Optional<Remark> remark)
        implements Document {
    /** The members that every hold has. */
    public record Shown(
            @Property(example = "h-1") CommandId holdId,
            @Property Hold.Status status,
            @Property(example = "alice") String fromAccount,
            @Property(example = "bank", omitted = true) Optional<String> toAccount,
            @Described.Amount String amount,
            @Described.CurrencyCode String currency,
            @Described.ZeroAmount String captured,
            @Described.Amount String remaining,
            @Described.Time Optional<String> expiresAt,
            Described.At at,

            @Property(example = "order 17", max = 200, omitted = true)
            Optional<String> description,

            @Property(type = WalletFields.MetadataType.class, example = "{\"team\":\"red\"}", omitted = true)
            Optional<Metadata> metadata,

            @Property(example = "order-17", omitted = true) Optional<String> reference)
            implements RecordDocument {}

    public static HoldDocument of(Hold hold, Hold.Status status, Wallets state, Moment moment) {
        Currency money = state.currency(hold.terms().currency());
        return new HoldDocument(hold, status, Optional.empty(), money, moment, Optional.empty());
    }

    static HoldDocument refused(Hold hold, WalletRejection why, Wallets state, Moment moment) {
        Currency money = state.currency(hold.terms().currency());
        Hold empty = hold.less(0, hold.remaining());
        return new HoldDocument(empty, Hold.Status.REJECTED, Optional.of(why), money, moment, Optional.empty());
    }

    @Override
    public void write(DocumentWriter out) {
        Hold.Terms terms = hold.terms();
        Shown shown = new Shown(
                terms.holdId(),
                status,
                terms.from(),
                hold.hasReceiver() ? Optional.of(terms.to()) : Optional.empty(),
                money.format(terms.amount()),
                money.code(),
                money.format(hold.captured()),
                money.format(hold.remaining()),
                Optional.of(hold.expiresAtNanos())
                        .filter(nanos -> nanos != Hold.NEVER)
                        .map(Timestamps::format),
                new Described.At(moment),
                remark.map(Remark::description),
                remark.map(Remark::metadata),
                reference());
        shown.write(out);
        why.ifPresent(one -> out.text("code", one.code()));
    }

    /** The reference that a capture of these holds inherits; empty if they have none, or several. */
    public static Optional<String> sharedReference(List<HoldDocument> holds) {
        List<String> all = holds.stream()
                .flatMap(one -> one.reference().stream())
                .distinct()
                .toList();
        return all.size() == 1 ? Optional.of(all.get(0)) : Optional.empty();
    }

    public Optional<String> reference() {
        return remark.flatMap(Remark::reference);
    }

    /** A hold that has not ended, as the rows have it now. */
    public static HoldDocument open(Hold hold, Hold.Status status, Wallets state, Moment now) {
        return of(hold, status, state, now).with(Holds.of(state).remark(hold.id()));
    }

    public HoldDocument with(Optional<Remark> newRemark) {
        return new HoldDocument(hold, status, why, money, moment, newRemark);
    }
}
