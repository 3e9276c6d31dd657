package io.windlass.features.wallet.holds;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.wallet.ledger.Crossings;
import io.windlass.features.wallet.ledger.Denial;
import io.windlass.features.wallet.ledger.Posting;
import io.windlass.features.wallet.ledger.PostingEvent;
import io.windlass.features.wallet.ledger.Refusal;
import io.windlass.features.wallet.ledger.Remark;
import io.windlass.features.wallet.ledger.Settled;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.WalletDocuments;
import io.windlass.features.wallet.ledger.WalletEvent;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.money.Currency;
import io.windlass.features.wallet.tcc.Leg;
import io.windlass.features.wallet.tcc.Share;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.DecidedId;
import io.windlass.kernel.rule.DeferringEvent;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** An event of a hold. */
public sealed interface HoldEvent extends WalletEvent, RecordEvent<Wallets>, PostingEvent
        permits HoldEvent.HoldPlaced,
                HoldEvent.HoldRefused,
                HoldEvent.HoldCaptured,
                HoldEvent.CaptureRefused,
                HoldEvent.HoldVoided,
                HoldEvent.HoldExpired,
                HoldTried,
                HoldAnswered {
    /** The URL path segment of holds. */
    String HOLDS = "holds";

    /** The command that placed the hold, if this event is its start or outcome. */
    default Optional<PlaceHold> placing() {
        return Optional.empty();
    }

    /** Renders the hold as of this event. */
    Document document(Wallets state, Moment moment);

    /**
     * A hold was placed.
     *
     * @param from the payer's account
     * @param to the receiver's account, if it is known
     */
    @Message(value = 0x0190, format = Crossings.FORMAT)
    record HoldPlaced(PlaceHold cause, Posting from, Optional<Posting> to) implements HoldEvent {
        @Override
        public Optional<PlaceHold> placing() {
            return Optional.of(cause);
        }

        @Override
        public void evolve(Wallets state, Moment moment) {
            post(state, moment);
            Holds.of(state).describe(hold(moment), cause.remark());
            Holds.of(state).put(hold(moment), Hold.Status.HELD, moment);
            state.decide(cause.order().decided(moment));
        }

        private Hold hold(Moment moment) {
            return Hold.of(cause.order(), cause.seconds(), moment);
        }

        @Override
        public Answer answer(Wallets state, Moment moment) {
            return Answer.created(document(state, moment));
        }

        @Override
        public Document document(Wallets state, Moment moment) {
            return HoldDocument.of(hold(moment), Hold.Status.HELD, state, moment)
                    .with(cause.remark());
        }

        @Override
        public List<Posting> postings() {
            return Stream.concat(Stream.of(from), to.stream()).toList();
        }
    }

    /**
     * A hold was refused; the event touches no account.
     *
     * @param denial the reason for the refusal
     */
    @Message(value = 0x0191, format = Crossings.FORMAT)
    record HoldRefused(PlaceHold cause, Denial denial) implements HoldEvent {
        @Override
        public Optional<Denial> denied() {
            return Optional.of(denial);
        }

        @Override
        public Optional<PlaceHold> placing() {
            return Optional.of(cause);
        }

        @Override
        public void evolve(Wallets state, Moment moment) {
            state.decide(cause.order().decided(moment));
        }

        @Override
        public Answer answer(Wallets state, Moment moment) {
            return Refusal.of(HOLDS, cause.order(), denial, state, moment);
        }

        @Override
        public Document document(Wallets state, Moment moment) {
            Hold hold = Hold.of(cause.order(), cause.seconds(), moment);
            return HoldDocument.refused(hold, denial.why(), state, moment).with(cause.remark());
        }
    }

    /**
     * All or part of a hold was captured.
     *
     * @param hold the hold after the capture
     * @param amount the captured amount, minor units
     * @param released the amount released by a final capture
     * @param from the payer's account
     * @param to the receiver's account; empty if it is in another partition
     */
    @Message(value = 0x0192, format = Crossings.FORMAT)
    record HoldCaptured(
            HoldCommand.CaptureHold cause,
            Hold hold,
            long amount,
            long released,
            Posting from,
            Optional<Posting> to,
            Optional<Remark> remark)
            implements HoldEvent, DeferringEvent<Wallets> {
        @Override
        public void write(Sink sink) {
            cause.write(sink);
            Hold.ROWS.encode(hold, Crossings.FORMAT, sink);
            new Release(hold, from, to, remark).writeAccounts(sink.u64(amount).u64(released));
        }

        static HoldCaptured read(Source source) {
            HoldCommand.CaptureHold cause = HoldCommand.CaptureHold.read(source);
            Hold hold = Hold.ROWS.decode(source, Crossings.FORMAT);
            long amount = source.u64();
            long released = source.u64();
            Release rest = Release.readAccounts(hold, source);
            return new HoldCaptured(cause, hold, amount, released, rest.from(), rest.to(), rest.remark());
        }

        /** The receiver can spend the money as soon as the client has the answer. */
        @Override
        public BooleanSupplier awaited(Wallets committed, Moment moment) {
            return Holds.of(committed).delivery(hold);
        }

        /** The payment. */
        public Transfer paid() {
            return cause.payment(hold, amount);
        }

        @Override
        public void evolve(Wallets state, Moment moment) {
            post(state, moment);
            state.volumes.count(hold.terms().tenant(), hold.terms().currency(), amount, moment);
            Holds.of(state).put(hold, Hold.Status.CAPTURED, moment);
            List<Share> credit = cause.note().hasDetails()
                    ? List.of(Share.taken(0, paid(), Leg.HERE).with(cause.note()))
                    : List.of();
            Holds.of(state).tell(hold, amount, released, credit, moment);
            decide(state, cause, moment);
        }

        @Override
        public Answer answer(Wallets state, Moment moment) {
            Currency money = state.currency(hold.terms().currency());
            boolean isFromStripe = Settled.wasStriped(state, hold.id().account(), moment);
            Optional<Posting> shown =
                    to.filter(account -> !Settled.wasStriped(state, state.nameOf(account.handle()), moment));
            return Answer.done(out -> {
                out.text("status", "SUCCEEDED");
                out.text("transaction_id", cause.id().words());
                WalletDocuments.moment(out, moment);
                if (!isFromStripe) {
                    out.text("from_balance", money.format(from.posted()));
                }
                shown.ifPresent(account -> out.textForReaders("to_balance", money.format(account.posted())));
                out.text("hold_id", hold.terms().holdId().words());
                out.text("amount", money.format(amount));
                out.text("remaining", money.format(hold.remaining()));
            });
        }

        @Override
        public Document document(Wallets state, Moment moment) {
            Hold.Status status = hold.remaining() > 0 ? Hold.Status.HELD : Hold.Status.CAPTURED;
            return HoldDocument.of(hold, status, state, moment).with(remark);
        }

        @Override
        public List<Posting> postings() {
            return Stream.concat(Stream.of(from), to.stream()).toList();
        }
    }

    /**
     * A capture was refused; the event touches no account.
     *
     * @param hold the unchanged hold
     * @param denial the reason for the refusal
     */
    @Message(value = 0x0193, format = Crossings.FORMAT)
    record CaptureRefused(HoldCommand.CaptureHold cause, Hold hold, Denial denial) implements HoldEvent {
        @Override
        public void evolve(Wallets state, Moment moment) {
            decide(state, cause, moment);
        }

        @Override
        public Answer answer(Wallets state, Moment moment) {
            Currency money = state.currency(hold.terms().currency());
            return cause.refusal(denial, money.format(hold.remaining()), moment);
        }

        /** Returns an empty document, because a refused capture does not change the hold. */
        @Override
        public Document document(Wallets state, Moment moment) {
            return out -> {};
        }
    }

    /**
     * A client released the remainder of a hold.
     *
     * @param release the hold and its accounts
     */
    @Message(value = 0x0194, format = Crossings.FORMAT)
    record HoldVoided(HoldCommand.VoidHold cause, Release release) implements HoldEvent {
        /** The void of an open hold that no client has asked for. */
        public static HoldVoided of(Wallets state, Hold hold, CommandId id) {
            Hold.Terms terms = hold.terms();
            return new HoldVoided(
                    new HoldCommand.VoidHold(new HoldCommand.Target(terms.tenant(), terms.from(), terms.holdId()), id),
                    Release.of(state, hold));
        }

        @Override
        public void evolve(Wallets state, Moment moment) {
            release.evolve(state, Hold.Status.VOIDED, moment);
            decide(state, cause, moment);
        }

        @Override
        public Answer answer(Wallets state, Moment moment) {
            return Answer.done(document(state, moment));
        }

        @Override
        public Document document(Wallets state, Moment moment) {
            return HoldDocument.of(release.hold(), Hold.Status.VOIDED, state, moment)
                    .with(release.remark());
        }

        @Override
        public List<Posting> postings() {
            return release.postings();
        }
    }

    /**
     * A hold expired.
     *
     * @param release the hold and its accounts
     */
    @Message(value = 0x0195, format = Crossings.FORMAT)
    record HoldExpired(ExpireHold cause, Release release) implements HoldEvent {
        @Override
        public void evolve(Wallets state, Moment moment) {
            release.evolve(state, Hold.Status.EXPIRED, moment);
        }

        @Override
        public Document document(Wallets state, Moment moment) {
            return HoldDocument.of(release.hold(), Hold.Status.EXPIRED, state, moment)
                    .with(release.remark());
        }

        @Override
        public List<Posting> postings() {
            return release.postings();
        }
    }

    private static void decide(Wallets state, HoldCommand command, Moment moment) {
        state.decide(new DecidedId(command.target().key().scope(), command.id().value(), moment.sequence(), 0));
    }
}
