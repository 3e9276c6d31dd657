package io.windlass.features.wallet.holds;

import io.windlass.features.wallet.ledger.WalletCommand;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.tcc.FailedLeg;
import io.windlass.kernel.channel.Arrival;
import io.windlass.kernel.channel.ChannelCommand;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;

/**
 * Asks a partition to reserve what its part of a {@link HoldGroup} needs.
 *
 * @param arrival identifies the channel message
 */
@Message(value = 0x011E, format = 2)
public record TryPart(Arrival arrival, GroupPart part) implements WalletCommand, ChannelCommand<Wallets> {
    @Override
    public Outcome<Wallets> decideNext(Wallets state, Moment moment) {
        LegRun run = LegRun.trying(state, part.tenant(), part.groupId(), moment);
        Optional<FailedLeg> failure = run.run(part);
        return failure.isPresent()
                ? Outcome.logged(new PartTried(this, failure, LegsReserved.NONE))
                : CaptureIds.claiming(
                        new PartTried(this, failure, run.reserved()),
                        state,
                        part.tenant(),
                        part.groupId(),
                        part.legs(),
                        moment.partition());
    }

    @Override
    public long touch(Wallets state) {
        long touched = 0;
        for (HoldLeg leg : part.legs()) {
            touched += part.id().isReceiving() ? 0 : leg.touch(state, part.tenant());
        }
        return touched;
    }
}
