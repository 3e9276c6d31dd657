package io.windlass.features.wallet.api;

import io.windlass.features.wallet.history.BalancesQuery;
import io.windlass.features.wallet.history.BalancesQuery.BalancesRequest;
import io.windlass.features.wallet.history.EventCursor;
import io.windlass.features.wallet.history.EventCut;
import io.windlass.features.wallet.history.EventPage;
import io.windlass.features.wallet.history.EventSelection;
import io.windlass.features.wallet.history.EventTypes;
import io.windlass.features.wallet.history.JournalEntry;
import io.windlass.features.wallet.history.PrefixSum;
import io.windlass.features.wallet.history.PrefixSum.SumRequest;
import io.windlass.features.wallet.history.VolumeRequest;
import io.windlass.features.wallet.ledger.Described;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.record.Pages;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordEndpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The endpoints that read through all partitions: events, the journal, many balances. */
final class EventEndpoints {
    private final Map<String, String> announcers;
    private final EventTypes.Names names;
    private final Field<Optional<String>> types;

    EventEndpoints(Map<String, String> announcers) {
        this.announcers = announcers;
        this.names = new EventTypes.Names(announcers.keySet());
        this.types = Field.optionalQuery("types", names, EventTypes.Names.EXAMPLE);
    }

    List<Endpoint<Wallets>> all() {
        return List.of(
                RecordEndpoint.post(
                                144,
                                "/v1/balances/query",
                                Endpoint.Scope.READ,
                                "Reads the balances of many accounts at one moment")
                        .reads(
                                BalancesRequest.class,
                                RecordEndpoint.result(BalancesQuery.BalancesAtCut.class),
                                BalancesRequest::read),
                RecordEndpoint.get(
                                149,
                                "/v1/balances/sum",
                                Endpoint.Scope.READ,
                                "Adds up the accounts with a prefix, now, at a cut or at a time")
                        .reads(SumRequest.class, RecordEndpoint.result(PrefixSum.Sums.class), SumRequest::read),
                RecordEndpoint.get(
                                161,
                                "/v1/audit/transfer-volume",
                                Endpoint.Scope.READ,
                                "Adds up the transfers since a time, by hour and currency")
                        .reads(VolumeRequest.class, VolumeRequest.Volume.class, (asked, request) -> asked.plan()),
                events(),
                RecordEndpoint.get(
                                146,
                                "/v1/audit/journal",
                                Endpoint.Scope.READ,
                                "Exports the ledger as a journal of plain-text accounting")
                        .reads(JournalRequest.class, HistoryResults.JOURNAL, EventEndpoints::journal));
    }

    /** The field {@code types} is no part of the record, since its values depend on the node's systems. */
    private Endpoint<Wallets> events() {
        Endpoint<Wallets> events = RecordEndpoint.get(
                        145,
                        "/v1/events",
                        Endpoint.Scope.READ,
                        "Lists or streams the events of all partitions, oldest first")
                .reads(EventsRequest.class, HistoryResults.EVENTS, this::page);
        List<Field<?>> fields = new ArrayList<>(events.fields());
        fields.add(1, types);
        return events.with(List.copyOf(fields), events.id(), events.verb());
    }

    private record EventsRequest(
            @Property(type = EventCut.InsideOrNow.class, example = "1:1,2:44")
            Optional<String> from,

            @Described.AccountName Optional<String> accountId,
            @Pages.Limit int limit,
            @EventCursor.Asked Optional<String> cursor) {}

    private record JournalRequest(
            @Property(type = EventCut.Text.class, example = "1:1")
            Optional<String> to,

            @Pages.Limit int limit,
            @EventCursor.Asked Optional<String> cursor) {}

    private Read<EventPage> page(EventsRequest asked, Request request) {
        // A logged event has the balances of all accounts that it has touched.
        Principal caller = request.principal();
        boolean readsAll = caller.user().isEmpty() && caller.may(Wallets.SYSTEM, Endpoint.Scope.READ, "");
        EventSelection wanted = request.find(types)
                .orElse(Optional.empty())
                .map(names::select)
                .orElse(readsAll ? EventSelection.LOGGED : EventSelection.BUSINESS);
        if (!readsAll && !wanted.logged().isEmpty()) {
            return Read.bad(
                    Malformed.FORBIDDEN,
                    "types",
                    "logged events need wallet:read for all accounts: ask for transfer.*");
        }
        for (String name :
                announcers.keySet().stream().filter(wanted.business()::contains).toList()) {
            String system = announcers.get(name);
            if (caller.user().isPresent() || !caller.may(system, Endpoint.Scope.READ, "")) {
                return Read.bad(Malformed.FORBIDDEN, "types", name + " needs " + system + ":read without a prefix");
            }
            if (asked.accountId.isPresent()) {
                return Read.bad(FieldType.INVALID_FIELD, "account_id", name + " has no account: leave account_id out");
            }
        }
        Optional<EventCut> from = asked.from.isEmpty()
                ? Optional.of(EventCut.BEGINNING)
                : asked.from.filter(cut -> !cut.equals(EventCut.NOW)).map(EventCut::of);
        return Read.good(new EventPage(
                request.tenant(),
                new EventCursor(from, Optional.empty()).unless(asked.cursor),
                asked.limit,
                wanted.ofUser(caller.user().isPresent()
                                || (caller.kind() == Principal.Kind.TOKEN && asked.accountId.isPresent()))
                        .form(asked.accountId)));
    }

    private static Read<EventPage> journal(JournalRequest asked, Request request) {
        return Read.good(new EventPage(
                request.tenant(),
                new EventCursor(EventCut.BEGINNING, asked.to.map(EventCut::of)).unless(asked.cursor),
                asked.limit,
                JournalEntry.FORM));
    }
}
