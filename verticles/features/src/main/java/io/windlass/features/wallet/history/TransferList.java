package io.windlass.features.wallet.history;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.ledger.EventNames;
import io.windlass.features.wallet.ledger.WalletDocuments;
import io.windlass.features.wallet.ledger.WalletFields;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.FieldTypes;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.rule.BusinessEvent;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntPredicate;

/** Lists transfers, captures and legs from the log, oldest first. */
public final class TransferList {
    private static final Field<String> ID =
            Field.optionalQuery("transaction_id", WalletFields.TRANSACTION_ID.type(), "t-1");
    private static final Field<String> STATUS = Field.optionalQuery(
            "status", FieldTypes.choice(List.of("SUCCEEDED", "REJECTED"), Function.identity()), "SUCCEEDED");

    public static final List<Field<?>> FIELDS = List.of(
            HistoryFields.ACCOUNT,
            ID,
            STATUS,
            HistoryFields.FROM,
            HistoryFields.TO,
            HistoryFields.LIMIT,
            HistoryFields.EVENTS_CURSOR);

    /** A page looks at up to five million events of each partition. */
    private static final int ROUNDS_MAX = 25;

    private TransferList() {}

    public static Read<EventPage> read(Request request) {
        long from = request.find(HistoryFields.FROM).orElse(0L);
        long to = request.find(HistoryFields.TO).orElse(Long.MAX_VALUE);
        if (from >= to) {
            return Read.bad(FieldType.INVALID_FIELD, HistoryFields.TO.name(), "to must be later than from");
        }
        Optional<String> account = request.find(HistoryFields.ACCOUNT);
        Optional<Id128> id = request.find(ID).map(text -> CommandId.of(text).value());
        EventSelection wanted =
                new EventSelection(Set.of(), names(request.find(STATUS), account.isPresent() && id.isEmpty()));
        EventPage.Form form = new Transfers(wanted, account, new EventPage.Search(from, to, id, ROUNDS_MAX));
        return Read.good(new EventPage(
                request.tenant(),
                EventCursor.of(request, new EventCursor(EventCut.BEGINNING, Optional.empty())),
                HistoryFields.limit(request),
                form));
    }

    private record Transfers(EventSelection wanted, Optional<String> account, EventPage.Search search)
            implements EventPage.Form {
        @Override
        public String list() {
            return "transfers";
        }

        @Override
        public Optional<String> accountId() {
            return account.filter(any -> search.transactionId().isEmpty() && wanted.isOnTrail());
        }

        @Override
        public IntPredicate skipped() {
            return wanted.skipped();
        }

        @Override
        public List<EventRow> rows(LoggedEvents.Logged<Wallets> event, Wallets state) {
            return wanted.business(event, account, state).stream()
                    .map(one -> row(one, event.moment()))
                    .toList();
        }
    }

    /** The links of an account lead only to the money that has moved; refusals take a search. */
    private static Set<String> names(Optional<String> status, boolean followsAccount) {
        if (status.isEmpty() && !followsAccount) {
            return Set.of(EventNames.TRANSFER_SUCCEEDED, EventNames.TRANSFER_REJECTED);
        }
        return Set.of(
                status.equals(Optional.of("REJECTED")) ? EventNames.TRANSFER_REJECTED : EventNames.TRANSFER_SUCCEEDED);
    }

    private static EventRow row(BusinessEvent event, Moment moment) {
        return new EventRow(Optional.of(event.tenant()), moment, false, out -> {
            event.data().write(out);
            WalletDocuments.moment(out, moment);
        });
    }
}
