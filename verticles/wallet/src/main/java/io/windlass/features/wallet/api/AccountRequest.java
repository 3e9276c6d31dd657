package io.windlass.features.wallet.api;

import io.windlass.features.wallet.history.StripedAccount;
import io.windlass.features.wallet.ledger.Catalog;
import io.windlass.features.wallet.ledger.Described;
import io.windlass.features.wallet.ledger.Stripes;
import io.windlass.features.wallet.ledger.WalletAccount;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.rule.Moment;
import java.util.function.Function;

/** The account of a request's path. */
record AccountRequest(
        @Tenant int tenant, @Described.AccountName String accountId) {

    /** Renders the response body for an existing account. */
    interface Rendering {
        Document of(Wallets state, WalletAccount account, Moment now);
    }

    /** Reads the present state of the account, or of all its stripes. */
    Verb.Asking<Wallets> ask(Request request, Rendering rendering, Function<StripedAccount, Document> ofStripes) {
        if (Catalog.isStriped(request, accountId)) {
            Plan<Wallets> plan = partitions -> StripedAccount.read(Wallets.name(tenant, accountId), partitions)
                    .map(account -> Answer.done(ofStripes.apply(account)));
            return plan;
        }
        Question<Wallets> question = (state, now) -> new Finding.Found<>(state.find(tenant, accountId)
                .map(row -> Answer.done(rendering.of(state, row, now)))
                .orElseGet(() -> state.prefixes.absence(tenant, accountId, now)));
        return Stripes.unlessStriped(request, accountId, question);
    }
}
