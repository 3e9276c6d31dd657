package io.windlass.features.wallet.tcc;

import io.windlass.features.wallet.ledger.Posting;
import io.windlass.features.wallet.ledger.WalletCommand;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.channel.Arrival;
import io.windlass.kernel.channel.ChannelCommand;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.Optional;

/**
 * A participant's reply to the coordinator of a group.
 *
 * @param arrival identifies the channel message
 * @param id of the group
 * @param step the step that the participant took
 * @param failure the reason, if its try was refused
 * @param balance after a confirm, the posted balance of the branch's last account; otherwise 0
 */
@Message(value = 0x011A, format = 2)
public record HearBranch(
        Arrival arrival, OpenGroup.Id id, OpenGroup.Step step, Optional<FailedLeg> failure, long balance)
        implements WalletCommand, ChannelCommand<Wallets> {
    @Override
    public Outcome<Wallets> decideNext(Wallets state, Moment moment) {
        Optional<OpenGroup> found = TccGroups.of(state).group(id);
        if (found.isEmpty()) {
            return TccGroups.of(state)
                    .otherReply(this)
                    .map(event -> Outcome.<Wallets>logged(event))
                    .orElseGet(() -> ChannelCommand.early("the group that this is of"));
        }
        OpenGroup group = found.get().heard(this);
        if (!group.isToDecide()) {
            return Outcome.logged(
                    group.waiting() == 0
                            ? new GroupEvent.GroupEnded(this, group, List.of())
                            : new GroupHeard(this, false, List.of(), List.of()));
        }
        boolean isConfirmed = group.failure().isEmpty();
        List<Share> own = Share.of(group.group().legs(), Leg.HERE);
        List<Posting> postings = new Changes(state).end(own, isConfirmed).postings();
        if (group.group().isAwaited()
                && group.failure().filter(FailedLeg::isPassing).isPresent()) {
            return Outcome.preferring(
                    new GroupWithdrawn(this, group, postings), new GroupEvent.GroupEnded(this, group, postings));
        }
        return Outcome.logged(
                isConfirmed
                        ? new GroupHeard(this, true, own, postings)
                        : new GroupEvent.GroupEnded(this, group, postings));
    }

    @Override
    public long touch(Wallets state) {
        return state.touchName(id.account());
    }
}
