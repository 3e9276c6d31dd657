package io.windlass.features.wallet.api;

import io.windlass.features.wallet.accounts.OpenAccount;
import io.windlass.features.wallet.history.StripedAccount;
import io.windlass.features.wallet.ledger.Catalog;
import io.windlass.features.wallet.ledger.Metadata;
import io.windlass.features.wallet.ledger.Prefixes;
import io.windlass.features.wallet.ledger.WalletDocuments;
import io.windlass.features.wallet.ledger.WalletFields;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.money.Amounts;
import io.windlass.features.wallet.money.Currency;
import io.windlass.features.wallet.standing.AccountKind;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Access;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Preconditions;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.record.RecordEndpoint;
import java.util.List;
import java.util.Optional;

/** The endpoints of accounts. */
final class AccountEndpoints {
    private static final String PATH = "/v1/accounts/{account_id}";

    /**
     * Non-customer accounts and overdraft limits can both create money, so opening an account with
     * either needs the scope {@code operate}.
     */
    private static final Access OPENING = new Access.Raised(
            Endpoint.Scope.WRITE,
            Endpoint.Scope.OPERATE,
            List.of(
                    new Access.Condition<>(WalletFields.KIND, kind -> kind != AccountKind.CUSTOMER, "external"),
                    new Access.Condition<>(WalletFields.OPENING_LIMIT, limit -> !Amounts.isZero(limit), "100.00")));

    static final List<Endpoint<Wallets>> ALL = List.of(
            open(),
            RecordEndpoint.get(102, PATH, Endpoint.Scope.READ, "Reads an account")
                    .reads(
                            AccountRequest.class,
                            WalletResults.ACCOUNT,
                            (asked, request) ->
                                    Read.good(asked.ask(request, WalletDocuments::account, StripedAccount::document))),
            RecordEndpoint.get(
                            103,
                            PATH + "/balance",
                            Endpoint.Scope.READ,
                            "Reads the current or historical balances of an account")
                    .reads(
                            BalanceRequest.DatedRequest.class,
                            WalletResults.BALANCE,
                            BalanceRequest.DatedRequest::balance),
            operation(
                    104, "/freeze", "Freezes an account for debits, credits or both", AccountEdit.FreezeRequest.class),
            operation(105, "/unfreeze", "Unfreezes an account", AccountEdit.UnfreezeRequest.class),
            operation(106, "/close", "Closes an empty account permanently", AccountEdit.CloseRequest.class),
            operation(107, "/limit", "Sets the overdraft limit of a customer account", AccountEdit.LimitRequest.class),
            operation(
                    175, "/make-customer", "Makes an external account a customer", AccountEdit.CustomerRequest.class));

    static final Endpoint<Wallets> SET_METADATA = change(
            RecordEndpoint.post(135, PATH + "/metadata", Endpoint.Scope.WRITE, "Replaces the metadata of an account"),
            AccountEdit.MetadataRequest.class);

    private AccountEndpoints() {}

    private static Endpoint<Wallets> open() {
        return new Endpoint<>(
                101,
                Endpoint.Method.PUT,
                PATH,
                OPENING,
                "Opens an account",
                List.of(
                        WalletFields.ACCOUNT_ID,
                        WalletFields.CURRENCY,
                        WalletFields.KIND,
                        WalletFields.OPENING_LIMIT,
                        WalletFields.AFFINITY,
                        WalletFields.METADATA,
                        WalletFields.STRIPED),
                Optional.empty(),
                new Verb.Submit<>(WalletResults.ACCOUNT, WalletResults.DONE_OR_CREATED, AccountEndpoints::readOpening));
    }

    private static Read<Verb.Intent<Wallets>> readOpening(Request request) {
        String accountId = request.get(WalletFields.ACCOUNT_ID);
        Optional<Boolean> affinity = request.find(WalletFields.AFFINITY);
        if (accountId.contains(":") && affinity.isEmpty()) {
            return invalid(
                    WalletFields.AFFINITY,
                    "an id with ':' needs the member \"affinity\". With true, all ids with the same text before their"
                            + " first ':' share a partition for ever; with false, they spread");
        }
        Optional<Currency> currency = Catalog.currency(request);
        if (currency.isEmpty()) {
            return Catalog.unknownCurrency(request);
        }
        Field<String> limitField = WalletFields.OPENING_LIMIT;
        String limitText = request.find(limitField).orElse("0");
        Read<Long> limit = Amounts.orZero(limitField.name(), limitText, currency.get());
        if (limit instanceof Read.Bad<Long> bad) {
            return new Read.Bad<>(bad.why());
        }
        long units = ((Read.Good<Long>) limit).value();
        AccountKind kind = request.find(WalletFields.KIND).orElse(AccountKind.CUSTOMER);
        if (kind != AccountKind.CUSTOMER && units != 0) {
            return invalid(limitField, "only a customer has an overdraft limit");
        }
        Metadata metadata = request.find(WalletFields.METADATA).orElse(Metadata.NONE);
        int tenant = request.tenant();
        OpenAccount opening = new OpenAccount(tenant, accountId, currency.get().number(), kind, units, metadata);
        Catalog catalog = Catalog.of(request);
        if (accountId.contains(":") && !affinity.orElseThrow()) {
            return SpreadOpening.of(catalog, opening);
        }
        return catalog.spreads(tenant, accountId)
                ? new Read.Bad<>(Prefixes.NO_AFFINITY)
                : Read.good(StripedOpening.of(request, opening));
    }

    private static Endpoint<Wallets> operation(
            int number, String path, String summary, Class<? extends AccountEdit> form) {
        return change(RecordEndpoint.post(number, PATH + path, Endpoint.Scope.OPERATE, summary), form);
    }

    private static Endpoint<Wallets> change(RecordEndpoint route, Class<? extends AccountEdit> form) {
        return Preconditions.withIfMatch(route.runs(
                form,
                WalletResults.ACCOUNT,
                Answer.Success.DONE,
                (asked, request) -> Read.good(StripedChange.of(asked, request))));
    }

    private static <T> Read<T> invalid(Field<?> field, String detail) {
        return Read.bad(FieldType.INVALID_FIELD, field.name(), detail);
    }
}
