package io.windlass.features.wallet.api;

import io.windlass.features.wallet.accounts.CurrencyCommand;
import io.windlass.features.wallet.accounts.CurrencyDocument;
import io.windlass.features.wallet.ledger.WalletFields;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.RecordEndpoint;
import java.util.List;

/** The endpoints of currencies. */
final class CurrencyEndpoints {
    private static final Question<Wallets> LIST = (state, now) -> new Finding.Found<>(Answer.done(currencies(state)));

    static final List<Endpoint<Wallets>> ALL = List.of(
            WalletEndpoints.get(
                    121,
                    "/v1/currencies",
                    "Lists the currencies",
                    List.of(),
                    new Verb.Ask<>(
                            RecordEndpoint.result(Listed.class),
                            request -> Read.good(new Verb.Inquiry<>(Route.lowest(request.tenant()), LIST)))),
            WalletEndpoints.operate(
                    122,
                    Endpoint.Method.PUT,
                    "/v1/currencies/{code}",
                    "Registers a currency",
                    List.of(WalletFields.CODE, WalletFields.SCALE, WalletFields.NAME),
                    new Verb.Submit<>(
                            RecordEndpoint.result(CurrencyDocument.class),
                            WalletResults.DONE_OR_CREATED,
                            CurrencyEndpoints::register)));

    private CurrencyEndpoints() {}

    private record Listed(
            @Property(example = "1") long edition,
            @Property(example = "1") long number,
            @Property List<CurrencyDocument> currencies)
            implements RecordDocument {}

    private static Listed currencies(Wallets state) {
        List<CurrencyDocument> all = state.allCurrencies().stream()
                .map(row -> CurrencyDocument.of(row, state.nameOf(row)))
                .toList();
        return new Listed(state.registry().edition(), state.registry().number(), all);
    }

    private static Read<Verb.Intent<Wallets>> register(Request request) {
        return Read.good(new Verb.Intent<>(
                Route.shared(request.tenant()),
                new CurrencyCommand.RegisterCurrency(
                        0,
                        Math.toIntExact(request.get(WalletFields.SCALE)),
                        request.get(WalletFields.CODE),
                        request.get(WalletFields.NAME))));
    }
}
