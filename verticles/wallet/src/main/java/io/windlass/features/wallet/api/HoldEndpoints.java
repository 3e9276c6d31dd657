package io.windlass.features.wallet.api;

import io.windlass.features.wallet.history.HoldList;
import io.windlass.features.wallet.holds.CaptureAcross;
import io.windlass.features.wallet.holds.HoldAcross;
import io.windlass.features.wallet.holds.HoldCommand;
import io.windlass.features.wallet.holds.HoldDocument;
import io.windlass.features.wallet.holds.HoldLookup;
import io.windlass.features.wallet.holds.PlaceHold;
import io.windlass.features.wallet.ledger.Catalog;
import io.windlass.features.wallet.ledger.Described;
import io.windlass.features.wallet.ledger.Note;
import io.windlass.features.wallet.ledger.WalletFields;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.ListSearch;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;

/** The endpoints of holds. */
final class HoldEndpoints {
    private static final String PATH = "/v1/holds";
    private static final String ONE = PATH + "/{hold_id}";

    /** The default lifetime of a hold: a week, within which a card payment is settled. */
    static final long USUAL_SECONDS = 7 * 86_400;

    static final List<Endpoint<Wallets>> ALL = List.of(
            post(
                    131,
                    PATH,
                    "Places a hold: reserves funds for a later capture",
                    WalletFields.NEW_HOLD,
                    List.of(
                            WalletFields.HOLDER,
                            WalletFields.RECEIVER,
                            WalletFields.AMOUNT,
                            WalletFields.CURRENCY,
                            WalletFields.NEW_HOLD,
                            WalletFields.EXPIRES_IN,
                            WalletFields.DESCRIPTION,
                            WalletFields.METADATA,
                            WalletFields.REFERENCE),
                    new Verb.Submit<>(
                            WalletResults.HOLD,
                            List.of(Answer.Success.CREATED, Answer.Success.PENDING),
                            HoldEndpoints::place)),
            ListSearch.of(
                    RecordEndpoint.get(
                                    137,
                                    PATH,
                                    Endpoint.Scope.READ,
                                    "Lists the open holds, of all accounts or of one payer")
                            .reads(
                                    HoldList.HoldsRequest.class,
                                    HistoryResults.HOLDS,
                                    (asked, request) -> Read.good(new HoldList(asked))),
                    "hold_id"),
            RecordEndpoint.get(132, ONE, Endpoint.Scope.READ, "Reads a hold")
                    .reads(
                            HoldRequest.class,
                            WalletResults.HOLD_FOUND,
                            (asked, request) -> Read.good(asked.inquiry(Catalog.of(request)))),
            post(
                    133,
                    ONE + "/capture",
                    "Captures a hold, in full or in part",
                    WalletFields.HOLD_STEP,
                    List.of(
                            WalletFields.HOLD_ID,
                            WalletFields.HOLDER,
                            WalletFields.RECEIVER,
                            WalletFields.PART,
                            WalletFields.HOLD_STEP,
                            WalletFields.FINAL,
                            WalletFields.DESCRIPTION,
                            WalletFields.METADATA,
                            WalletFields.REFERENCE),
                    new Verb.Submit<>(
                            WalletResults.CAPTURE,
                            List.of(Answer.Success.DONE, Answer.Success.PENDING),
                            HoldEndpoints::capture)),
            post(
                    134,
                    ONE + "/void",
                    "Voids a hold and releases the remaining funds",
                    WalletFields.HOLD_STEP,
                    List.of(WalletFields.HOLD_ID, WalletFields.HOLDER, WalletFields.HOLD_STEP),
                    new Verb.Submit<>(WalletResults.HOLD, HoldEndpoints::release)));

    private HoldEndpoints() {}

    private static Endpoint<Wallets> post(
            int number, String path, String summary, Field<String> id, List<Field<?>> fields, Verb<Wallets> verb) {
        return new Endpoint<>(
                number, Endpoint.Method.POST, path, Endpoint.Scope.WRITE, summary, fields, Optional.of(id), verb);
    }

