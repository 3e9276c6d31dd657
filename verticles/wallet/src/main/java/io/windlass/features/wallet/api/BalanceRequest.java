package io.windlass.features.wallet.api;

import io.windlass.features.wallet.history.BalanceAt;
import io.windlass.features.wallet.history.PastMoment;
import io.windlass.features.wallet.history.StripedAccount;
import io.windlass.features.wallet.history.StripedBalanceAt;
import io.windlass.features.wallet.history.ValueBalance;
import io.windlass.features.wallet.ledger.Catalog;
import io.windlass.features.wallet.ledger.Described;
import io.windlass.features.wallet.ledger.Stripes;
import io.windlass.features.wallet.ledger.WalletDocuments;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import java.time.LocalDate;
import java.util.Optional;

/** A question about an account at the moment that it names, or at the newest event. */
record BalanceRequest(AccountRequest account, PastMoment.Parameters at) {
    /** The same for a balance, which may go by value date. */
    record DatedRequest(
            BalanceRequest booked, @Described.AskedDay Optional<LocalDate> valueDate) {
        Read<Verb.Asking<Wallets>> balance(Request request) {
            if (valueDate.isEmpty()) {
                return booked.balance(request);
            }
            if (booked.at.atPosition().isPresent()) {
                return Read.bad(FieldType.INVALID_FIELD, "at_position", "value_date takes no at_position: use at_time");
            }
            String id = booked.account.accountId();
            return booked.at
                    .read(request.timeNanos())
                    .then(then -> Read.good(ValueBalance.ofOne(request.tenant(), id, valueDate.get(), then)));
        }
    }

    Read<Verb.Asking<Wallets>> balance(Request request) {
        return at.read(request.timeNanos())
                .then(then -> Read.good(
                        then.isPresent()
                                ? fromLog(request, then, false)
                                : account.ask(request, WalletDocuments::balance, StripedAccount::sum)));
    }

    Read<Verb.Asking<Wallets>> explanation(Request request) {
        return at.read(request.timeNanos()).then(then -> Read.good(fromLog(request, then, true)));
    }

    private Verb.Asking<Wallets> fromLog(Request request, Optional<PastMoment> then, boolean explains) {
        int tenant = account.tenant();
        String accountId = account.accountId();
        BalanceAt.Shown shown = explains ? BalanceAt::explanation : BalanceAt::balance;
        return Catalog.isStriped(request, accountId)
                ? new StripedBalanceAt(tenant, accountId, then, explains)
                : Stripes.unlessStriped(request, accountId, new BalanceAt(tenant, accountId, then, shown));
    }
}
