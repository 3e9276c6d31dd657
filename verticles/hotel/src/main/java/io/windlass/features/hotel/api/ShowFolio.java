package io.windlass.features.hotel.api;

import io.windlass.features.hotel.state.Bill;
import io.windlass.features.hotel.state.Credit;
import io.windlass.features.hotel.state.HotelRejection;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Movement;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.features.hotel.state.Tender;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Shows the lines and the payments of a stay. Their difference is its balance. */
record ShowFolio(Reservation.Id id, String user) implements Question<Hotels> {
    static final Endpoint<Hotels> ENDPOINT = RecordEndpoint.get(
                    654, ReservationEndpoints.PATH + "/folio", Endpoint.Scope.READ, "Reads the folio of a reservation")
            .<Hotels, Reservation.Id>asks(
                    Reservation.Id.class,
                    StayFolio.class,
                    (id, request) ->
                            new ShowFolio(id, request.principal().user().orElse("")));

    /** The folio of a stay. */
    record StayFolio(
            Reservation.Id id,

            @Property(value = "The currency.", example = "USD")
            String currency,

            @Property(value = "The charges; credits are negative.", max = 300)
            List<FolioLine> lines,

            @Property(value = "The payments that were made.", max = Bill.TENDERS_MAX)
            List<FolioPayment> payments,

            @Property(
                    value = "The lines less the payments, plus the money that has gone back;"
                            + " negative if the guest is owed money.",
                    example = "0.00")
            String balance)
            implements RecordDocument {}

    /** A line of a folio. */
    record FolioLine(
            @Property(value = "night, tax, fee, credit, cancellation or write-off.", example = "night")
            String kind,

            @Property(
                    value = "The night and its rooms, the name of the tax, or the reason.",
                    example = "2027-03-01: 1 double",
                    max = 200)
            String description,

            @Property(value = "The amount.", example = "120.00")
            String amount,

            @Property(value = "The id of a credit.", example = "pool", omitted = true)
            Optional<String> creditId) {}

    /** A payment of a folio. */
    record FolioPayment(
            Movement.Shown payment,

            @Property(value = "The part that refunds and chargebacks have brought back.", example = "40.00")
            String returned) {}

    @Override
    public Finding<Hotels> ask(Hotels committed, Moment now) {
        return Finding.found(
                committed
                        .reservations
                        .find(id)
                        .map(committed::bill)
                        .filter(bill -> bill.isOpenTo(user))
                        .map(bill -> folio(bill, committed.money(id))),
                HotelRejection.RESERVATION_NOT_FOUND);
    }

    private StayFolio folio(Bill bill, Denomination money) {
        List<FolioLine> lines = new ArrayList<>();
        bill.charges()
                .lines()
                .forEach(night -> lines.add(line(
                        "night",
                        night.date() + ": " + night.rooms() + " " + night.roomType(),
                        night.rate() * night.rooms(),
                        money)));
        for (int i = 0; i < bill.taxes().size(); i++) {
            lines.add(line("tax", bill.taxes().get(i).name(), bill.taxAmounts().get(i), money));
        }
        addUnlessZero(lines, "fee", "kept at changes", bill.charges().fees(), money);

        List<Credit> credits =
                bill.credits().stream().filter(one -> !one.isVoid()).toList();
        credits.forEach(one -> lines.add(new FolioLine(
                "credit",
                one.kind() == Credit.Kind.REFUND ? "refunded elsewhere" : one.reason(),
                money.format(-one.amount()),
                Optional.of(one.id()))));
        long rest = bill.net()
                - bill.total()
                + credits.stream().mapToLong(Credit::amount).sum();
        addUnlessZero(
                lines,
                rest > 0 ? "credit" : "cancellation",
                rest > 0 ? "credits beyond the price" : "forgiven beyond the credits",
                rest,
                money);
        addUnlessZero(lines, "write-off", "waived debt", -bill.waived(), money);

        List<FolioPayment> payments = bill.tenders().stream()
                .filter(Tender::isMade)
                .map(one -> new FolioPayment(
                        one.payment().shown(money), money.format(one.standing().gone())))
                .toList();
        return new StayFolio(id, money.code(), List.copyOf(lines), payments, money.format(bill.balance()));
    }

    private static void addUnlessZero(
            List<FolioLine> lines, String kind, String description, long amount, Denomination money) {
        if (amount != 0) {
            lines.add(line(kind, description, amount, money));
        }
    }

    private static FolioLine line(String kind, String description, long amount, Denomination money) {
        return new FolioLine(kind, description, money.format(amount), Optional.empty());
    }
}
