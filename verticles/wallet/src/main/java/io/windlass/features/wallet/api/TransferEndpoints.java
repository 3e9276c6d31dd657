package io.windlass.features.wallet.api;

import io.windlass.features.wallet.history.InTransit;
import io.windlass.features.wallet.history.PastTrialBalance;
import io.windlass.features.wallet.history.Transaction;
import io.windlass.features.wallet.history.TransferList;
import io.windlass.features.wallet.history.TransferSearch;
import io.windlass.features.wallet.history.TrialBalance;
import io.windlass.features.wallet.history.WantedPayment;
import io.windlass.features.wallet.history.WantedPayment.PaymentRequest;
import io.windlass.features.wallet.holds.Holds;
import io.windlass.features.wallet.ledger.Catalog;
import io.windlass.features.wallet.ledger.Note;
import io.windlass.features.wallet.ledger.NotedTransfer;
import io.windlass.features.wallet.ledger.Phases;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.TransferEvent;
import io.windlass.features.wallet.ledger.WalletFields;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.money.Amounts;
import io.windlass.features.wallet.money.Currency;
import io.windlass.features.wallet.runs.RunTransfers;
import io.windlass.features.wallet.saga.TransferAcross;
import io.windlass.features.wallet.tcc.GroupTransfer;
import io.windlass.features.wallet.tcc.OpenGroup;
import io.windlass.features.wallet.tcc.TccGroups;
import io.windlass.features.wallet.tcc.TccPhases;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Access;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Moment;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The endpoints of transfers and their audit. */
final class TransferEndpoints {

    private static final Optional<String> TCC = Optional.of("tcc");
    private static final List<Answer.Success> SUCCESSES = List.of(Answer.Success.DONE, Answer.Success.PENDING);
    private static final Verb.Submit<Wallets> SUBMIT =
            new Verb.Submit<>(WalletResults.TRANSFER, SUCCESSES, request -> read(request, Optional.empty(), 0));
    private static final Verb.Submit<Wallets> SUBMIT_DATED = new Verb.Submit<>(
            WalletResults.TRANSFER, SUCCESSES, request -> read(request, request.find(WalletFields.VALUE_DATE), 0));

    /** A dated transfer that has happened elsewhere may be forced. */
    private static final Verb.Submit<Wallets> SUBMIT_PAST = new Verb.Submit<>(
            WalletResults.TRANSFER,
            SUCCESSES,
            request -> read(
                    request,
                    request.find(WalletFields.VALUE_DATE),
                    ForcedReversal.isWanted(request) ? Note.FORCED : 0));

