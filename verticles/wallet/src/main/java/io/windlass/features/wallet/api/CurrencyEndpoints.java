package io.windlass.features.wallet.api;

import io.windlass.features.wallet.accounts.CurrencyCommand;
import io.windlass.features.wallet.accounts.CurrencyDocument;
import io.windlass.features.wallet.ledger.Described;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.rule.Moment;
import java.util.List;

/** The endpoints of currencies. */
final class CurrencyEndpoints {

    static final List<Endpoint<Wallets>> ALL = List.of(
            RecordEndpoint.get(121, "/v1/currencies", Endpoint.Scope.READ, "Lists the currencies")
                    .asks(ListCurrencies.class, Listed.class),
            RecordEndpoint.put(122, "/v1/currencies/{code}", Endpoint.Scope.OPERATE, "Registers a currency")
                    .serves(
                            NewCurrency.class,
                            form -> new Verb.Submit<>(
                                    RecordEndpoint.result(CurrencyDocument.class),
                                    WalletResults.DONE_OR_CREATED,
                                    request -> Read.good(form.read(request).register()))));

    private CurrencyEndpoints() {}

    private record Listed(
            @Property(example = "1") long edition,
            @Property(example = "1") long number,
            @Property List<CurrencyDocument> currencies)
            implements RecordDocument {}

    private record ListCurrencies() implements Question<Wallets> {
        @Override
        public Finding<Wallets> ask(Wallets state, Moment now) {
            List<CurrencyDocument> all = state.allCurrencies().stream()
                    .map(row -> CurrencyDocument.of(row, state.nameOf(row)))
                    .toList();
            return new Finding.Found<>(Answer.done(
                    new Listed(state.registry().edition(), state.registry().number(), all)));
        }
    }

    private record NewCurrency(
            @Tenant int tenant,

            @Property(pattern = Described.CODE, max = 12, example = "XYZ")
            String code,

            @Property(max = 9, example = "3") int scale,

            @Property(min = 1, max = 100, example = "Example point")
            String name) {
        Verb.Intent<Wallets> register() {
            return new Verb.Intent<>(Route.shared(tenant), new CurrencyCommand.RegisterCurrency(0, scale, code, name));
        }
    }
}
