package io.windlass.features.wallet.api;

import io.windlass.features.wallet.history.AccountList;
import io.windlass.features.wallet.history.BalanceAt;
import io.windlass.features.wallet.history.HistoryFields;
import io.windlass.features.wallet.history.PastMoment;
import io.windlass.features.wallet.history.Statement;
import io.windlass.features.wallet.history.StatementCursor;
import io.windlass.features.wallet.history.StripedBalanceAt;
import io.windlass.features.wallet.history.StripedStatement;
import io.windlass.features.wallet.ledger.Catalog;
import io.windlass.features.wallet.ledger.Stripes;
import io.windlass.features.wallet.ledger.WalletFields;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import java.util.List;

/** The endpoints that list accounts and read their history. */
final class HistoryEndpoints {
    private static final String ACCOUNTS = "/v1/accounts";
    private static final String PATH = ACCOUNTS + "/{account_id}";

    static final List<Endpoint<Wallets>> ALL = List.of(
            WalletEndpoints.get(
                    141,
                    ACCOUNTS,
                    "Lists accounts in the order in which they were opened",
                    List.of(HistoryFields.PREFIX, HistoryFields.LIMIT, HistoryFields.ACCOUNTS_CURSOR),
                    new Verb.Ask<>(HistoryResults.ACCOUNTS, request -> Read.good(new AccountList(request)))),
            WalletEndpoints.get(
                    142,
                    PATH + "/explain",
                    "Reads the event that produced a current or historical balance",
                    List.of(WalletFields.ACCOUNT_ID, HistoryFields.AT_TIME, HistoryFields.AT_POSITION),
                    new Verb.Ask<>(HistoryResults.EXPLANATION, request -> balance(request, true))),
            WalletEndpoints.get(
                    143,
                    PATH + "/statement",
                    "Reads the statement of an account",
                    List.of(
                            WalletFields.ACCOUNT_ID,
                            HistoryFields.FROM,
                            HistoryFields.TO,
                            HistoryFields.LIMIT,
                            HistoryFields.ORDER,
                            HistoryFields.CURSOR),
                    new Verb.Ask<>(HistoryResults.STATEMENT, HistoryEndpoints::statement)));

    private HistoryEndpoints() {}

    /** A question about an account at the moment that a request names, or at the newest event. */
    static Read<Verb.Asking<Wallets>> balance(Request request, boolean explains) {
        String accountId = request.get(WalletFields.ACCOUNT_ID);
        int tenant = request.tenant();
        if (Catalog.isStriped(request, accountId)) {
            return PastMoment.of(request)
                    .then(then -> Read.good(new StripedBalanceAt(tenant, accountId, then, explains)));
        }
        BalanceAt.Shown shown = explains ? BalanceAt::explanation : BalanceAt::balance;
        return PastMoment.of(request)
                .then(then -> Read.good(
                        Stripes.unlessStriped(tenant, accountId, new BalanceAt(tenant, accountId, then, shown))));
    }

    private static Read<Verb.Asking<Wallets>> statement(Request request) {
        String accountId = request.get(WalletFields.ACCOUNT_ID);
        int tenant = request.tenant();
        if (Catalog.isStriped(request, accountId)) {
            return StripedStatement.of(request);
        }
        return StatementCursor.of(request)
                .then(place -> Read.good(Stripes.unlessStriped(
                        tenant, accountId, new Statement(tenant, accountId, place, HistoryFields.limit(request)))));
    }
}
