package io.windlass.features.wallet.holds;

import io.windlass.base.check.Invariant;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.tcc.CrossingCommand;
import io.windlass.features.wallet.tcc.OpenGroup;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.table.Key;
import java.util.List;
import java.util.Optional;

/**
 * A capture whose {@code to_account} is in another partition than its payer. If the hold names that
 * receiver, it is an ordinary capture. Otherwise the receiver may refuse, so the capture runs as a
 * {@link HoldGroup} of one leg, and a refusal leaves the hold as it was.
 *
 * @param capture the request
 * @param payer the payer's partition
 * @param receiver the receiver's partition
 */
@Message(value = 0x0121, format = 2)
public record CaptureAcross(HoldCommand.CaptureHold capture, int payer, int receiver) implements CrossingCommand {
    @Override
    public Outcome<Wallets> decide(Wallets state, Moment moment) {
        return capture.named(
                state,
                moment,
                () -> capture.decide(
                        state, moment, hold -> capture.decide(state, hold, () -> begin(state, hold, moment))));
    }

    private Outcome<Wallets> begin(Wallets state, Hold hold, Moment moment) {
        HoldGroup group = group();
        LegRun run = LegRun.trying(state, group.tenant(), group.id(), moment);
        Invariant.hold(run.pay(group.legs()).isEmpty(), "a valid capture fails as a leg");
        return group.backlog(state)
                .orElseGet(() -> Outcome.logged(
                        new CaptureEvent.CaptureBegun(this, run.first(), hold.remaining(), run.reserved())));
    }

    /** The group that this capture runs as. */
    HoldGroup group() {
        HoldCommand.Target target = capture.target();
        HoldLeg leg = new HoldLeg(
                0,
                HoldLeg.Op.CAPTURE,
                new HoldLeg.Side(target.from(), payer),
                new HoldLeg.Side(capture.to(), receiver),
                0,
                0,
                new HoldLeg.Terms(target.holdId(), 0, capture.amount(), capture.isFinal()));
        return new HoldGroup(capture.id(), target.tenant(), List.of(leg.with(capture.note())), true);
    }

    @Override
    public long touch(Wallets state) {
        return capture.touch(state);
    }

    @Override
    public Optional<Answer> mismatch(Wallets state, Event<Wallets> first, Moment moment) {
        return capture.mismatch(state, first, moment);
    }

    /** The scope and the id of the request. */
    OpenGroup.Id id() {
        return new OpenGroup.Id(capture.target().key().scope(), capture.id().value());
    }

    @Override
    public Key outcomeKey() {
        return Key.of(id().account(), id().group());
    }

    @Override
    public boolean isAwaited() {
        return true;
    }
}
