package io.windlass.features.wallet.api;

import io.windlass.features.wallet.history.AccountList;
import io.windlass.features.wallet.history.StatementRequest;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.ListSearch;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.record.RecordEndpoint;
import java.util.List;

/** The endpoints that list accounts and read their history. */
final class HistoryEndpoints {
    private static final String ACCOUNTS = "/v1/accounts";
    private static final String PATH = ACCOUNTS + "/{account_id}";

    static final List<Endpoint<Wallets>> ALL = List.of(
            ListSearch.of(
                    RecordEndpoint.get(
                                    141,
                                    ACCOUNTS,
                                    Endpoint.Scope.READ,
                                    "Lists accounts in the order in which they were opened")
                            .reads(
                                    AccountList.AccountsRequest.class,
                                    HistoryResults.ACCOUNTS,
                                    (asked, request) -> Read.good(new AccountList(asked, ListSearch.text(request)))),
                    "account_id",
                    "metadata"),
            RecordEndpoint.get(
                            142,
                            PATH + "/explain",
                            Endpoint.Scope.READ,
                            "Reads the event that produced a current or historical balance")
                    .reads(BalanceRequest.class, HistoryResults.EXPLANATION, BalanceRequest::explanation),
            RecordEndpoint.get(143, PATH + "/statement", Endpoint.Scope.READ, "Reads the statement of an account")
                    .reads(StatementRequest.class, HistoryResults.STATEMENT, StatementRequest::read));

    private HistoryEndpoints() {}
}
