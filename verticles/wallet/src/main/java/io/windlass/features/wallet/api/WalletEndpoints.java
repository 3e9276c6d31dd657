package io.windlass.features.wallet.api;

import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.orders.ReservedPrefixes;
import io.windlass.kernel.endpoint.Endpoint;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The wallet's public interface, in the order it is documented. */
public final class WalletEndpoints {
    private WalletEndpoints() {}

    /** The endpoints; {@code announcers} has the system of each event of other systems. */
    public static List<Endpoint<Wallets>> all(Map<String, String> announcers, ReservedPrefixes reserved) {
        return Stream.of(
                        AccountEndpoints.ALL,
                        HistoryEndpoints.ALL,
                        new EventEndpoints(announcers).all(),
                        TransferEndpoints.ALL,
                        HoldEndpoints.ALL,
                        List.of(AccountEndpoints.SET_METADATA, GroupEndpoint.ONLY, SweepEndpoint.ONLY),
                        CurrencyEndpoints.ALL)
                .flatMap(List::stream)
                .map(new OwnerGuards(reserved)::guard)
                .toList();
    }
}
