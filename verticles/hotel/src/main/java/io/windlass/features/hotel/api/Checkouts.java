package io.windlass.features.hotel.api;

import static io.windlass.kernel.endpoint.Endpoint.Scope.WRITE;

import io.windlass.features.hotel.billing.PayBill;
import io.windlass.features.hotel.state.HotelDocuments;
import io.windlass.features.hotel.state.HotelRejection;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.features.payment.orders.PaymentOrder;
import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.wallet.orders.TransferOrder;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Answer.Success;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.answer.Rejected;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.rule.Command;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;

/** The endpoint that pays drafts, from an account or at the payment provider. */
final class Checkouts {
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

    static Endpoint<Hotels> endpoint(String path, PaymentSettings payments, BooleanSupplier paysUnowned) {
        return RecordEndpoint.post(
                        622, path, WRITE, "Pays a draft from an account of the wallet, or at the payment provider")
                .serves(
                        Paying.class,
                        form -> new Verb.Run<>(
                                RecordEndpoint.result(HotelDocuments.Payment.class),
                                List.of(Success.CREATED, Success.DONE, Success.PENDING),
                                request -> plan(form.read(request), request, payments, paysUnowned.getAsBoolean())));
    }

    /** A token pays a draft without a user as a key would, so the draft does not become its own. */
    private static Read<Plan<Hotels>> plan(
            Paying paying, Request request, PaymentSettings payments, boolean paysUnowned) {
        String user = request.principal().user().orElse("");
        return pay(paying, user, request, payments).then(asUser -> {
            if (user.isEmpty() || !paysUnowned) {
                return Read.good(partitions -> Plan.submit(asUser));
            }
            return pay(paying, "", request, payments)
                    .then(asKey -> Read.good(partitions ->
                            Plan.submit(asUser).recover(refusal -> payIfUnowned(paying, asKey, refusal))));
        });
    }

    /** A user's own draft never gets here, so it can be paid beside nodes of 0.4.0, which lack the lookup. */
    private static Plan.Step<Hotels, Answer> payIfUnowned(Paying paying, Verb.Intent<Hotels> asKey, Answer refusal) {
        boolean isHidden = refusal instanceof Rejected rejected
                && rejected.rejection().code().equals(HotelRejection.RESERVATION_NOT_FOUND.code());
        if (!isHidden) {
            return Plan.refuse(refusal);
        }
        Route route = Route.of(paying.id.tenant(), paying.id.reservationId());
        return Plan.read(route, new IsUnowned(paying.id))
                .then(isUnowned -> isUnowned
                        ? Plan.submit(asKey).then(answer -> unlessForeignPage(route, paying, answer))
                        : Plan.refuse(refusal));
    }

    /** A checkout page shows its return URL, which may hold the first payer's token for the reservation. */
    private static Plan.Step<Hotels, Answer> unlessForeignPage(Route route, Paying paying, Answer answer) {
        if (answer instanceof Answer.Accepted accepted && accepted.success() == Success.PENDING) {
            return Plan.read(route, new ReturnsTo(paying.id, paying.returnUrl.orElseThrow()))
                    .map(isOwn -> isOwn ? answer : Answer.rejected(HotelRejection.PAYMENT_PENDING));
        }
        return Plan.done(answer);
    }

    private static Read<Verb.Intent<Hotels>> pay(
            Paying paying, String user, Request request, PaymentSettings payments) {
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
        return intent(
                id,
                paying.accountId.orElse(PaymentOrder.HOME),
                place -> new PayBill(id, user, new TransferOrder.Party(account, place), url, ticket));
    }

    /** Routes a command that needs the partition of the id {@code other}. */
    static Read<Verb.Intent<Hotels>> intent(
            Reservation.Id id, String other, IntFunction<? extends Command<Hotels>> command) {
        Route route = Route.of(id.tenant(), id.reservationId(), other);
        return Read.good(new Verb.Intent<>(route, command.apply(0), command));
    }
}
