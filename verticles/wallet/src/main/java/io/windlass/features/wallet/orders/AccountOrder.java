package io.windlass.features.wallet.orders;

import io.windlass.features.wallet.accounts.OpenAccount;
import io.windlass.features.wallet.ledger.Crossings;
import io.windlass.features.wallet.ledger.Metadata;
import io.windlass.features.wallet.standing.AccountKind;
import io.windlass.kernel.channel.ChannelAddress;
import io.windlass.kernel.channel.Channels;
import io.windlass.kernel.rule.Moment;
import java.util.function.BooleanSupplier;

/**
 * A request from another feature to open a {@code system} account unless it exists.
 *
 * @param tenant the owning tenant
 * @param account its id and partition
 * @param currency see {@link Denomination#currency}
 */
public record AccountOrder(int tenant, TransferOrder.Party account, int currency) {
    /** Sends the order, as {@link TransferOrder#send} does. */
    public void send(Channels channels, Moment moment) {
        OpenAccount opening =
                new OpenAccount(tenant, account.accountId(), currency, AccountKind.SYSTEM, 0, Metadata.NONE);
        channels.send(
                moment,
                ChannelAddress.of(account.partition(), Crossings.SYSTEM),
                arrival -> new OrderAccount(arrival, opening));
    }

    /** A condition that holds once the accounts ordered so far in {@code partition} are open. */
    public static BooleanSupplier opened(Channels committed, int partition) {
        return committed.delivery(ChannelAddress.of(partition, Crossings.SYSTEM));
    }
}
