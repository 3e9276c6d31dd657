package io.windlass.features.wallet.accounts;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.wallet.ledger.Metadata;
import io.windlass.features.wallet.ledger.Prefixes;
import io.windlass.features.wallet.ledger.WalletAccount;
import io.windlass.features.wallet.ledger.WalletCommand;
import io.windlass.features.wallet.ledger.WalletDocuments;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.money.Amounts;
import io.windlass.features.wallet.standing.AccountKind;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.AddsRows;
import io.windlass.kernel.rule.Differences;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;

/**
 * Opens an account under an id of the client's choice. An account that exists answers the request that opened it, and
 * one that describes its present state.
 *
 * <pre>
 *   tenant u32 | account id text | body: currency u16 | kind u8 | limit u64 | metadata
 * </pre>
 *
 * @param tenant the owning tenant
 * @param accountId its id
 * @param currency number of its currency
 * @param kind customer, external or system
 * @param overdraftLimit how far it may go below zero, minor units
 * @param metadata client-defined strings
 */
@Message(value = 0x0101, format = 1)
public record OpenAccount(
        int tenant, String accountId, int currency, AccountKind kind, long overdraftLimit, Metadata metadata)
        implements WalletCommand, AddsRows {
    private static final int BODY_CAPACITY = 64;

    @Override
    public Growth growth(Wallets decided) {
        return decided.find(tenant, accountId).isPresent() ? Growth.NONE : Growth.NEW_ITEM;
    }

    @Override
    public int bytes() {
        return metadata.isEmpty() ? 512 : Metadata.COMMAND_BYTES;
    }

    @Override
    public void write(Sink sink) {
        sink.u32(tenant).text(accountId);
        writeBody(sink);
    }

    @Override
    public Outcome<Wallets> decide(Wallets state, Moment moment) {
        Optional<WalletAccount> existing = state.find(tenant, accountId);
        if (existing.isPresent()) {
            WalletAccount account = existing.get();
            Differences differs = differences(state, account);
            return differs.isEmpty() || account.profile().bodyHash() == bodyHash()
                    ? Outcome.answered(Answer.done(WalletDocuments.account(state, account, moment)))
                    : WalletCommand.refused(WalletRejection.ACCOUNT_EXISTS_DIFFERENT, differs::write);
        }
        if (state.findCurrency(currency).isEmpty()) {
            return WalletCommand.malformed(
                    Amounts.UNKNOWN_CURRENCY, "currency", "this partition does not know the currency yet");
        }
        if (state.prefixes.find(tenant, accountId).isPresent() && !isSpreadTo(state, moment)) {
            return Outcome.answered(Prefixes.NO_AFFINITY);
        }
        return Outcome.logged(new AccountEvent.AccountOpened(state.nextHandle(tenant, accountId), this));
    }

    boolean isSpreadTo(Wallets state, Moment here) {
        return state.prefixes.partitionOf(tenant, accountId).equals(Optional.of(here.partition()));
    }

    /** Returns the fields in which the existing {@code account} differs from this request. */
    private Differences differences(Wallets state, WalletAccount account) {
        Differences differs = new Differences()
                .compare("currency", currency, account.profile().currency())
                .compare("kind", kind, account.profile().kind())
                .compare("overdraft_limit", overdraftLimit, account.standing().overdraftLimit())
                .compare("metadata", metadata, state.metadataOf(account.profile()));
        return account.standing().state().isClosed() ? differs.add("state") : differs;
    }

    /** The hash of all fields except the id, which fingerprints the request. */
    long bodyHash() {
        Sink body = new Sink(BODY_CAPACITY);
        writeBody(body);
        return Hashes.hash64(body.array(), 0, body.length());
    }

    static OpenAccount read(Source source) {
        return new OpenAccount(
                source.u32(),
                source.text(),
                source.u16(),
                AccountKind.CODES.get(source.u8()),
                source.u64(),
                Metadata.read(source));
    }

    private void writeBody(Sink sink) {
        sink.u16(currency).u8(kind.code()).u64(overdraftLimit);
        metadata.write(sink);
    }
}
