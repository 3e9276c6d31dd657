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
 * Confirms or cancels a group's reservation in this partition. A cancel without a reservation is
 * recorded, so that a late {@link TryBranch} reserves nothing.
 *
 * @param arrival identifies the channel message
 * @param id of the group
 * @param tenant the owning tenant
 * @param isConfirmed whether the money moves
 */
@Message(value = 0x0119, format = 2)
public record EndBranch(Arrival arrival, OpenGroup.Id id, int tenant, boolean isConfirmed)
        implements WalletCommand, ChannelCommand<Wallets> {
    @Override
    public Outcome<Wallets> decideNext(Wallets state, Moment moment) {
        Optional<Branch> branch = TccGroups.of(state).branch(id).filter(one -> !one.isCancelled());
        if (branch.isEmpty() && isConfirmed) {
            return ChannelCommand.early("the branch that is confirmed");
        }
        List<Share> shares = branch.map(Branch::shares).orElse(List.of());
        List<Posting> postings = new Changes(state).end(shares, isConfirmed).postings();
        return Outcome.logged(new BranchEnded(this, shares, postings));
    }
}
