package io.windlass.features.wallet.holds;

import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.wallet.ledger.AccountView;
import io.windlass.features.wallet.ledger.ClaimIds;
import io.windlass.features.wallet.ledger.Crossings;
import io.windlass.features.wallet.ledger.Denial;
import io.windlass.features.wallet.ledger.IdClaim;
import io.windlass.features.wallet.ledger.Metadata;
import io.windlass.features.wallet.ledger.Note;
import io.windlass.features.wallet.ledger.Posting;
import io.windlass.features.wallet.ledger.Refusal;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.WalletCommand;
import io.windlass.features.wallet.ledger.WalletDocuments;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.money.Amounts;
import io.windlass.features.wallet.money.Currency;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.DecidedId;
import io.windlass.kernel.rule.Differences;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.IdempotentCommand;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** A command to a hold. Its id is scoped to the hold. */
public sealed interface HoldCommand extends WalletCommand, IdempotentCommand<Wallets> {
    /** The hold. */
    Target target();

    /** The client-chosen id of the command. */
    CommandId id();

    /** Decides for a hold that exists and has not expired. */
    Outcome<Wallets> decide(Wallets state, Hold hold);

    /** Adds the fields in which it differs from another command to the same hold. */
    void compare(HoldCommand other, Differences differs);

    /**
     * The hold that a command is for.
     *
     * @param tenant the owning tenant
     * @param from the payer's account
     * @param holdId its id
     */
    record Target(int tenant, String from, CommandId holdId) {
        public Hold.Id key() {
            return Hold.Id.of(tenant, from, holdId);
        }
    }

    @Override
    default Outcome<Wallets> decide(Wallets state, Moment moment) {
        return decide(state, moment, hold -> decide(state, hold));
    }

    /** Leaves a new id and a hold that exists and has not expired to {@code rule}. */
    default Outcome<Wallets> decide(Wallets state, Moment moment, Function<Hold, Outcome<Wallets>> rule) {
        if (id().isInFuture(moment.timeNanos())) {
            return Transfer.inFuture();
        }
        Hold.Id key = target().key();
        if (id().value().equals(key.scope())) {
            return WalletCommand.malformed(
                    "invalid-field",
                    "transaction_id",
                    "this transaction_id is reserved for the hold itself: use another one");
        }
        Optional<DecidedId> decided = state.decided(key.scope(), id().value());
        if (decided.isPresent()) {
            return new Outcome.Recalled<>(decided.get().sequence());
        }
        long begun = state.begun(key.scope(), id().value());
        if (begun != 0) {
            return new Outcome.Recalled<>(begun);
        }
        long asLeg = this instanceof CaptureHold ? CaptureIds.usedAsLeg(state, key, id()) : 0;
        if (asLeg != 0) {
            return new Outcome.Recalled<>(asLeg);
        }
        Optional<Hold> hold = Holds.of(state).find(key);
        if (hold.isEmpty()) {
            WalletRejection why = Holds.of(state).absence(key);
            return why == WalletRejection.HOLD_IN_USE
                    ? Outcome.answered(new Unavailable(
                            Unavailable.Reason.OVERLOADED,
                            "the hold waits for another partition:" + " send the same request again later"))
                    : WalletCommand.refused(why);
        }
        if (hold.get().isOver(moment)) {
            return WalletCommand.refused(WalletRejection.HOLD_EXPIRED);
        }
        Optional<Unavailable> full =
                hold.filter(Hold::isAcross).flatMap(one -> Crossings.refusal(state.channels(), one.partition()));
        return full.map(Outcome::<Wallets>answered).orElseGet(() -> rule.apply(hold.get()));
    }

    @Override
    default long touch(Wallets state) {
        Hold.Id key = target().key();
        return state.needId(key.scope(), id().value()) ^ Holds.of(state).needEnd(key) ^ state.touchName(key.account());
    }

    @Override
    default Optional<Answer> mismatch(Wallets state, Event<Wallets> first, Moment moment) {
        Differences differs = new Differences();
        Command<Wallets> cause = first instanceof CaptureEvent event ? event.request() : first.cause(state);
        if (cause instanceof HoldCommand other && getClass() == other.getClass()) {
            compare(other, differs);
        } else {
            differs.add(Transfer.OPERATION);
        }
        return WalletDocuments.mismatch(instance(), differs, moment);
    }

