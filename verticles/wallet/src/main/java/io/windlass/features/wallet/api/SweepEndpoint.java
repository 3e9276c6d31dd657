package io.windlass.features.wallet.api;

import io.windlass.features.wallet.history.StripedAccount;
import io.windlass.features.wallet.ledger.Catalog;
import io.windlass.features.wallet.ledger.Note;
import io.windlass.features.wallet.ledger.NotedTransfer;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.WalletFields;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.money.Currency;
import io.windlass.features.wallet.saga.TransferAcross;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.rule.CommandId;
import java.util.List;
import java.util.Optional;

/** The endpoint that transfers all the money which an account has available. */
final class SweepEndpoint {
    private static final Field<String> ID = WalletFields.id("s-1");
    private static final Field<String> TO = Field.body("to_account", WalletFields.TO.type(), "bank");

    static final Endpoint<Wallets> ONLY = new Endpoint<>(
            138,
            Endpoint.Method.POST,
            "/v1/transfers/sweep",
            Endpoint.Scope.WRITE,
            "Transfers all the available money of an account, without its overdraft",
            List.of(
                    WalletFields.HOLDER,
                    TO,
                    WalletFields.CURRENCY,
                    ID,
                    WalletFields.DESCRIPTION,
                    WalletFields.METADATA,
                    WalletFields.REFERENCE),
            Optional.of(ID),
            new Verb.Submit<>(
                    WalletResults.extended(
                            WalletResults.TRANSFER,
                            WalletResults.amount("amount", "25.00").usually()),
                    List.of(Answer.Success.DONE, Answer.Success.PENDING),
                    SweepEndpoint::read));

    private SweepEndpoint() {}

    private static Read<Verb.Intent<Wallets>> read(Request request) {
        Optional<Currency> currency = Catalog.currency(request);
        if (currency.isEmpty()) {
            return Catalog.unknownCurrency(request);
        }
        Transfer sweep = Transfer.of(
                        CommandId.of(request.get(ID)),
                        request.tenant(),
                        request.get(WalletFields.HOLDER),
                        request.get(TO),
                        0,
                        currency.get().number())
                .with(Note.of(request).referenced(request).marked(Note.SWEEP));
        if (sweep.from().equals(sweep.to())) {
            return Read.bad(Transfer.SAME_ACCOUNT, TO.name(), "from_account and to_account are the same");
        }
        Verb.Intent<Wallets> intent = intent(request, sweep);
        return Read.good(new Verb.Intent<>(
                intent.route(),
                intent.command(),
                intent.across(),
                intent.spread().map(striped -> first -> partitions -> ofStripes(request, sweep, partitions))));
    }

    /** The first read keeps the account unlocked while a partition is away. */
    private static Step<Wallets, Answer> ofStripes(Request request, Transfer sweep, int partitions) {
        LockedStripes locked = new LockedStripes(
                sweep.from().name(), request.timeNanos() ^ sweep.id().value().low(), partitions);
        return StripedAccount.read(locked.name(), partitions)
                .then(() -> locked.run(account ->
                        Plan.submit(intent(request, sweep.with(account.sum().spendable())))));
    }

    private static Verb.Intent<Wallets> intent(Request request, Transfer sweep) {
        Catalog catalog = Catalog.of(request);
        return GuardedRequest.of(
                catalog,
                sweep,
                new Verb.Intent<>(
                        catalog.route(sweep),
                        new NotedTransfer(sweep),
                        partition -> new TransferAcross(sweep, partition, true)));
    }
}
