package io.windlass.features.wallet.history;

import io.windlass.features.wallet.history.StatementCursor.ValueDays;
import io.windlass.features.wallet.ledger.AccountId;
import io.windlass.features.wallet.ledger.Catalog;
import io.windlass.features.wallet.ledger.Described;
import io.windlass.features.wallet.ledger.Stripes;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.record.Pages;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.StoredCode;
import io.windlass.kernel.record.StoredCode.Code;
import io.windlass.kernel.record.Tenant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/** A request for a page of an account's statement. */
public record StatementRequest(
        @Tenant int tenant,
        @Described.AccountName String accountId,
        Period period,
        @Pages.Limit int limit,
        @Property(defaultValue = "asc") Order order,

        @Property(pattern = "^[A-Za-z0-9_-]+$", max = 1_024, example = "AQ")
        Optional<String> cursor,

        @Property(value = "Orders the statement by value date, from this day on.", example = "2026-01-01")
        Optional<LocalDate> firstValueDate,

        @Property(value = "Orders the statement by value date, up to the end of this day.", example = "2026-01-31")
        Optional<LocalDate> lastValueDate,

        @Described.AskedTime Optional<Long> atTimeNanos) {

    enum Order implements StoredCode {
        @Code(1)
        ASC,
        @Code(2)
        DESC
    }

    public Read<Verb.Asking<Wallets>> read(Request request) {
        Optional<PastMoment> then = atTimeNanos.map(nanos -> new PastMoment(0, nanos, request.timeNanos()));
        return place().then(place -> Read.good(
                place.days().isEmpty()
                        ? ask(request, place, then)
                        : new StripedStatement(AccountId.of(tenant, accountId), place, limit, then)));
    }

    /** A statement that began before its account was striped goes on in the home stripe. */
    private Verb.Asking<Wallets> ask(Request request, StatementCursor place, Optional<PastMoment> then) {
        Statement plain = new Statement(tenant, accountId, place, limit, then);
        boolean namesVersion = place.next() > 0 && (place.next() >>> StripeEvents.SEQUENCE_BITS) == 0;
        if (namesVersion) {
            return new Verb.Inquiry<>(Catalog.of(request).route(tenant, accountId), plain);
        }
        return Catalog.isStriped(request, accountId)
                ? new StripedStatement(AccountId.of(tenant, accountId), place, limit, then)
                : Stripes.unlessStriped(request, accountId, plain);
    }

    /** Returns the request's cursor, or that of the first page if it has none. */
    private Read<StatementCursor> place() {
        long account = Wallets.name(tenant, accountId).low();
        if (cursor.isPresent()) {
            return StatementCursor.read(cursor.get())
                    .filter(sent -> sent.account() == account)
                    .map(Read::good)
                    .orElseGet(() -> Read.bad(
                            FieldType.INVALID_FIELD,
                            "cursor",
                            "cursor must be the next_cursor of a page of this account"));
        }
        return period.checked()
                .then(valid -> days())
                .then(days -> Read.good(new StatementCursor(
                        account, order == Order.DESC, period.start(), end(), 0, 0, 0, List.of(), days)));
    }

    /** Events at {@code at_time} still count. */
    private long end() {
        return Math.min(period.end(), atTimeNanos.map(nanos -> nanos + 1).orElse(Long.MAX_VALUE));
    }

    private Read<Optional<ValueDays>> days() {
        if (atTimeNanos.filter(nanos -> nanos < period.start()).isPresent()) {
            return Read.bad(FieldType.INVALID_FIELD, PastMoment.AT_TIME, "at_time lies before from");
        }
        if (firstValueDate.isEmpty() && lastValueDate.isEmpty()) {
            return Read.good(Optional.empty());
        }
        if (period.fromNanos().isPresent() || period.toNanos().isPresent()) {
            return Read.bad(
                    FieldType.INVALID_FIELD,
                    period.fromNanos().isPresent() ? "from" : "to",
                    "from and to select by booking time: leave them or the value dates out");
        }
        long first = firstValueDate.map(LocalDate::toEpochDay).orElse(ValueDays.MIN);
        long last = lastValueDate.map(LocalDate::toEpochDay).orElse(ValueDays.MAX);
        return first <= last
                ? Read.good(Optional.of(new ValueDays(first, last, order == Order.DESC ? last : first)))
                : Read.bad(FieldType.INVALID_FIELD, "last_value_date", "last_value_date lies before first_value_date");
    }
}
