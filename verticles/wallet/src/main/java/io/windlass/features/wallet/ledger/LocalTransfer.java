package io.windlass.features.wallet.ledger;

import io.windlass.base.check.Invariant;
import io.windlass.base.wire.Id128;
import io.windlass.base.wire.LittleEndian;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.DecidedId;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The packed transfer that a partition is deciding, from {@link Wallets#debited} to {@link Wallets#credited}. It is its
 * own event until the next one is decided, and the log gets it as a {@link Transferred} or a {@link TransferNoted}.
 *
 * <p>A transfer with a text id or a note has a tail: the beginning of its encoded {@link Transfer}, up to the end of
 * the last of these two.
 */
public final class LocalTransfer implements Event<Wallets> {

    private static final int ID_TEXT_AT = 17;

    private final Wallets wallets;
    private final AccountView source;
    private final AccountView destination;
    private final Optional<Event<Wallets>> accepted = Optional.of(this);
    private final long[] idRow = new long[DecidedId.WORDS];
    private long bodyHash;
    private long idHigh;
    private long idLow;
    private long amount;
    private int flags;
    private byte[] tails = {};
    private int tailStart;
    private int tailEnd;

    LocalTransfer(Wallets wallets) {
        this.wallets = wallets;
        this.source = wallets.debited();
        this.destination = wallets.credited();
    }

    /** Writes the tail of a transfer that has a note, and reverses nothing. */
    public static void writeTail(Transfer transfer, Sink tails) {
        Invariant.hold(transfer.note().original().isEmpty(), "a reversal cannot be packed");
        transfer.write(tails);
    }

    /** Writes the tail of a transfer that has no note. */
    public static void writeTail(CommandId id, Sink tails) {
        if (!id.isUuid()) {
            Transfer.write(id, 0, tails);
        }
    }

    /** Returns {@code plain} with the note of its tail, if that has one. */
    public static Transfer withNote(Transfer plain, byte[] tails, int start, int end) {
        if (start == end || (tails[start] & Transfer.NOTED) == 0) {
            return plain;
        }
        Source tail = new Source(tails);
        tail.position(start);
        return Transfer.read(tail, (tenant, id) -> id.equals(plain.from().text()) ? plain.from() : plain.to());
    }

    /** Begins the next transfer, which has a positive amount and so far no tail. */
    public LocalTransfer begin(long newIdHigh, long newIdLow, long newAmount) {
        idHigh = newIdHigh;
        idLow = newIdLow;
        amount = newAmount;
        bodyHash = Transfer.bodyHash(source, destination, amount);
        flags = 0;
        return this;
    }

    /** Sets the tail, which may be empty. */
    public LocalTransfer tail(byte[] bytes, int start, int end) {
        if (start < end) {
            flags = bytes[start];
            tails = bytes;
            tailStart = start;
            tailEnd = end;
        }
        return this;
    }

    /** The event; empty if the id was used or a rule refuses the transfer, which {@link Transfer} then explains. */
    public Optional<Event<Wallets>> decide(int currency, Moment moment) {
        boolean mayBeMisrouted = !source.isCustomer()
                && !destination.isCustomer()
                && wallets.stripes().count() > 0;
        boolean isUsual = !mayBeMisrouted
                && (has(Transfer.ID_TEXT) || !CommandId.isInFuture(idHigh, idLow, moment.timeNanos()))
                && !wallets.isUsed(source, idHigh, idLow)
                && Transfer.refusal(source, destination, amount, currency).isEmpty();
        return isUsual ? accepted : Optional.empty();
    }

    public long fromBalance() {
        return source.posted() - amount;
    }

    public long toBalance() {
        return destination.posted() + amount;
    }

    @Override
    public int type() {
        return has(Transfer.NOTED) ? WalletEvent.TRANSFER_NOTED : WalletEvent.TRANSFERRED;
    }

    @Override
    public void write(Sink sink) {
        if (has(Transfer.NOTED)) {
            sink.raw(tails, tailStart, tailEnd);
            Posting.of(wallets, source, -amount, 0, 0).write(sink);
            Posting.of(wallets, destination, amount, 0, 0).write(sink);
            return;
        }
        int fromLevels = Skips.levels(source.version() + 1);
        int toLevels = Skips.levels(destination.version() + 1);
        sink.u8(flags).u8(fromLevels | toLevels << Transferred.LEVEL_BITS);
        sink.u16(source.currency()).u32(source.tenant()).u64(idHigh).u64(idLow);
        sink.u64(source.handle()).u64(destination.handle()).u64(amount).u64(bodyHash);
        sink.u64(fromBalance()).u64(toBalance()).u64(source.lastSequence()).u64(destination.lastSequence());
        if (has(Transfer.ID_TEXT)) {
            sink.raw(tails, tailStart + ID_TEXT_AT, tailEnd);
        }
        wallets.skipsOf(source.handle(), fromLevels).write(sink, fromLevels);
        wallets.skipsOf(destination.handle(), toLevels).write(sink, toLevels);
    }

    @Override
    public void evolve(Wallets state, Moment moment) {
        state.post(source.handle(), fromBalance(), moment.sequence());
        state.post(destination.handle(), toBalance(), moment.sequence());
        DecidedId.writeKey(source.nameHigh(), source.nameLow(), idHigh, idLow, idRow, 0);
        DecidedId.writeOutcome(moment.sequence(), bodyHash, idRow, 0);
        state.decide(idRow);
    }

    /** The answer to its sender. */
    public Answer answer(Moment moment) {
        return answer(wallets, moment);
    }

    @Override
    public Answer answer(Wallets state, Moment moment) {
        long from = Settled.shown(state, source.name(), fromBalance());
        long to = Settled.shown(state, destination.name(), toBalance());
        Id128 value = new Id128(idHigh, idLow);
        CommandId id = has(Transfer.ID_TEXT) ? new CommandId(value, idText()) : CommandId.of(value);
        return Answer.done(new Settled(id, from, to, moment, state.scaleOf(source.currency())));
    }

    @Override
    public void countBusinessEvents(Wallets state, Moment moment, Consumer<String> counter) {
        counter.accept(EventNames.TRANSFER_SUCCEEDED);
    }

    @Override
    public Command<Wallets> cause(Wallets state) {
        throw new Invariant("only the events that are read from the log are decided again");
    }

    private String idText() {
        int at = tailStart + ID_TEXT_AT;
        return new String(tails, at + Short.BYTES, LittleEndian.u16(tails, at), StandardCharsets.UTF_8);
    }

    private boolean has(int flag) {
        return (flags & flag) != 0;
    }
}
