package io.windlass.features.hotel.api;

import static io.windlass.kernel.endpoint.Endpoint.Scope.WRITE;

import io.windlass.features.hotel.billing.BillCommand;
import io.windlass.features.hotel.billing.PayBill;
import io.windlass.features.hotel.state.Bill;
import io.windlass.features.hotel.state.HotelDivision;
import io.windlass.features.hotel.state.HotelDocuments;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.features.payment.orders.PaymentOrder;
import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.wallet.orders.AccountPlaces;
import io.windlass.features.wallet.orders.Receivers;
import io.windlass.features.wallet.orders.TransferOrder;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Answer.Success;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.answer.Rejected;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Moment;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;

/** The endpoint that pays drafts, from an account or at the payment provider. */
final class Checkouts {
    private static final Answer BOOKED_ACCOUNT =
            new Malformed(FieldType.INVALID_FIELD, "account_id", "account_id must not be an account of payments");

    private Checkouts() {}

    /** A request to pay a draft from an account or by card. */
    private record Paying(
            Reservation.Id id,

            @Property(value = "The wallet account that pays.", example = "alice")
            Optional<String> accountId,

            @Property(
                    value = "The URL that the guest returns to after paying by card," + " instead of an account.",
                    example = "https://hotel.example/thanks",
                    max = PaymentSettings.URL_CHARS_MAX,
                    pattern = PaymentSettings.RETURN_PATTERN)
            Optional<String> returnUrl) {}

    static Endpoint<Hotels> endpoint(
            String path, PaymentSettings payments, Function<Verb.Intent<Hotels>, Plan<Hotels>> plans) {
        return RecordEndpoint.post(
                        622, path, WRITE, "Pays a draft from an account of the wallet, or at the payment provider")
                .serves(
                        Paying.class,
                        form -> new Verb.Run<>(
                                RecordEndpoint.result(HotelDocuments.Payment.class),
                                List.of(Success.CREATED, Success.DONE, Success.PENDING),
                                request -> pay(form.read(request), request, payments, plans)));
    }

    private static Read<Plan<Hotels>> pay(
            Paying paying,
            Request request,
            PaymentSettings payments,
            Function<Verb.Intent<Hotels>, Plan<Hotels>> plans) {
        if (paying.accountId.isPresent() == paying.returnUrl.isPresent()) {
            return Read.bad(FieldType.INVALID_FIELD, "account_id", "send either account_id or return_url");
        }
        // A user's name is no proof of owning an account: it may be that of an external one.
        if (paying.accountId.isPresent() && request.principal().user().isPresent()) {
            return Read.bad(
                    Malformed.FORBIDDEN, "account_id", "the token of an end user pays by card only: send return_url");
        }
        Reservation.Id id = paying.id;
        String account = paying.accountId.orElse("");
        String url = paying.returnUrl.orElse("");
        PaymentSettings.Ticket ticket = account.isEmpty() ? payments.ticket(request.tenant()) : PayBill.NO_TICKET;
        String user = request.principal().user().orElse("");
        Verb.Intent<Hotels> pay = intent(
                id,
                paying.accountId.orElse(PaymentOrder.HOME),
                place -> new PayBill(id, user, new TransferOrder.Party(account, place), url, ticket));
        return forAccount(
                id, paying.accountId, request, withCommission(id, paying.accountId, request, plans.apply(pay)));
    }

    /** Refuses work with an account of payments, whose books would not learn of the transfer, and notes one of cash. */
    static Read<Plan<Hotels>> forAccount(
            Reservation.Id id, Optional<String> account, Request request, Plan<Hotels> work) {
        if (account.isEmpty()) {
            return Read.good(work);
        }

        boolean isNewest = request.writes(Bill.FORMAT);
        return Read.good(partitions -> Plan.read(
                        AccountPlaces.route(request, account.get()),
                        new FindPayer(id.tenant(), account.get(), isNewest))
                .then(payer -> {
                    if (payer.isBooked) {
                        return Plan.refuse(BOOKED_ACCOUNT);
                    }
                    return payer.isCash && isNewest
                            ? Plan.submit(HotelDivision.route(id), new BillCommand.NoteCash(id, account.get()))
                                    .then(() -> work.begin(partitions))
                            : work.begin(partitions);
                }));
    }

    private record PayerKind(boolean isBooked, boolean isCash) {}

    /**
     * A missing account may yet become one of payments. Up to format 5 accounts store no owner, so their kind tells.
     */
    private record FindPayer(int tenant, String account, boolean storesOwners) implements RowLookup<Hotels, PayerKind> {
        @Override
        public PayerKind read(Hotels committed, Moment now) {
            Optional<Receivers.Funds> found = committed.accounts.find(tenant, account);
            boolean isBooked = account.startsWith(PaymentOrder.HOME)
                    && found.map(funds -> storesOwners ? committed.accounts.isOwned(tenant, account) : funds.isSystem())
                            .orElse(true);
            return new PayerKind(
                    isBooked, found.filter(Receivers.Funds::isExternal).isPresent());
        }
    }

    /** Routes a command that needs the partition of the id {@code other}. */
    static Verb.Intent<Hotels> intent(Reservation.Id id, String other, IntFunction<? extends Command<Hotels>> command) {
        Route route = Route.of(id.tenant(), id.reservationId(), other);
        return new Verb.Intent<>(route, command.apply(0), command);
    }

    /**
     * Gives the stay the fee of the hotel's seller before an account pays. A hotel has none if it is no seller, or
     * keeps the terms of 0.4.0.
     */
    static Plan<Hotels> withCommission(Reservation.Id id, Optional<String> account, Request request, Plan<Hotels> pay) {
        if (account.isEmpty() || !id.reservationId().matches("[\\w.-]{1,64}:.*")) {
            return pay;
        }
        Principal node = Principal.unrestricted(Principal.Kind.NODE, id.tenant());
        Route route = Route.of(id.tenant(), id.reservationId());
        return partitions -> request.routes()
                .<Hotels>call(node, "GET /v1/sellers/{}", id.hotelId().account())
                .map(seller -> seller.members().containsKey("terms") ? Map.<String, Object>of() : seller.members())
                .then(seller -> Boolean.TRUE.equals(seller.get("closed"))
                        ? Plan.ask(route, unlessNewSale(id)).map(success -> seller)
                        : Plan.done(seller))
                .map(seller -> new BigDecimal((String) seller.getOrDefault("fee_percent", "0"))
                        .movePointRight(2)
                        .intValueExact())
                .then(rate -> Plan.submit(route, new BillCommand.SetCommission(id, rate)))
                .recover(why -> why instanceof Rejected no && no.rejection().status() == 404
                        ? Plan.done(Plan.OK)
                        : Plan.refuse(why))
                .then(() -> pay.begin(partitions));
    }

    /** A closed seller sells no further stay to an account, as it sells none by card. */
    private static Question<Hotels> unlessNewSale(Reservation.Id id) {
        return (committed, now) -> {
            boolean isNew = committed
                    .reservations
                    .find(id)
                    .filter(one -> one.status() == Reservation.Status.DRAFT
                            && committed.bill(one).fee().isPresent())
                    .isPresent();
            return new Finding.Found<>(isNew ? PaymentOrder.sellerClosed() : Answer.done());
        };
    }
}
