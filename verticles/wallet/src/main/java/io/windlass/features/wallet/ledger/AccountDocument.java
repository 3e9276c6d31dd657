package io.windlass.features.wallet.ledger;

import io.windlass.base.wire.Timestamps;
import io.windlass.features.wallet.money.Currency;
import io.windlass.features.wallet.standing.AccountKind;
import io.windlass.features.wallet.standing.AccountProfile;
import io.windlass.features.wallet.standing.AccountState;
import io.windlass.features.wallet.standing.Balances;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;

/**
 * An account as clients see it.
 *
 * @param accountId its id
 * @param profile the immutable fields
 * @param currency its currency
 * @param standing the state and balances, with the version that clients see
 * @param metadata client-defined strings
 * @param lastPosition the position of its latest event
 */
public record AccountDocument(
        String accountId,
        AccountProfile profile,
        Currency currency,
        Balances standing,
        Metadata metadata,
        String lastPosition)
        implements Document {
    /** The members of the answer. */
    public record Shown(
            @Property(example = "alice") String accountId,
            @Described.CurrencyCode String currency,
            @Property AccountKind kind,
            @Property AccountState state,
            @Described.ZeroAmount String overdraftLimit,
            Described.Funds funds,
            @Described.Time String openedAt,
            @Described.Position String lastPosition,

            @Property(type = WalletFields.MetadataType.class, example = "{\"team\":\"red\"}")
            Metadata metadata,

            @Property(min = 2, example = "4", omitted = true)
            Optional<Long> stripes)
            implements RecordDocument {}

    /** The account with {@code standing}, which the event at {@code sequence} has left. */
    public static AccountDocument of(
            Wallets state, AccountProfile profile, Balances standing, long sequence, Moment now) {
        return new AccountDocument(
                state.idOf(profile),
                profile,
                state.currency(profile.currency()),
                state.versionGaps().shown(standing, sequence),
                state.metadataOf(profile),
                state.heritage().ancestry(now).partitionAt(sequence) + ":" + sequence);
    }

    public AccountDocument with(Metadata newMetadata) {
        return new AccountDocument(accountId, profile, currency, standing, newMetadata, lastPosition);
    }

    @Override
    public void write(DocumentWriter out) {
        shown(new Described.Funds(currency, standing), Optional.empty()).write(out);
    }

    /** The account with {@code funds} in place of its own balances. */
    public Shown shown(Described.Funds funds, Optional<Long> stripes) {
        return new Shown(
                accountId,
                currency.code(),
                profile.kind(),
                standing.state(),
                currency.format(standing.overdraftLimit()),
                funds,
                Timestamps.format(profile.openedAtNanos()),
                lastPosition,
                metadata,
                stripes);
    }
}