    static final List<Endpoint<Wallets>> ALL = List.of(
            dated(111, "/v1/wallet/balance-transfer", DatingRights.ACCESS),
            dated(112, "/v1/transfers", DatingRights.ACCESS),
            batch(),
            datedBatch(),
            RecordEndpoint.get(
                            120,
                            "/v1/transfers",
                            Endpoint.Scope.READ,
                            "Finds transfers, captures and legs by account, id, reference or time")
                    .reads(TransferList.TransfersRequest.class, HistoryResults.TRANSFERS, TransferList::read),
            RecordEndpoint.get(
                            114,
                            "/v1/transfers/{transaction_id}",
                            Endpoint.Scope.READ,
                            "Reads a transfer, a capture or a group")
                    .reads(PaymentRequest.class, WalletResults.TRANSFER_FOUND, TransferEndpoints::lookUp),
            RecordEndpoint.get(
                            115,
                            "/v1/audit/trial-balance",
                            Endpoint.Scope.READ,
                            "Computes the trial balance of every currency, now, at a cut or at a time")
                    .serves(
                            PastTrialBalance.BooksRequest.class,
                            form -> new Verb.Scan<>(
                                    RecordEndpoint.result(TrialBalance.Books.class),
                                    request -> new TrialBalance(request.tenant()),
                                    request -> PastTrialBalance.of(form.read(request), request))),
            RecordEndpoint.get(
                            116,
                            "/v1/transfers/{transaction_id}/phases",
                            Endpoint.Scope.READ,
                            "Shows the phases of a transfer")
                    .reads(
                            PaymentRequest.class,
                            Phases.TransferPhases.class,
                            (asked, request) -> TransferSearch.of(asked, request, new ShowPhases(), Optional.empty())),
            RecordEndpoint.get(
                            117,
                            "/v1/audit/in-transit",
                            Endpoint.Scope.READ,
                            "Lists the transfers in transit between partitions")
                    .serves(
                            InTransit.class,
                            form -> new Verb.Scan<>(RecordEndpoint.result(InTransit.Shown.class), form::read)),
            new Endpoint<>(
                    118,
                    Endpoint.Method.POST,
                    "/v1/transfers/{transfer_id}/reverse",
                    ForcedReversal.ACCESS,
                    "Reverses a transfer, a capture or a group, in full or in part",
                    List.of(
                            WalletFields.REVERSED,
                            WalletFields.FROM,
                            WalletFields.PAID,
                            WalletFields.PART,
                            WalletFields.REVERSAL_ID,
                            WalletFields.DESCRIPTION,
                            WalletFields.METADATA,
                            WalletFields.LEG,
                            WalletFields.CAPTURED,
                            WantedPayment.KIND,
                            LegAmount.FIELD,
                            ForcedReversal.FIELD,
                            WalletFields.VALUE_DATE),
                    Optional.of(WalletFields.REVERSAL_ID),
                    new Verb.Run<>(
                            WalletResults.REVERSAL,
                            List.of(Answer.Success.DONE, Answer.Success.PENDING),
                            ReversalDraft::read)));

    private TransferEndpoints() {}

    private static Endpoint<Wallets> transfer(int number, String path) {
        return new Endpoint<>(
                number,
                Endpoint.Method.POST,
                path,
                Endpoint.Scope.WRITE,
                "Transfers money between two accounts",
                WalletFields.OF_TRANSFER,
                Optional.of(WalletFields.TRANSACTION_ID),
                SUBMIT);
    }

    private static Endpoint<Wallets> dated(int number, String path, Access access) {
        return new Endpoint<>(
                number,
                Endpoint.Method.POST,
                path,
                access,
                "Transfers money between two accounts",
                WalletFields.OF_DATED_TRANSFER,
                Optional.of(WalletFields.TRANSACTION_ID),
                SUBMIT_DATED);
    }

    /** A batch and its items have one scope, so items with value dates have a path of their own. */
    private static Endpoint<Wallets> datedBatch() {
        Endpoint<Wallets> item = dated(112, "/v1/transfers", Endpoint.Scope.OPERATE);
        List<Field<?>> fields = Stream.concat(item.fields().stream(), Stream.<Field<?>>of(ForcedReversal.FIELD))
                .toList();
        return new Endpoint<>(
                119,
                Endpoint.Method.POST,
                "/v1/transfers/dated-batch",
                Endpoint.Scope.OPERATE,
                "Submits a batch of transfers with value dates",
                List.of(),
                Optional.empty(),
                new Verb.Batch<>(
                        "transfers",
                        item.with(fields, item.id(), SUBMIT_PAST),
                        SUBMIT_PAST,
                        Optional.empty(),
                        Set.of()));
    }

    private static Endpoint<Wallets> batch() {
        return new Endpoint<>(
                113,
                Endpoint.Method.POST,
                "/v1/transfers/batch",
                Endpoint.Scope.WRITE,
                "Submits a batch of transfers, each with its own outcome",
                List.of(),
                Optional.empty(),
                new Verb.Batch<>(
                        "transfers", transfer(112, "/v1/transfers"), SUBMIT, Optional.empty(), Set.of(111, 112)));
    }

