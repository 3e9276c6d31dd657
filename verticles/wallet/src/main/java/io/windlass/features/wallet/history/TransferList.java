package io.windlass.features.wallet.history;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.ledger.Described;
import io.windlass.features.wallet.ledger.EventNames;
import io.windlass.features.wallet.ledger.WalletDocuments;
import io.windlass.features.wallet.ledger.WalletFields;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.field.FieldTypes;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.record.NamedType;
import io.windlass.kernel.record.Pages;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.rule.BusinessEvent;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;

/** Lists transfers, captures and legs from the log, oldest first. */
public final class TransferList {
    /** The request. */
    public record TransfersRequest(
            @Tenant int tenant,
            @Described.AccountName Optional<String> accountId,
            @Described.TransferName Optional<String> transactionId,

            @Property(type = Outcomes.class, example = "SUCCEEDED")
            Optional<String> status,

            Period period,
            @Pages.Limit int limit,
            @EventCursor.Asked Optional<String> cursor,

            @Property(example = "order-17", code = WalletFields.INVALID_ID, sought = true)
            Optional<String> reference) {}

    static final class Outcomes extends NamedType<String> {
        Outcomes() {
            super(FieldTypes.choice(List.of("SUCCEEDED", "REJECTED"), word -> word));
        }
    }

    /** A page looks at up to five million events of each partition. */
    private static final int ROUNDS_MAX = 25;

    private TransferList() {}

    public static Read<Plan<Wallets>> read(TransfersRequest asked, Request request) {
        return asked.period.checked().then(period -> Read.good(plan(asked, request)));
    }

    private static Plan<Wallets> plan(TransfersRequest asked, Request request) {
        Optional<String> account = asked.accountId;
        Optional<Id128> id = asked.transactionId.map(text -> CommandId.of(text).value());
        Optional<String> reference = asked.reference;
        boolean isKeyed = id.isPresent() || reference.isPresent();
        EventSelection wanted = new EventSelection(Set.of(), names(asked.status, account.isPresent() && !isKeyed));
        Transfers form = new Transfers(
                wanted, account, new EventPage.Search(asked.period.start(), asked.period.end(), id, ROUNDS_MAX));
        int tenant = asked.tenant;
        int limit = asked.limit;
        EventCursor first = new EventCursor(EventCut.BEGINNING, Optional.empty()).unless(asked.cursor);
        if (!isKeyed) {
            return new EventPage(tenant, first, limit, form);
        }
        boolean readsAncestors = reference.isEmpty() && request.writes(5);
        EventPage.PartReader reader = (place, partitions) -> Plan.readAll(
                        partitions, new PaymentLookup(tenant, reference, form.search, place, limit, readsAncestors))
                .then(parts -> rows(parts, form, place, tenant));
        return new EventPage(tenant, first, limit, form, reader);
    }

    private static Plan.Step<Wallets, List<EventScan.Part>> rows(
            List<PaymentLookup.Part> parts, Transfers form, EventCursor place, int tenant) {
        // Several descendants of a partition may find the same payment.
        Set<Moment> places = new HashSet<>();
        return Plan.each(
                parts,
                part -> withLegs(part, parts.get(0).partition()).map(hits -> {
                    List<EventScan.Placed> rows = new ArrayList<>();
                    hits.stream()
                            .filter(hit -> places.add(hit.place()))
                            .forEach(hit -> rows.addAll(EventScan.Placed.of(form.rowsOf(hit), place, tenant)));
                    return new EventScan.Part(part.partition(), rows, part.next(), part.end(), part.ends());
                }));
    }

    private static Plan.Step<Wallets, List<PaymentLookup.Hit>> withLegs(PaymentLookup.Part part, int first) {
        List<PaymentLookup.Hit> hits = new ArrayList<>(part.hits());
        List<PaymentLookup.Hit> spread =
                hits.stream().filter(hit -> !hit.payment().confirms().isEmpty()).toList();
        hits.removeAll(spread);
        return Plan.each(
                        spread,
                        hit -> TransferSearch.readLegs(hit.payment(), first)
                                .map(whole -> hits.add(new PaymentLookup.Hit(hit.place(), whole))))
                .map(added -> hits);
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
                    .map(one -> row(one, event.moment(), event.moment()))
                    .toList();
        }

        List<EventRow> rowsOf(PaymentLookup.Hit hit) {
            Moment ended = hit.payment().moment();
            if (ended.timeNanos() < search.fromNanos() || ended.timeNanos() >= search.toNanos()) {
                return List.of();
            }
            return BusinessEvents.ofPayment(hit.payment()).stream()
                    .filter(one -> wanted.business().contains(one.name())
                            && account.map(one.subjects()::contains).orElse(true))
                    .map(one -> row(one, hit.place(), ended))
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

    private static EventRow row(BusinessEvent event, Moment place, Moment moment) {
        return new EventRow(Optional.of(event.tenant()), place, false, out -> {
            event.data().write(out);
            WalletDocuments.moment(out, moment);
        });
    }
}
