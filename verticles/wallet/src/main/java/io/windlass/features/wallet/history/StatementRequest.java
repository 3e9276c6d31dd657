package io.windlass.features.wallet.history;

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
        Optional<String> cursor) {

    enum Order implements StoredCode {
        @Code(1)
        ASC,
        @Code(2)
        DESC
    }

    public Read<Verb.Asking<Wallets>> read(Request request) {
        return place().then(place -> Read.good(ask(request, place)));
    }

    /** A statement that began before its account was striped goes on in the home stripe. */
    private Verb.Asking<Wallets> ask(Request request, StatementCursor place) {
        Statement plain = new Statement(tenant, accountId, place, limit);
        boolean namesVersion = place.next() > 0 && (place.next() >>> StripeEvents.SEQUENCE_BITS) == 0;
        if (namesVersion) {
            return new Verb.Inquiry<>(Catalog.of(request).route(tenant, accountId), plain);
        }
        return Catalog.isStriped(request, accountId)
                ? new StripedStatement(AccountId.of(tenant, accountId), place, limit)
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
                .then(valid -> Read.good(new StatementCursor(
                        account, order == Order.DESC, valid.start(), valid.end(), 0, 0, 0, List.of())));
    }
}
