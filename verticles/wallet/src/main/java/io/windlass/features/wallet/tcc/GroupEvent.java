package io.windlass.features.wallet.tcc;

import io.windlass.features.wallet.ledger.Crossings;
import io.windlass.features.wallet.ledger.Phases;
import io.windlass.features.wallet.ledger.Posting;
import io.windlass.features.wallet.ledger.PostingEvent;
import io.windlass.features.wallet.ledger.Refusal;
import io.windlass.features.wallet.ledger.Settled;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.TransferEvent;
import io.windlass.features.wallet.ledger.WalletDocuments;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.saga.Begun;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.channel.ChannelAddress;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.EndingEvent;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The start or outcome of a group, or of a single transfer that uses TC/C. */
public sealed interface GroupEvent extends TransferEvent, PostingEvent {
    /** The command that was sent. */
    GroupTransfer group();

    @Override
    default boolean isGroup() {
        return !group().isSingle();
    }

    @Override
    default Transfer transfer(Wallets state) {
        return group().first();
    }

    @Override
    default Command<Wallets> cause(Wallets state) {
        return group();
    }

    private static Answer refusal(GroupTransfer group, FailedLeg failure, Wallets state, Moment moment) {
        Transfer leg = group.spentBy(failure.leg());
        return group.isSingle()
                ? Refusal.of(TRANSFERS, leg, failure.denial(), state, moment)
                : Refusal.of(
                        out -> {
                            group.instance().write(out);
                            out.number("leg", failure.leg());
                        },
                        leg,
                        failure.denial(),
                        state,
                        moment);
    }

    private static Answer paid(GroupTransfer group, Wallets state, Moment moment) {
        List<Document> legs = new ArrayList<>();
        for (Leg leg : group.legs()) {
            legs.add(WalletDocuments.leg(
                    legs.size() + leg.skipped(),
                    leg.transfer(),
                    state.currency(leg.transfer().currency())));
        }
        return done(group.id(), moment, out -> out.list("legs", legs));
    }

    /** The answer to a group that has succeeded. */
    static Answer done(CommandId id, Moment moment, Document rest) {
        return Answer.done(out -> {
            out.text("status", "SUCCEEDED");
            out.text("transaction_id", id.words());
            WalletDocuments.moment(out, moment);
            rest.write(out);
        });
    }

    /**
     * All transfers of a group were made in one partition.
     *
     * @param postings the accounts after the event
     */
    @Message(value = 0x01A0, format = Crossings.FORMAT)
    record GroupMoved(GroupTransfer group, List<Posting> postings) implements GroupEvent {
        @Override
        public void evolve(Wallets state, Moment moment) {
            group.reverse(state, false);
            group.legs().forEach(leg -> leg.transfer().countSucceeded(state, moment));
            post(state, moment);
            state.checkpoints().keepDate(group.first().note(), moment);
            state.decide(group.first().decided(moment));
        }

        @Override
        public Answer answer(Wallets state, Moment moment) {
            return paid(group, state, moment);
        }

        @Override
        public Document document(Wallets state, Moment moment) {
            return WalletDocuments.succeeded(group.first(), state, moment);
        }

        @Override
        public Phases phases(Moment moment) {
            return Phases.local(moment, Optional.empty());
        }
    }

    /**
     * A group was refused permanently by the partition that coordinates it; it touches no account.
     *
     * @param failure the failed leg and the reason
     */
    @Message(value = 0x01A1, format = Crossings.FORMAT)
    record GroupRefused(GroupTransfer group, FailedLeg failure) implements GroupEvent {
        @Override
        public void evolve(Wallets state, Moment moment) {
            state.decide(group.first().decided(moment));
        }

        @Override
        public Answer answer(Wallets state, Moment moment) {
            return refusal(group, failure, state, moment);
        }

        @Override
        public Document document(Wallets state, Moment moment) {
            return WalletDocuments.refused(group.first(), failure.denial().why(), state, moment);
        }

        @Override
        public Phases phases(Moment moment) {
            return TccPhases.tried(moment, Optional.of(failure.denial().why()), group.others());
        }
    }

    /**
     * The coordinator has reserved its part and asks the others.
     *
     * @param postings the accounts after the event
     */
    @Message(value = 0x01A2, format = Crossings.FORMAT)
    record GroupBegun(GroupTransfer group, List<Posting> postings) implements GroupEvent {
        @Override
        public void evolve(Wallets state, Moment moment) {
            post(state, moment);
            group.reverse(state, false);
            OpenGroup open = OpenGroup.of(group, moment);
            TccGroups.of(state).keep(open);
            for (int other : group.others()) {
                List<Share> shares = Share.of(group.legs(), other);
                state.channels()
                        .send(
                                moment,
                                ChannelAddress.of(other, Crossings.SYSTEM),
                                to -> new TryBranch(to, open.id(), group.first().tenant(), shares));
            }
        }

        @Override
        public Answer answer(Wallets state, Moment moment) {
            return new Answer.Accepted(Answer.Success.PENDING, new Begun(group.id(), moment));
        }

        @Override
        public Document document(Wallets state, Moment moment) {
            return WalletDocuments.pending(group.first(), state, moment);
        }

        @Override
        public Phases phases(Moment moment) {
            return TccPhases.tried(moment, Optional.empty(), group.others());
        }
    }

    /**
     * A group has ended: all participants have confirmed, or one has refused its try.
     *
     * @param open the group as it was at its end
     * @param postings accounts whose money is released
     */
    @Message(value = 0x01A4, format = Crossings.FORMAT)
    record GroupEnded(HearBranch cause, OpenGroup open, List<Posting> postings)
            implements GroupEvent, EndingEvent<Wallets> {
        @Override
        public GroupTransfer group() {
            return open.group();
        }

        @Override
        public void evolve(Wallets state, Moment moment) {
            close(state, moment);
            if (hasMoved()) {
                group().legs().forEach(leg -> leg.transfer().countSucceeded(state, moment));
            }
            state.decide(group().first().decided(moment));
        }

        /** Ends the group without deciding its id. */
        void close(Wallets state, Moment moment) {
            state.channels().receive(cause.arrival());
            post(state, moment);
            TccGroups.of(state).end(open.id());
            if (!hasMoved()) {
                group().reverse(state, true);
                open.tried().forEach(other -> BranchEnded.order(state, moment, open, other, false));
            }
        }

        @Override
        public Answer answer(Wallets state, Moment moment) {
            if (!hasMoved()) {
                return refusal(group(), open.failure().orElseThrow(), state, moment);
            }
            return isGroup()
                    ? paid(group(), state, moment)
                    : Settled.of(group().first(), open.balance(), cause.balance(), state, moment);
        }

        @Override
        public HearBranch cause(Wallets state) {
            return cause;
        }

        @Override
        public Key outcomeKey() {
            return group().outcomeKey();
        }

        @Override
        public boolean hasMoved() {
            return open.failure().isEmpty();
        }

        @Override
        public Document document(Wallets state, Moment moment) {
            return open.failure()
                    .map(no ->
                            WalletDocuments.refused(group().first(), no.denial().why(), state, moment))
                    .orElseGet(() -> WalletDocuments.succeeded(group().first(), state, moment));
        }

        @Override
        public Phases phases(Moment moment) {
            return TccPhases.ended(open, moment);
        }
    }
}
