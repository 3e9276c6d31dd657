package io.windlass.features.wallet.ledger;

import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.DecidedId;
import io.windlass.kernel.rule.Moment;
import java.util.function.Consumer;

/**
 * A transfer was refused permanently; it touches no account.
 *
 * <pre>
 *    0 flags u8 (1 = id text) | rejection u8 | currency u16 | tenant u32
 *    8 id 16
 *   24 from handle or 0     32 to handle or 0       40 amount           48 body hash
 *   56 available
 *   64 [id text] [from id text if its handle is 0] [to id text likewise]
 * </pre>
 *
 * @param id the client-chosen id
 * @param tenant the owning tenant
 * @param currency number of the currency
 * @param amount minor units asked for
 * @param bodyHash of the command
 * @param rejection the reason for the refusal
 * @param available the source's available balance in minor units if funds were insufficient,
 *     otherwise 0
 * @param from the source account
 * @param to the destination account
 */
@Message(value = WalletEvent.TRANSFER_REFUSED, format = 1)
public record TransferRefused(
        CommandId id,
        int tenant,
        int currency,
        long amount,
        long bodyHash,
        WalletRejection rejection,
        long available,
        Party from,
        Party to)
        implements RefusalEvent {
    private static final int ID_TEXT = 1;
    private static final long NO_ACCOUNT = 0;

    /**
     * The handle of an existing account, or the id of a missing one.
     *
     * @param handle of the account, or 0
     * @param accountId empty if there is a handle
     */
    public record Party(long handle, String accountId) {
        static Party of(AccountView account) {
            return new Party(account.handle(), "");
        }

        static Party missing(String accountId) {
            return new Party(NO_ACCOUNT, accountId);
        }

        private static Party read(long handle, Source source) {
            return new Party(handle, handle == NO_ACCOUNT ? source.text() : "");
        }

        private void writeTail(Sink sink) {
            if (handle == NO_ACCOUNT) {
                sink.text(accountId);
            }
        }

        private String words(Wallets state) {
            return handle == NO_ACCOUNT ? accountId : state.idOf(handle);
        }

        private Id128 name(Wallets state, int tenant) {
            return handle == NO_ACCOUNT ? Wallets.name(tenant, accountId) : state.nameOf(handle);
        }
    }

    @Override
    public int type() {
        return TRANSFER_REFUSED;
    }

    @Override
    public void write(Sink sink) {
        sink.u8(id.isUuid() ? 0 : ID_TEXT).u8(rejection.loggedCode());
        sink.u16(currency).u32(tenant).u128(id.value()).u64(from.handle).u64(to.handle);
        sink.u64(amount).u64(bodyHash).u64(available);
        id.writeText(sink);
        from.writeTail(sink);
        to.writeTail(sink);
    }

    @Override
    public void evolve(Wallets state, Moment moment) {
        state.decide(new DecidedId(from.name(state, tenant), id.value(), moment.sequence(), bodyHash));
    }

    @Override
    public Transfer cause(Wallets state) {
        return Transfer.of(id, tenant, from.words(state), to.words(state), amount, currency);
    }

    @Override
    public Transfer transfer(Wallets state) {
        return cause(state);
    }

    @Override
    public void countBusinessEvents(Wallets state, Moment moment, Consumer<String> counter) {
        counter.accept(EventNames.TRANSFER_REJECTED);
    }

    static TransferRefused read(Source source) {
        boolean hasText = source.u8() == ID_TEXT;
        WalletRejection rejection = WalletRejection.ofLogged(source.u8());
        int currency = source.u16();
        int tenant = source.u32();
        Id128 value = source.u128();
        long from = source.u64();
        long to = source.u64();
        long amount = source.u64();
        long bodyHash = source.u64();
        long available = source.u64();
        CommandId id = CommandId.read(value, hasText, source);
        return new TransferRefused(
                id,
                tenant,
                currency,
                amount,
                bodyHash,
                rejection,
                available,
                Party.read(from, source),
                Party.read(to, source));
    }

    @Override
    public Denial denial() {
        return new Denial(rejection, available);
    }
}
