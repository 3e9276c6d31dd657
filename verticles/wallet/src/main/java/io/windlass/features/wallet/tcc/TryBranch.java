package io.windlass.features.wallet.tcc;

import io.windlass.features.wallet.ledger.Denial;
import io.windlass.features.wallet.ledger.WalletCommand;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.channel.Arrival;
import io.windlass.kernel.channel.ChannelCommand;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.Optional;

/**
 * Reserves the money that a group wants to move here.
 *
 * @param arrival identifies the channel message
 * @param id of the group
 * @param tenant the owning tenant
 * @param shares the amounts to reserve
 */
@Message(value = 0x0118, format = 2)
public record TryBranch(Arrival arrival, OpenGroup.Id id, int tenant, List<Share> shares)
        implements WalletCommand, ChannelCommand<Wallets> {
    @Override
    public Outcome<Wallets> decideNext(Wallets state, Moment moment) {
        boolean isCancelled = TccGroups.of(state).branch(id).isPresent();
        if (isCancelled) {
            Denial denial = new Denial(WalletRejection.TRANSFER_CANCELLED, 0);
            FailedLeg late = new FailedLeg(shares.get(0).leg(), denial);
            return Outcome.logged(new BranchTried(this, Optional.of(late), List.of()));
        }
        Changes changes = new Changes(state);
        Optional<FailedLeg> failure = changes.reserve(shares);
        return Outcome.logged(new BranchTried(this, failure, failure.isPresent() ? List.of() : changes.postings()));
    }

    @Override
    public long touch(Wallets state) {
        long touched = 0;
        for (Share share : shares) {
            touched += state.touchName(share.account());
        }
        return touched;
    }
}