    /** The fields that identify this request in a problem response. */
    default Document instance() {
        return out -> WalletDocuments.instance(out, HoldEvent.HOLDS, target().holdId(), target().from(), id());
    }

    /**
     * Pays from a hold.
     *
     * @param to the receiver; empty for that of the hold
     * @param amount decimal text, because only the partition knows the currency; empty for all
     * @param isFinal whether the rest is released
     * @param isAcross whether {@code to} is in another partition
     * @param note stored only if it is not empty, which the value 2 in the byte of {@code isAcross}
     *     tells
     */
    @Message(value = 0x0111, format = 2)
    record CaptureHold(
            Target target, CommandId id, String to, String amount, boolean isFinal, boolean isAcross, Note note)
            implements HoldCommand {
        private static final int NOTED = 2;

        @Override
        public void write(Sink sink) {
            sink.u32(target.tenant())
                    .text(target.from())
                    .u128(target.holdId().value())
                    .text(target.holdId().text());
            sink.u128(id.value()).text(id.text()).text(to).text(amount).u8(isFinal ? 1 : 0);
            sink.u8((isAcross ? 1 : 0) | (note.isEmpty() ? 0 : NOTED));
            if (!note.isEmpty()) {
                note.write(sink);
            }
        }

        static CaptureHold read(Source source) {
            Target target = new Target(source.u32(), source.text(), new CommandId(source.u128(), source.text()));
            CommandId id = new CommandId(source.u128(), source.text());
            String to = source.text();
            String amount = source.text();
            boolean isFinal = source.u8() != 0;
            int flags = source.u8();
            return new CaptureHold(
                    target,
                    id,
                    to,
                    amount,
                    isFinal,
                    (flags & 1) != 0,
                    (flags & NOTED) == 0 ? Note.NONE : Note.read(source));
        }

        @Override
        public int bytes() {
            return note.hasText() ? Metadata.COMMAND_BYTES : HoldCommand.super.bytes();
        }

        @Override
        public boolean isAlwaysPlanned() {
            return true;
        }

        @Override
        public long touch(Wallets state) {
            Id128 payer = Wallets.name(target.tenant(), target.from());
            return HoldCommand.super.touch(state)
                    ^ state.needId(IdClaim.Scope.CAPTURES.of(payer), id.value())
                    ^ state.needId(IdClaim.Scope.AMBIGUOUS_CAPTURES.of(payer), id.value());
        }

        @Override
        public Outcome<Wallets> decide(Wallets state, Moment moment) {
            return named(state, moment, () -> HoldCommand.super.decide(state, moment));
        }

        /**
         * Decides {@code capture} with a claim that finds it by its payer and id. A second hold
         * with the same capture id marks the id as ambiguous; captures of format 2 have no claim.
         */
        Outcome<Wallets> named(Wallets state, Moment moment, Supplier<Outcome<Wallets>> capture) {
            Hold.Id hold = target.key();
            IdClaim claim = new IdClaim(hold.account(), id.value(), hold.scope(), moment.partition());
            return note.hasDetails() ? ClaimIds.ofCapture(claim, state).before(state, capture) : capture.get();
        }

        /** The payment of {@code units} from {@code hold}. */
        public Transfer payment(Hold hold, long units) {
            Hold.Terms terms = hold.terms();
            return Transfer.of(
                            id, terms.tenant(), terms.from(), to.isEmpty() ? terms.to() : to, units, terms.currency())
                    .with(note.paidBy(terms.holdId().words()));
        }

        @Override
        public Outcome<Wallets> decide(Wallets state, Hold hold) {
            return decide(state, hold, () -> refuse(hold, WalletRejection.DESTINATION_NOT_FOUND));
        }

        /**
         * Leaves a valid capture to {@code elsewhere} if its receiver is in another partition and
         * the hold does not name it.
         */
        Outcome<Wallets> decide(Wallets state, Hold hold, Supplier<Outcome<Wallets>> elsewhere) {
            if (!hold.hasReceiver() && to.isEmpty()) {
                return WalletCommand.malformed(
                        "invalid-field", "to_account", "to_account is required: the hold has none");
            }
            if (to.equals(target.from())) {
                return Transfer.sameAccount();
            }
            Currency currency = state.currency(hold.terms().currency());
            Read<Long> read =
                    amount.isEmpty() ? Read.good(hold.remaining()) : Amounts.positive("amount", amount, currency);
            if (read instanceof Read.Bad<Long> bad) {
                return Outcome.answered(bad.why());
            }
            long units = ((Read.Good<Long>) read).value();
            if (hold.isFrozen(state)) {
                return refuse(hold, WalletRejection.SOURCE_FROZEN);
            }
            boolean isElsewhere =
                    isAcross && !hold.hasReceiver() && !state.stripes().has(Wallets.name(target.tenant(), to));
            AccountView destination = state.credited();
            Optional<WalletRejection> no =
                    isElsewhere ? Optional.empty() : refusalToTake(state, hold, units, destination);
            if (no.isPresent() || units > hold.remaining()) {
                return refuse(hold, no.orElse(WalletRejection.CAPTURE_EXCEEDS_HOLD));
            }
            return isElsewhere ? elsewhere.get() : pay(state, hold, units, destination);
        }

        private Outcome<Wallets> refuse(Hold hold, WalletRejection why) {
            return Outcome.logged(new HoldEvent.CaptureRefused(this, hold, new Denial(why, 0)));
        }

        /** The answer to this capture if it was refused and left {@code remaining} in the hold. */
        Answer refusal(Denial denial, String remaining, Moment moment) {
            Document members = out -> {
                instance().write(out);
                out.text("remaining", remaining);
            };
            return Answer.rejected(denial.why(), new Refusal(members, moment));
        }

        private Outcome<Wallets> pay(Wallets state, Hold hold, long units, AccountView destination) {
            AccountView source = state.debited();
            state.view(hold.id().account(), source);
            long released = isFinal ? hold.remaining() - units : 0;
            long freed = units + released;
            return Outcome.logged(new HoldEvent.HoldCaptured(
                    this,
                    hold.less(units, released),
                    units,
                    released,
                    Posting.of(state, source, -units, -freed, 0),
                    hold.isAcross()
                            ? Optional.empty()
                            : Optional.of(Posting.of(state, destination, units, 0, hold.hasReceiver() ? -freed : 0)),
                    Holds.of(state).remark(hold.id())));
        }

        /** A receiver named by the hold is paid whatever state its account is in. */
        private Optional<WalletRejection> refusalToTake(Wallets state, Hold hold, long units, AccountView destination) {
            String receiver = hold.hasReceiver() ? hold.terms().to() : to;
            if (!to.isEmpty() && !to.equals(receiver)) {
                return Optional.of(WalletRejection.HOLD_FOR_ANOTHER_ACCOUNT);
            }
            if (!hold.isAcross() && !state.view(Wallets.name(target.tenant(), receiver), destination)) {
                return Optional.of(WalletRejection.DESTINATION_NOT_FOUND);
            }
            return hold.hasReceiver()
                    ? Optional.empty()
                    : Transfer.refusalToTake(destination, units, hold.terms().currency());
        }

        @Override
        public void compare(HoldCommand other, Differences differs) {
            CaptureHold capture = (CaptureHold) other;
            differs.compare("to_account", to, capture.to);
            if (!isSameAmount(capture)) {
                differs.add("amount");
            }
            differs.compare("final", isFinal, capture.isFinal);
            note.compare(capture.note, differs);
        }

        private boolean isSameAmount(CaptureHold other) {
            return (amount.isEmpty() || other.amount.isEmpty())
                    ? amount.equals(other.amount)
                    : new BigDecimal(amount).compareTo(new BigDecimal(other.amount)) == 0;
        }
    }

    /** Releases the remainder of a hold. */
    @Message(value = 0x0112, format = 2)
    record VoidHold(Target target, CommandId id) implements HoldCommand {
        @Override
        public boolean isFreeing() {
            return true;
        }

        @Override
        public Outcome<Wallets> decide(Wallets state, Hold hold) {
            return Outcome.logged(new HoldEvent.HoldVoided(this, Release.of(state, hold)));
        }

        @Override
        public void compare(HoldCommand other, Differences differs) {
            // A void has no fields besides the hold and the id.
        }
    }
}
