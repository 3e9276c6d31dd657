package io.windlass.features.wallet.api;

import io.windlass.features.wallet.history.BalancesQuery;
import io.windlass.features.wallet.history.EventCursor;
import io.windlass.features.wallet.history.EventCut;
import io.windlass.features.wallet.history.EventPage;
import io.windlass.features.wallet.history.EventSelection;
import io.windlass.features.wallet.history.HistoryFields;
import io.windlass.features.wallet.history.JournalEntry;
import io.windlass.features.wallet.history.PastCut;
import io.windlass.features.wallet.history.PrefixSum;
import io.windlass.features.wallet.history.TransferVolume;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Grant;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.webhook.AnnouncedEvents;
import java.util.List;
import java.util.Optional;

/** The endpoints that read through all partitions: events, the journal, many balances. */
final class EventEndpoints {
    static final List<Endpoint<Wallets>> ALL = List.of(
            new Endpoint<>(
                    144,
                    Endpoint.Method.POST,
                    "/v1/balances/query",
                    Endpoint.Scope.READ,
                    "Reads the balances of many accounts at one moment",
                    List.of(HistoryFields.ACCOUNT_IDS, HistoryFields.CUT, HistoryFields.AT_TIME_MEMBER),
                    Optional.empty(),
                    new Verb.Ask<>(HistoryResults.BALANCES, EventEndpoints::balances)),
            WalletEndpoints.get(
                    149,
                    "/v1/balances/sum",
                    "Adds up the accounts with a prefix, now, at a cut or at a time",
                    List.of(HistoryFields.PREFIX, HistoryFields.AT_CUT, HistoryFields.AT_TIME),
                    new Verb.Ask<>(HistoryResults.SUMS, PrefixSum::read)),
            TransferVolume.ENDPOINT,
            WalletEndpoints.get(
                    145,
                    "/v1/events",
                    "Lists or streams the events of all partitions, oldest first",
                    List.of(
                            HistoryFields.FROM_CUT,
                            HistoryFields.TYPES,
                            HistoryFields.ACCOUNT,
                            HistoryFields.LIMIT,
                            HistoryFields.EVENTS_CURSOR),
                    new Verb.Ask<>(HistoryResults.EVENTS, EventEndpoints::events)),
            WalletEndpoints.get(
                    146,
                    "/v1/audit/journal",
                    "Exports the ledger as a journal of plain-text accounting",
                    List.of(HistoryFields.TO_CUT, HistoryFields.LIMIT, HistoryFields.EVENTS_CURSOR),
                    new Verb.Ask<>(HistoryResults.JOURNAL, EventEndpoints::journal)));

    private EventEndpoints() {}

    private static Read<BalancesQuery> balances(Request request) {
        List<String> positions = request.find(HistoryFields.CUT).orElse(List.of());
        return EventCut.read(HistoryFields.CUT.name(), positions)
                .then(cut -> PastCut.of(request, cut, request.find(HistoryFields.AT_TIME_MEMBER)))
                .then(past ->
                        Read.good(new BalancesQuery(request.tenant(), request.get(HistoryFields.ACCOUNT_IDS), past)));
    }

    private static Read<EventPage> events(Request request) {
        // A logged event has the balances of all accounts that it has touched.
        Principal caller = request.principal();
        boolean readsAll = caller.user().isEmpty() && caller.may(Grant.WALLET, Endpoint.Scope.READ, "");
        EventSelection wanted =
                request.find(HistoryFields.TYPES).orElse(readsAll ? EventSelection.LOGGED : EventSelection.BUSINESS);
        if (!readsAll && !wanted.logged().isEmpty()) {
            return Read.bad(
                    Malformed.FORBIDDEN,
                    "types",
                    "logged events need wallet:read for all accounts: ask for transfer.*");
        }
        for (String name : wanted.announced()) {
            String system = AnnouncedEvents.system(name);
            if (caller.user().isPresent() || !caller.may(system, Endpoint.Scope.READ, "")) {
                return Read.bad(Malformed.FORBIDDEN, "types", name + " needs " + system + ":read without a prefix");
            }
            if (request.find(HistoryFields.ACCOUNT).isPresent()) {
                return Read.bad(FieldType.INVALID_FIELD, "account_id", name + " has no account: leave account_id out");
            }
        }
        Optional<String> text = request.find(HistoryFields.FROM_CUT);
        Optional<EventCut> from = text.isEmpty()
                ? Optional.of(EventCut.BEGINNING)
                : text.filter(cut -> !cut.equals(EventCut.NOW)).map(EventCut::of);
        return Read.good(new EventPage(
                request.tenant(),
                EventCursor.of(request, new EventCursor(from, Optional.empty())),
                HistoryFields.limit(request),
                wanted.form(request.find(HistoryFields.ACCOUNT))));
    }

    private static Read<EventPage> journal(Request request) {
        Optional<EventCut> to = request.find(HistoryFields.TO_CUT).map(EventCut::of);
        return Read.good(new EventPage(
                request.tenant(),
                EventCursor.of(request, new EventCursor(EventCut.BEGINNING, to)),
                HistoryFields.limit(request),
                JournalEntry.FORM));
    }
}
