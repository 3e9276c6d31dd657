package io.windlass.features.wallet.holds;

import io.windlass.features.wallet.ledger.WalletCommand;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.tcc.FailedLeg;
import io.windlass.features.wallet.tcc.OpenGroup;
import io.windlass.kernel.channel.Arrival;
import io.windlass.kernel.channel.ChannelCommand;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.Optional;

/**
 * A partition's reply to the coordinator of a {@link HoldGroup}.
 *
 * @param arrival identifies the channel message
 * @param group the key of the coordinator's row
 * @param step the step that the partition took
 * @param failure the reason, if its try was refused
 * @param owed after a try, the amounts that receivers in other partitions have to reserve
 * @param balance after a confirm, the posted balance of the part's first account
 */
@Message(value = 0x0120, format = 2)
public record HearPart(
        Arrival arrival,
        OpenGroup.Id group,
        GroupPart.Id part,
        OpenGroup.Step step,
        Optional<FailedLeg> failure,
        List<Owed> owed,
        long balance)
        implements WalletCommand, ChannelCommand<Wallets> {
    @Override
    public Outcome<Wallets> decideNext(Wallets state, Moment moment) {
        Optional<OpenHoldGroup> found = Holds.of(state).holdGroup(group).filter(open -> open.awaits(part));
        if (found.isEmpty()) {
            return ChannelCommand.early("the group that this is of");
        }
        OpenHoldGroup open = found.get().heard(this);
        if (!open.isOver()) {
            return Outcome.logged(new PartHeard(this));
        }
        if (open.capture().isPresent()) {
            return Outcome.logged(new CaptureEvent.CaptureEnded(this, open));
        }
        HoldGroupEvent ended = new HoldGroupEvent.HoldGroupEnded(this, open);
        return open.group().isAwaited()
                        && open.failure().filter(FailedLeg::isPassing).isPresent()
                ? Outcome.preferring(new HoldGroupWithdrawn(this, open), ended)
                : Outcome.logged(ended);
    }
}
