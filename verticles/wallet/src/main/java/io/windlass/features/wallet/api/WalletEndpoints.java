package io.windlass.features.wallet.api;

import io.windlass.features.wallet.ledger.ArchivalCommand;
import io.windlass.features.wallet.ledger.WalletFields;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.legacy.AwaitFormat;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The wallet's public interface, in the order it is documented. */
public final class WalletEndpoints {
    private WalletEndpoints() {}

    /** The endpoints; {@code announcers} has the system of each event of other systems. */
    public static List<Endpoint<Wallets>> all(Map<String, String> announcers) {
        return Stream.of(
                        AccountEndpoints.ALL,
                        HistoryEndpoints.ALL,
                        new EventEndpoints(announcers).all(),
                        TransferEndpoints.ALL,
                        HoldEndpoints.ALL,
                        List.of(AccountEndpoints.SET_METADATA, GroupEndpoint.ONLY, SweepEndpoint.ONLY),
                        CurrencyEndpoints.ALL)
                .flatMap(List::stream)
                .toList();
    }

    /** Stands for a request whose command older nodes would misread. */
    static Read<Verb.Intent<Wallets>> tooNew(Request request) {
        return Read.good(new Verb.Intent<>(Route.at(0), new AwaitFormat(request.tenant())));
    }

    /** Reads a request, unless it has a reference that some node could not read. */
    static Read<Verb.Intent<Wallets>> referenced(Request request, Verb.Reader<Verb.Intent<Wallets>> reader) {
        return request.find(WalletFields.REFERENCE).isEmpty() || request.writes(ArchivalCommand.FORMAT)
                ? reader.read(request)
                : tooNew(request);
    }
}
