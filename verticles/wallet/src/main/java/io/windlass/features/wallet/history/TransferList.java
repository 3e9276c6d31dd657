package io.windlass.features.wallet.history;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.holds.Hold;
import io.windlass.features.wallet.holds.HoldDocument;
import io.windlass.features.wallet.ledger.Catalog;
import io.windlass.features.wallet.ledger.Described;
import io.windlass.features.wallet.ledger.EventNames;
import io.windlass.features.wallet.ledger.WalletDocuments;
import io.windlass.features.wallet.ledger.WalletFields;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.field.FieldTypes;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.record.NamedType;
import io.windlass.kernel.record.Pages;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.Since;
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
        EventSelection wanted =
                new EventSelection(Set.of(), names(asked.status, account.isPresent() && !isKeyed), false);
        Transfers form = new Transfers(
                wanted,
                account,
                new EventPage.Search(asked.period.start(), asked.period.end(), id, ROUNDS_MAX),
                reference.isPresent());
        int tenant = asked.tenant;
        int limit = asked.limit;
        EventCursor first = new EventCursor(EventCut.BEGINNING, Optional.empty()).unless(asked.cursor);
        if (!isKeyed) {
            return new EventPage(tenant, first, limit, form);
        }
        boolean readsAncestors = reference.isEmpty();
        EventPage.PartReader reader = (place, partitions) -> Plan.readAll(
                        partitions, new PaymentLookup(tenant, reference, form.search, place, limit, readsAncestors))
                .then(parts -> rows(parts, form, reference, place, request));
        return new EventPage(tenant, first, limit, form, reader);
    }

    private static Plan.Step<Wallets, List<EventScan.Part>> rows(
            List<PaymentLookup.Part> parts,
            Transfers form,
            Optional<String> reference,
            EventCursor place,
            Request request) {
        // Several descendants of a partition may find the same payment.
        Set<Moment> places = new HashSet<>();
        return Plan.each(
                parts,
                part -> withLegs(part, parts.get(0).partition())
                        .then(hits -> form.story(hits, request, parts.size()).map(story -> {
                            List<EventScan.Placed> rows = new ArrayList<>();
                            hits.stream()
                                    .filter(hit -> places.add(hit.place()))
                                    .forEach(hit -> rows.addAll(EventScan.Placed.of(
                                            form.rowsOf(hit, story, reference), place, request.tenant())));
                            return new EventScan.Part(part.partition(), rows, part.next(), part.end(), part.ends());
                        })));
    }

    private static Plan.Step<Wallets, List<PaymentLookup.Hit>> withLegs(PaymentLookup.Part part, int first) {
        List<PaymentLookup.Hit> hits = new ArrayList<>(part.hits());
        List<PaymentLookup.Hit> spread =
                hits.stream().filter(hit -> !hit.payment().confirms().isEmpty()).toList();
        hits.removeAll(spread);
        return Plan.each(
                        spread,
                        hit -> TransferSearch.readLegs(hit.payment(), first)
                                .map(whole -> hits.add(new PaymentLookup.Hit(hit.place(), whole, hit.holds()))))
                .map(added -> hits);
    }

    private record Transfers(
            EventSelection wanted,
            Optional<String> account,
            EventPage.Search search,
            @Since(5) boolean tellsStory) implements EventPage.Form {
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
                    .map(one -> row(one, event.moment(), event.moment(), Optional.empty()))
                    .toList();
        }

        @Override
        public void write(List<Document> rows, DocumentWriter out) {
            out.list(
                    list(),
                    rows.stream().filter(row -> !(row instanceof HoldDocument)).toList());
            if (tellsStory) {
                out.list(
                        "holds",
                        rows.stream().filter(HoldDocument.class::isInstance).toList());
            }
        }

        Plan.Step<Wallets, OrderStory> story(List<PaymentLookup.Hit> hits, Request request, int partitions) {
            return tellsStory ? OrderStory.read(hits, Catalog.of(request), partitions) : Plan.done(OrderStory.NONE);
        }

        /** Holds come last, because released cursors count the rows before them. */
        List<EventRow> rowsOf(PaymentLookup.Hit hit, OrderStory story, Optional<String> reference) {
            Moment ended = hit.payment().moment();
            if (ended.timeNanos() < search.fromNanos() || ended.timeNanos() >= search.toNanos()) {
                return List.of();
            }
            List<EventRow> rows = new ArrayList<>();
            List<BusinessEvent> legs = BusinessEvents.ofPayment(hit.payment());
            for (int i = 0; i < legs.size(); i++) {
                if (selects(legs.get(i).name(), legs.get(i).subjects()) && isUnder(reference, hit.payment(), i)) {
                    rows.add(row(legs.get(i), hit.place(), ended, story.reversedOf(hit.payment(), i)));
                }
            }
            story.holdsOf(hit)
                    .filter(hold ->
                            hold.reference().isEmpty() || hold.reference().equals(reference))
                    .forEach(hold -> {
                        Hold.Terms terms = hold.hold().terms();
                        String outcome =
                                hold.why().isEmpty() ? EventNames.TRANSFER_SUCCEEDED : EventNames.TRANSFER_REJECTED;
                        if (selects(outcome, List.of(terms.from(), terms.to()))) {
                            rows.add(new EventRow(Optional.of(terms.tenant()), hit.place(), false, hold));
                        }
                    });
            return List.copyOf(rows);
        }

        private boolean selects(String outcome, List<String> accounts) {
            return wanted.business().contains(outcome)
                    && account.map(accounts::contains).orElse(true);
        }
    }

    /** The reference of a hold finds only its own legs in a cart that has another one. A refusal is one row. */
    private static boolean isUnder(Optional<String> reference, Transaction payment, int place) {
        return reference.isEmpty()
                || !payment.hasMoved()
                || reference.equals(payment.head().transfer().note().reference())
                || reference.equals(payment.legs().get(place).transfer().note().ownReference());
    }

    /** The links of an account lead only to the money that has moved; refusals take a search. */
    private static Set<String> names(Optional<String> status, boolean followsAccount) {
        if (status.isEmpty() && !followsAccount) {
            return Set.of(EventNames.TRANSFER_SUCCEEDED, EventNames.TRANSFER_REJECTED);
        }
        return Set.of(
                status.equals(Optional.of("REJECTED")) ? EventNames.TRANSFER_REJECTED : EventNames.TRANSFER_SUCCEEDED);
    }

    private static EventRow row(BusinessEvent event, Moment place, Moment moment, Optional<String> reversed) {
        return new EventRow(Optional.of(event.tenant()), place, false, out -> {
            event.data().write(out);
            WalletDocuments.moment(out, moment);
            reversed.ifPresent(sum -> out.text("reversed", sum));
        });
    }
}
