package io.windlass.features.wallet.api;

import io.windlass.features.wallet.accounts.AccountCommand;
import io.windlass.features.wallet.accounts.OpenAccount;
import io.windlass.features.wallet.history.HistoryFields;
import io.windlass.features.wallet.history.StripedAccount;
import io.windlass.features.wallet.ledger.Catalog;
import io.windlass.features.wallet.ledger.Metadata;
import io.windlass.features.wallet.ledger.Stripes;
import io.windlass.features.wallet.ledger.WalletAccount;
import io.windlass.features.wallet.ledger.WalletDocuments;
import io.windlass.features.wallet.ledger.WalletFields;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.money.Amounts;
import io.windlass.features.wallet.money.Currency;
import io.windlass.features.wallet.standing.AccountKind;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Access;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Preconditions;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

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
            WalletEndpoints.get(
                    102,
                    PATH,
                    "Reads an account",
                    List.of(WalletFields.ACCOUNT_ID),
                    new Verb.Ask<>(
                            WalletResults.ACCOUNT,
                            request -> ask(request, WalletDocuments::account, StripedAccount::document))),
            WalletEndpoints.get(
                    103,
                    PATH + "/balance",
                    "Reads the current or historical balances of an account",
                    List.of(WalletFields.ACCOUNT_ID, HistoryFields.AT_TIME, HistoryFields.AT_POSITION),
                    new Verb.Ask<>(WalletResults.BALANCE, AccountEndpoints::balance)),
            action(
                    104,
                    "/freeze",
                    "Freezes an account for debits, credits or both",
                    List.of(WalletFields.DIRECTION, WalletFields.REASON),
                    AccountEndpoints::freeze),
            action(105, "/unfreeze", "Unfreezes an account", List.of(WalletFields.REASON), AccountEndpoints::unfreeze),
            action(
                    106,
                    "/close",
                    "Closes an empty account permanently",
                    List.of(),
                    (request, target) -> new AccountCommand.CloseAccount(target)),
            action(
                    107,
                    "/limit",
                    "Sets the overdraft limit of a customer account",
                    List.of(WalletFields.LIMIT),
                    (request, target) -> new AccountCommand.SetLimit(target, request.get(WalletFields.LIMIT))));

    static final Endpoint<Wallets> SET_METADATA = new Endpoint<>(
            135,
            Endpoint.Method.POST,
            PATH + "/metadata",
            Endpoint.Scope.WRITE,
            "Replaces the metadata of an account",
            List.of(
                    WalletFields.ACCOUNT_ID,
                    WalletFields.NEW_METADATA,
                    WalletFields.IF_VERSION,
                    Preconditions.IF_MATCH),
            Optional.empty(),
            change((request, target) ->
                    new AccountCommand.SetMetadata(target, request.get(WalletFields.NEW_METADATA))));

    private AccountEndpoints() {}

    /** Renders the response body for an existing account. */
    private interface Rendering {
        Document of(Wallets state, WalletAccount account, Moment now);
    }

    /** Makes a command for an account. */
    private interface Action {
        AccountCommand of(Request request, AccountCommand.Target target);
    }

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
        boolean affine = request.find(WalletFields.AFFINITY).orElse(false);
        if (accountId.contains(":") && !affine) {
            return invalid(WalletFields.AFFINITY, "an id with ':' needs \"affinity\": true");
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
        return Read.good(StripedOpening.of(
                request, new OpenAccount(tenant, accountId, currency.get().number(), kind, units, metadata)));
    }

    private static Endpoint<Wallets> action(
            int number, String path, String summary, List<Field<?>> own, Action action) {
        List<Field<?>> fields = new ArrayList<>(List.<Field<?>>of(WalletFields.ACCOUNT_ID));
        fields.addAll(own);
        fields.add(WalletFields.IF_VERSION);
        return new Endpoint<>(
                number,
                Endpoint.Method.POST,
                PATH + path,
                Endpoint.Scope.OPERATE,
                summary,
                Preconditions.withIfMatch(fields),
                Optional.empty(),
                change(action));
    }

    private static Verb.Run<Wallets> change(Action action) {
        return new Verb.Run<>(
                WalletResults.ACCOUNT,
                request -> Read.good(StripedChange.of(request, target -> action.of(request, target))));
    }

    private static AccountCommand freeze(Request request, AccountCommand.Target target) {
        return new AccountCommand.FreezeAccount(
                target,
                request.get(WalletFields.DIRECTION),
                request.find(WalletFields.REASON).orElse(""));
    }

    private static AccountCommand unfreeze(Request request, AccountCommand.Target target) {
        return new AccountCommand.UnfreezeAccount(
                target, request.find(WalletFields.REASON).orElse(""));
    }

    private static Read<Verb.Asking<Wallets>> balance(Request request) {
        boolean isPast = request.find(HistoryFields.AT_TIME).isPresent()
                || request.find(HistoryFields.AT_POSITION).isPresent();
        return isPast
                ? HistoryEndpoints.balance(request, false)
                : ask(request, WalletDocuments::balance, StripedAccount::sum);
    }

    private static Read<Verb.Asking<Wallets>> ask(
            Request request, Rendering rendering, Function<StripedAccount, Document> ofStripes) {
        String accountId = request.get(WalletFields.ACCOUNT_ID);
        int tenant = request.tenant();
        if (Catalog.isStriped(request, accountId)) {
            Plan<Wallets> plan = partitions -> StripedAccount.read(Wallets.name(tenant, accountId), partitions)
                    .map(account -> Answer.done(ofStripes.apply(account)));
            return Read.good(plan);
        }
        Question<Wallets> question = (state, now) -> new Finding.Found<>(state.find(tenant, accountId)
                .map(row -> Answer.done(rendering.of(state, row, now)))
                .orElse(Answer.rejected(WalletRejection.ACCOUNT_NOT_FOUND)));
        return Read.good(Stripes.unlessStriped(tenant, accountId, question));
    }

    private static <T> Read<T> invalid(Field<?> field, String detail) {
        return Read.bad(FieldType.INVALID_FIELD, field.name(), detail);
    }
}
