package io.windlass.features.wallet.holds;

import io.windlass.features.wallet.ledger.Crossings;
import io.windlass.features.wallet.ledger.Phases;
import io.windlass.features.wallet.ledger.Posting;
import io.windlass.features.wallet.ledger.PostingEvent;
import io.windlass.features.wallet.ledger.Refusal;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.TransferEvent;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.saga.Begun;
import io.windlass.features.wallet.tcc.FailedLeg;
import io.windlass.features.wallet.tcc.GroupEvent;
import io.windlass.features.wallet.tcc.OpenGroup;
import io.windlass.features.wallet.tcc.TccPhases;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.DeferringEvent;
import io.windlass.kernel.rule.EndingEvent;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.Key;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The start or outcome of a {@link HoldGroup} in the partition that coordinates it. */
public sealed interface HoldGroupEvent extends TransferEvent, RecordEvent<Wallets>, PostingEvent {
    /** The command that was sent. */
    HoldGroup group();

    @Override
    default boolean isGroup() {
        return true;
    }

    @Override
    default Transfer transfer(Wallets state) {
        return group().first();
    }

    @Override
    default Document document(Wallets state, Moment moment) {
        return out -> out.text("transaction_id", group().id().words());
    }

    private static Answer refusal(HoldGroup group, FailedLeg failure, Wallets state, Moment moment) {
        Document instance = out -> {
            group.instance().write(out);
            out.number("leg", failure.leg());
        };
        HoldLeg leg = group.leg(failure.leg());
        return leg.amount() == 0
                ? Answer.rejected(failure.denial().why(), new Refusal(instance, moment))
                : Refusal.of(instance, leg.transfer(group.id(), group.tenant()), failure.denial(), state, moment);
    }

    /** All legs of a group took effect in one event. */
    @Message(value = 0x01A8, format = Crossings.FORMAT)
    record HoldGroupMoved(HoldGroup cause, LegsApplied applied) implements HoldGroupEvent, DeferringEvent<Wallets> {
        @Override
        public BooleanSupplier awaited(Wallets committed, Moment moment) {
            return applied.delivery(committed);
        }

        @Override
        public HoldGroup group() {
            return cause;
        }

        @Override
        public void evolve(Wallets state, Moment moment) {
            applied.evolve(state, cause.tenant(), moment);
            state.decide(cause.first().decided(moment));
        }

        @Override
        public Answer answer(Wallets state, Moment moment) {
            return GroupEvent.done(cause.id(), moment, out -> {});
        }

        @Override
        public Phases phases(Moment moment) {
            return Phases.local(moment, Optional.empty());
        }

        @Override
        public List<Posting> postings() {
            return applied.postings();
        }
    }

    /**
     * The coordinator has refused a group permanently; the event touches no account.
     *
     * @param failure the failed leg and the reason
     */
    @Message(value = 0x01A9, format = Crossings.FORMAT)
    record HoldGroupRefused(HoldGroup cause, FailedLeg failure) implements HoldGroupEvent {
        @Override
        public HoldGroup group() {
            return cause;
        }

        @Override
        public void evolve(Wallets state, Moment moment) {
            state.decide(cause.first().decided(moment));
        }

        @Override
        public Answer answer(Wallets state, Moment moment) {
            return refusal(cause, failure, state, moment);
        }

        @Override
        public Phases phases(Moment moment) {
            return TccPhases.tried(moment, Optional.of(failure.denial().why()), List.of());
        }
    }

    /**
     * The coordinator has tried the legs of its own payers and asks the other partitions.
     *
     * @param first the first leg with its amount
     */
    @Message(value = 0x01AA, format = Crossings.FORMAT)
    record HoldGroupBegun(HoldGroup cause, Transfer first, LegsReserved reserved) implements HoldGroupEvent {
        @Override
        public HoldGroup group() {
            return cause;
        }

        @Override
        public void evolve(Wallets state, Moment moment) {
            OpenHoldGroup.of(OpenGroup.Id.of(first), cause, first, Optional.empty(), reserved.owed(), moment)
                    .begin(state, reserved, moment);
        }

        @Override
        public Answer answer(Wallets state, Moment moment) {
            return new Answer.Accepted(Answer.Success.PENDING, new Begun(cause.id(), moment));
        }

        @Override
        public Phases phases(Moment moment) {
            return TccPhases.tried(moment, Optional.empty(), cause.otherPayers());
        }

        @Override
        public List<Posting> postings() {
            return reserved.postings();
        }
    }

    /**
     * Every part of a group has been confirmed, or every successful try has been cancelled.
     *
     * @param open the group as it was at its end
     */
    @Message(value = 0x01AB, format = Crossings.FORMAT)
    record HoldGroupEnded(HearPart cause, OpenHoldGroup open) implements HoldGroupEvent, EndingEvent<Wallets> {
        @Override
        public HoldGroup group() {
            return open.group();
        }

        @Override
        public void evolve(Wallets state, Moment moment) {
            open.end(state, cause, moment);
        }

        @Override
        public Answer answer(Wallets state, Moment moment) {
            return open.progress()
                    .failure()
                    .map(failure -> refusal(group(), failure, state, moment))
                    .orElseGet(() -> GroupEvent.done(group().id(), moment, out -> {}));
        }

        @Override
        public Key outcomeKey() {
            return group().outcomeKey();
        }

        @Override
        public Phases phases(Moment moment) {
            return open.phases();
        }
    }
}
