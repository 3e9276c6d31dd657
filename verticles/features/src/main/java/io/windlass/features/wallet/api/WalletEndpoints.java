package io.windlass.features.wallet.api;

import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Field;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The wallet's public interface, in the order it is documented. */
public final class WalletEndpoints {
    public static final List<Endpoint<Wallets>> ALL = Stream.of(
                    AccountEndpoints.ALL,
                    HistoryEndpoints.ALL,
                    EventEndpoints.ALL,
                    TransferEndpoints.ALL,
                    HoldEndpoints.ALL,
                    List.of(AccountEndpoints.SET_METADATA, GroupEndpoint.ONLY),
                    CurrencyEndpoints.ALL)
            .flatMap(List::stream)
            .toList();

    private WalletEndpoints() {}

    static Endpoint<Wallets> get(int number, String path, String summary, List<Field<?>> fields, Verb<Wallets> verb) {
        return new Endpoint<>(
                number, Endpoint.Method.GET, path, Endpoint.Scope.READ, summary, fields, Optional.empty(), verb);
    }

    static Endpoint<Wallets> operate(
            int number,
            Endpoint.Method method,
            String path,
            String summary,
            List<Field<?>> fields,
            Verb.Single<Wallets> verb) {
        return new Endpoint<>(number, method, path, Endpoint.Scope.OPERATE, summary, fields, Optional.empty(), verb);
    }
}
