package io.windlass.features.wallet.holds;

import io.windlass.features.wallet.ledger.Crossings;
import io.windlass.features.wallet.ledger.Posting;
import io.windlass.features.wallet.ledger.PostingEvent;
import io.windlass.features.wallet.ledger.WalletEvent;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.tcc.OpenGroup;
import io.windlass.features.wallet.tcc.TccGroups;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;

/** A partition has confirmed or cancelled its part of a {@link HoldGroup}. */
@Message(value = 0x01AE, format = Crossings.FORMAT)
public record PartEnded(EndPart cause, LegsApplied applied) implements WalletEvent, RecordEvent<Wallets>, PostingEvent {
    @Override
    public void evolve(Wallets state, Moment moment) {
        GroupPart part = Holds.of(state).part(cause.id()).orElseThrow();
        state.channels().receive(cause.arrival());
        Holds.of(state).end(part);
        part.claims().forEach(Holds.of(state)::unclaim);
        if (!cause.isConfirmed()) {
            part.branches().forEach(branch -> TccGroups.of(state).forget(branch.id()));
        }
        applied.evolve(state, part.tenant(), moment);
        if (cause.isConfirmed()) {
            part.legs().forEach(leg -> settle(state, part, leg));
        }
        OpenGroup.Step step =
                OpenGroup.Step.of(cause.isConfirmed() ? OpenGroup.Kind.CONFIRMED : OpenGroup.Kind.CANCELLED, moment);
        long balance = postings().isEmpty() ? 0 : postings().get(0).posted();
        state.channels()
                .send(
                        moment,
                        cause.arrival().from(),
                        back -> new HearPart(
                                back, part.group(), part.id(), step, Optional.empty(), List.of(), balance));
    }

    /** Takes a capture that has funded a leg here off what its hold still brings. */
    private static void settle(Wallets state, GroupPart part, HoldLeg leg) {
        leg.funding()
                .filter(credit -> credit.isIncoming() && leg.funds(part.id().partition()))
                .ifPresent(credit -> {
                    OpenGroup.Id hold = leg.holdKey(part.tenant()).group();
                    TccGroups.of(state)
                            .expect(
                                    hold,
                                    TccGroups.of(state)
                                            .branch(hold)
                                            .orElseThrow()
                                            .shares()
                                            .get(0)
                                            .less(credit.amount()));
                });
    }

    @Override
    public List<Posting> postings() {
        return applied.postings();
    }
}
