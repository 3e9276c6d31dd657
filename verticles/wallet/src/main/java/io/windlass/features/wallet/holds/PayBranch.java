package io.windlass.features.wallet.holds;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Applies a capture or release of a hold in the receiver's partition.
 *
 * @param arrival identifies the channel message
 * @param id of the hold
 * @param tenant the owning tenant
 * @param paid the captured amount, minor units
 * @param released the released amount
 * @param shares the credit of each capture, for statements; format 2 has none. The top bit of
 *     {@code released} tells that they follow
 */
@Message(value = 0x011C, format = 2)
public record PayBranch(Arrival arrival, OpenGroup.Id id, int tenant, long paid, long released, List<Share> shares)
        implements WalletCommand, ChannelCommand<Wallets> {
    @Override
    public void write(Sink sink) {
        arrival.write(sink);
        sink.u128(id.account())
                .u128(id.group())
                .u32(tenant)
                .u64(paid)
                .u64(shares.isEmpty() ? released : released | Long.MIN_VALUE);
        if (!shares.isEmpty()) {
            sink.u8(shares.size());
            shares.forEach(share -> share.write(sink));
        }
    }

    static PayBranch read(Source source) {
        Arrival arrival = Arrival.read(source);
        OpenGroup.Id id = new OpenGroup.Id(source.u128(), source.u128());
        int tenant = source.u32();
        long paid = source.u64();
        long released = source.u64();
        List<Share> shares = new ArrayList<>();
        for (int count = released < 0 ? source.u8() : 0; count > 0; count--) {
            shares.add(Share.read(source));
        }
        return new PayBranch(arrival, id, tenant, paid, released & Long.MAX_VALUE, List.copyOf(shares));
    }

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
