package io.windlass.features.wallet.holds;

import io.windlass.features.wallet.ledger.AccountView;
import io.windlass.features.wallet.ledger.Posting;
import io.windlass.features.wallet.ledger.WalletCommand;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.tcc.Branch;
import io.windlass.features.wallet.tcc.OpenGroup;
import io.windlass.features.wallet.tcc.Share;
import io.windlass.features.wallet.tcc.TccGroups;
import io.windlass.kernel.channel.Arrival;
import io.windlass.kernel.channel.ChannelCommand;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;

/**
 * Applies a capture or release of a hold in the receiver's partition.
 *
 * @param arrival identifies the channel message
 * @param id of the hold
 * @param tenant the owning tenant
 * @param paid the captured amount, minor units
 * @param released the released amount
 */
@Message(value = 0x011C, format = 2)
public record PayBranch(Arrival arrival, OpenGroup.Id id, int tenant, long paid, long released)
        implements WalletCommand, ChannelCommand<Wallets> {
    @Override
    public Outcome<Wallets> decideNext(Wallets state, Moment moment) {
        Optional<Branch> branch = TccGroups.of(state).branch(id);
        if (branch.isEmpty()) {
            return ChannelCommand.early("the hold that pays");
        }
        Share share = branch.get().shares().get(0);
        AccountView receiver = state.credited();
        state.view(share.account(), receiver);
        Posting to = Posting.of(state, receiver, paid, 0, -paid - released);
        return Outcome.logged(new BranchPaid(this, share.less(paid + released), to));
    }
}