    private static Read<Verb.Intent<Wallets>> place(Request request) {
        String from = request.get(WalletFields.HOLDER);
        String to = request.find(WalletFields.RECEIVER).orElse("");
        long seconds = request.find(WalletFields.EXPIRES_IN).orElse(USUAL_SECONDS);
        return TransferEndpoints.transfer(request, WalletFields.NEW_HOLD, from, to)
                .then(order -> {
                    Note note = Note.of(request).referenced(request);
                    PlaceHold hold = new PlaceHold(note.hasText() ? order.with(note) : order, seconds);

                    return Read.good(new Verb.Intent<>(
                            route(request, from, to), hold, partition -> new HoldAcross(hold, partition, true)));
                });
    }

    private static Read<Verb.Intent<Wallets>> capture(Request request) {
        Note note = Note.of(request).referenced(request);
        Verb.Intent<Wallets> plain = capture(request, note);
        boolean inherits = note.reference().isEmpty();
        Plan<Wallets> plan =
                partitions -> HoldLookup.read(Catalog.of(request), inherits ? List.of(target(request)) : List.of())
                        .map(holds -> capture(request, note.referenced(HoldDocument.sharedReference(holds))))
                        .then(intent -> CaptureGuard.submit(request, intent, partitions));
        return Read.good(new Verb.Intent<>(plain.route(), plain.command(), plain.across(), Optional.of(first -> plan)));
    }

    private static Verb.Intent<Wallets> capture(Request request, Note note) {
        HoldCommand.Target target = target(request);
        String to = request.find(WalletFields.RECEIVER).orElse("");
        Route route = route(request, target.from(), to);
        return new Verb.Intent<>(route, capture(request, target, to, note, false), Optional.of(places -> {
            int payer = places.of(route.ids().get(0));
            int receiver = places.of(Catalog.of(request).routed(request.tenant(), to));
            return new CaptureAcross(capture(request, target, to, note, payer != receiver), payer, receiver);
        }));
    }

    private static HoldCommand.CaptureHold capture(
            Request request, HoldCommand.Target target, String to, Note note, boolean isAcross) {
        return new HoldCommand.CaptureHold(
                target,
                CommandId.of(request.get(WalletFields.HOLD_STEP)),
                to,
                request.find(WalletFields.PART).orElse(""),
                request.find(WalletFields.FINAL).orElse(false),
                isAcross,
                note.paidBy(target.holdId().words()));
    }

    private static Read<Verb.Intent<Wallets>> release(Request request) {
        HoldCommand.Target target = target(request);
        return Read.good(new Verb.Intent<>(
                route(request, target.from(), ""),
                new HoldCommand.VoidHold(target, CommandId.of(request.get(WalletFields.HOLD_STEP)))));
    }

    private static HoldCommand.Target target(Request request) {
        return new HoldCommand.Target(
                request.tenant(), request.get(WalletFields.HOLDER), CommandId.of(request.get(WalletFields.HOLD_ID)));
    }

    /** A hold stays with the home stripe of a striped payer, where captures find it. */
    static Route route(Request request, String from, String to) {
        return to.isEmpty() || Catalog.isStriped(request, to)
                ? Catalog.of(request).route(request.tenant(), from)
                : Catalog.of(request).route(request.tenant(), from, to);
    }

    private record HoldRequest(
            @Tenant int tenant,
            @Described.HoldName String holdId,
            @Described.AccountName String fromAccount) {

        Verb.Inquiry<Wallets> inquiry(Catalog catalog) {
            return new Verb.Inquiry<>(
                    catalog.route(tenant, fromAccount),
                    new HoldById(
                            HoldLookup.of(catalog, new HoldCommand.Target(tenant, fromAccount, CommandId.of(holdId)))));
        }
    }

    private record HoldById(HoldLookup lookup) implements Question<Wallets> {
        @Override
        public void need(Wallets committed) {
            lookup.need(committed);
        }

        @Override
        public Finding<Wallets> ask(Wallets committed, Moment now) {
            return lookup.find(
                    committed,
                    now,
                    hold -> new Finding.Found<>(Answer.done(hold)),
                    new Finding.Found<>(Answer.rejected(WalletRejection.HOLD_NOT_FOUND)));
        }
    }
}
