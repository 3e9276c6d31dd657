package io.windlass.features.wallet.ledger;

import static io.windlass.base.wire.LittleEndian.u16;
import static io.windlass.base.wire.LittleEndian.u64;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.wallet.standing.Skips;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.DecidedId;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Money has moved.
 *
 * <pre>
 *    0 flags u8 (1 = id text) | levels u8 (from 4 bits, to 4 bits) | currency u16 | tenant u32
 *    8 id 16
 *   24 from handle          32 to handle            40 amount           48 body hash
 *   56 from posted after    64 to posted after
 *   72 from previous        80 to previous sequence
 *   88 [id text] [skip links of from] [skip links of to]
 * </pre>
 *
 * @param id the client-chosen id
 * @param tenant the owning tenant
 * @param currency number of the currency
 * @param amount minor units
 * @param bodyHash of the command
 * @param from the source account after the event
 * @param to the destination account after the event
 */
@Message(value = WalletEvent.TRANSFERRED, format = 1)
public record Transferred(CommandId id, int tenant, int currency, long amount, long bodyHash, Side from, Side to)
        implements TransferEvent {
    private static final int ID_TEXT = 1;
    static final int LEVEL_BITS = 4;
    private static final int LEVEL_MASK = 0xF;

    /**
     * One of the two accounts.
     *
     * @param handle of the account
     * @param posted balance after the event
     * @param previous sequence of the account's event before this one
     * @param levels the number of skip links stored in the event
     * @param skips the links
     */
    public record Side(long handle, long posted, long previous, int levels, Skips skips) {
        private static Side of(Wallets state, AccountView before, long change) {
            int levels = Skips.levels(before.version() + 1);
            return new Side(
                    before.handle(),
                    before.posted() + change,
                    before.lastSequence(),
                    levels,
                    state.skipsOf(before.handle(), levels));
        }
    }

    /** Creates the event for a transfer that has passed all checks. */
    static Transferred between(Wallets state, AccountView source, AccountView destination, CommandId id, long amount) {
        return new Transferred(
                id,
                source.tenant(),
                source.currency(),
                amount,
                Transfer.bodyHash(source, destination, amount),
                Side.of(state, source, -amount),
                Side.of(state, destination, amount));
    }

    @Override
    public int type() {
        return TRANSFERRED;
    }

    @Override
    public void write(Sink sink) {
        sink.u8(id.isUuid() ? 0 : ID_TEXT);
        sink.u8(from.levels | to.levels << LEVEL_BITS).u16(currency).u32(tenant);
        sink.u128(id.value()).u64(from.handle).u64(to.handle).u64(amount).u64(bodyHash);
        sink.u64(from.posted).u64(to.posted).u64(from.previous).u64(to.previous);
        id.writeText(sink);
        from.skips.write(sink, from.levels);
        to.skips.write(sink, to.levels);
    }

    @Override
    public void evolve(Wallets state, Moment moment) {
        state.post(from.handle, from.posted, moment.sequence());
        state.post(to.handle, to.posted, moment.sequence());
        state.volumes.count(tenant, currency, amount, moment);
        state.decide(new DecidedId(state.nameOf(from.handle), id.value(), moment.sequence(), bodyHash));
    }

    @Override
    public Answer answer(Wallets state, Moment moment) {
        int scale = state.scaleOf(currency);
        long fromShown = Settled.shown(state, state.nameOf(from.handle), from.posted, moment);
        long toShown = Settled.shown(state, state.nameOf(to.handle), to.posted, moment);
        return Answer.done(new Settled(id, fromShown, toShown, moment, scale));
    }

    @Override
    public Transfer cause(Wallets state) {
        return new Transfer(id, tenant, idOf(from, state), idOf(to, state), amount, currency);
    }

    /** Takes the hash from the account's row, which is cheaper than computing it. */
    private static AccountId idOf(Side side, Wallets state) {
        return new AccountId(state.idOf(side.handle), state.nameOf(side.handle));
    }

    @Override
    public Transfer transfer(Wallets state) {
        return cause(state);
    }

    @Override
    public boolean hasMoved() {
        return true;
    }

    @Override
    public Document document(Wallets state, Moment moment) {
        return WalletDocuments.succeeded(cause(state), state, moment);
    }

    @Override
    public Phases phases(Moment moment) {
        return Phases.local(moment, Optional.empty());
    }

    @Override
    public void countBusinessEvents(Wallets state, Moment moment, Consumer<String> counter) {
        counter.accept(EventNames.TRANSFER_SUCCEEDED);
    }

    /** Reads the body at {@code at} into the place {@code i}, by the offsets of the layout above. */
    static void read(byte[] frame, int at, TransferArrays transfers, int i) {
        transfers.set(i, u64(frame, at + 8), u64(frame, at + 16), u64(frame, at + 40), u16(frame, at + 2));
        transfers.setHandles(i, u64(frame, at + 24), u64(frame, at + 32));
        transfers.setBodyHash(i, u64(frame, at + 48));
        transfers.balances[2 * i] = u64(frame, at + 56);
        transfers.balances[2 * i + 1] = u64(frame, at + 64);
    }

    static Transferred read(Source source) {
        boolean hasText = source.u8() == ID_TEXT;
        int levels = source.u8();
        int fromLevels = levels & LEVEL_MASK;
        int toLevels = levels >>> LEVEL_BITS;
        int currency = source.u16();
        int tenant = source.u32();
        var value = source.u128();
        long fromHandle = source.u64();
        long toHandle = source.u64();
        long amount = source.u64();
        long bodyHash = source.u64();
        long fromPosted = source.u64();
        long toPosted = source.u64();
        long fromPrevious = source.u64();
        long toPrevious = source.u64();
        CommandId id = CommandId.read(value, hasText, source);
        Skips fromSkips = Skips.read(source, fromLevels);
        Skips toSkips = Skips.read(source, toLevels);
        return new Transferred(
                id,
                tenant,
                currency,
                amount,
                bodyHash,
                new Side(fromHandle, fromPosted, fromPrevious, fromLevels, fromSkips),
                new Side(toHandle, toPosted, toPrevious, toLevels, toSkips));
    }
}