    private static Read<Verb.Intent<Wallets>> read(Request request, Optional<LocalDate> valueDate, int marks) {
        if (marks != 0 && valueDate.isEmpty()) {
            return Read.bad(FieldType.INVALID_FIELD, ForcedReversal.FIELD.name(), "force needs a value_date");
        }
        if (valueDate.isPresent() && !mayMove(request)) {
            return new Read.Bad<>(DatingRights.FORBIDDEN);
        }
        String from = request.get(WalletFields.FROM);
        String to = request.get(WalletFields.TO);
        Note written = valueDate.isPresent() ? Note.of(request) : Note.ofTransfer(request, List.of(from, to));
        Note note = valueDate.isPresent()
                ? written.dated(valueDate).marked(marks)
                : written.hasText() ? written : Note.NONE;
        return transfer(request, WalletFields.TRANSACTION_ID, from, to)
                .then(plain -> Read.good(intent(request, plain.with(note.referenced(request)))));
    }

    private static boolean mayMove(Request request) {
        List<String> accounts = List.of(request.get(WalletFields.FROM), request.get(WalletFields.TO));
        return request.principal().may(Wallets.SYSTEM, Endpoint.Scope.WRITE, accounts);
    }

    /** The transfer that a request with the usual fields asks for. */
    static Read<Transfer> transfer(Request request, Field<String> idField, String from, String to) {
        if (from.equals(to)) {
            return Read.bad(Transfer.SAME_ACCOUNT, WalletFields.TO.name(), "from_account and to_account are the same");
        }
        Optional<Currency> currency = Catalog.currency(request);
        if (currency.isEmpty()) {
            return Catalog.unknownCurrency(request);
        }
        CommandId id = CommandId.of(request.get(idField));
        int number = currency.get().number();
        return Amounts.positive(WalletFields.AMOUNT.name(), request.get(WalletFields.AMOUNT), currency.get())
                .then(amount -> Read.good(Transfer.of(id, request.tenant(), from, to, amount, number)));
    }

    /** Inside a partition a transfer is done at once, whatever its strategy. */
    private static Verb.Intent<Wallets> intent(Request request, Transfer transfer) {
        boolean isAwaited = !request.find(WalletFields.WAIT).equals(Optional.of("decided"));
        boolean isTried = request.find(WalletFields.STRATEGY).equals(TCC);
        Catalog catalog = Catalog.of(request);
        return GuardedRequest.of(
                catalog,
                transfer,
                new Verb.Intent<>(
                        catalog.route(transfer),
                        transfer.note().isEmpty() ? transfer : new NotedTransfer(transfer),
                        partition -> isTried
                                ? GroupTransfer.single(transfer, partition, isAwaited)
                                : new TransferAcross(transfer, partition, isAwaited)));
    }

    private static Read<Verb.Asking<Wallets>> lookUp(PaymentRequest asked, Request request) {
        return Read.good(TransferSearch.of(
                asked,
                request,
                new ShowTransfer(),
                Optional.of(found -> Answer.done(found.document(asked.fromAccount(), request.principal())))));
    }

    record ShowTransfer() implements TransferSearch.Reader<Answer> {
        @Override
        public Answer read(TransferEvent event, Wallets state, Moment moment) {
            return Answer.done(Transaction.ofTransfer(event, state, moment).document());
        }
    }

    private record ShowPhases() implements TransferSearch.Reader<Answer> {
        @Override
        public Answer read(TransferEvent event, Wallets state, Moment moment) {
            return Answer.done(phases(event, state, moment).document(event.transfer(state)));
        }
    }

    /** Prefers the row of an open group, which has steps that its first event lacks. */
    private static Phases phases(TransferEvent event, Wallets state, Moment moment) {
        OpenGroup.Id id = OpenGroup.Id.of(event.transfer(state));
        return TccGroups.of(state)
                .group(id)
                .map(TccPhases::open)
                .or(() -> RunTransfers.phases(state, event, moment))
                .or(() -> Holds.of(state).holdGroup(id).map(open -> open.phases()))
                .orElseGet(() -> event.phases(moment));
    }
}
