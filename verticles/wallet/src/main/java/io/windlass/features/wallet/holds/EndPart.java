package io.windlass.features.wallet.holds;

import io.windlass.features.wallet.ledger.WalletCommand;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.channel.Arrival;
import io.windlass.kernel.channel.ChannelCommand;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;

/**
 * Confirms or cancels a part of a {@link HoldGroup}. The coordinator sends it only after it has
 * heard that the try has succeeded.
 *
 * @param arrival identifies the channel message
 * @param isConfirmed whether the legs take effect
 */
@Message(value = 0x011F, format = 2)
public record EndPart(Arrival arrival, GroupPart.Id id, boolean isConfirmed)
        implements WalletCommand, ChannelCommand<Wallets> {
    @Override
    public Outcome<Wallets> decideNext(Wallets state, Moment moment) {
        return Holds.of(state)
                .part(id)
                .map(part -> LegRun.repeat(state, part).ended(isConfirmed))
                .map(applied -> Outcome.<Wallets>logged(new PartEnded(this, applied)))
                .orElseGet(() -> ChannelCommand.early("the part that ends"));
    }
}
