package io.windlass.server.simulation.payment;

import io.windlass.features.hotel.HotelFeature;
import io.windlass.features.payment.PaymentFeature;
import io.windlass.features.wallet.WalletFeature;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.feature.contract.Members;
import io.windlass.server.simulation.harness.Call;
import io.windlass.server.simulation.harness.Errands;
import io.windlass.server.simulation.harness.PageVisits;
import io.windlass.server.simulation.harness.Scheduler;
import io.windlass.server.simulation.harness.Violation;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * The comparison of payments with what their provider has done, and of both with the ledger.
 *
 * <ul>
 *   <li>nobody has paid an order twice, and money of payments that have ended is back;
 *   <li>a reservation is paid exactly if its money is there;
 *   <li>the wallet owes what the provider has.
 * </ul>
 */
final class Audit {
    private static final String SETTLEMENTS = "GET /sandbox/settlements";
    private static final long DAY_NANOS = 86_400 * Scheduler.SECOND;
    private static final Set<String> OPEN = Set.of("REQUIRES_ACTION", "PROCESSING", "UNKNOWN");

    private final Errands errands;
    private final Buyers buyers;
    private final Books books;
    private final PageVisits visits;
    private final Set<String> charged = new TreeSet<>();
    private final Map<String, Long> paid = new TreeMap<>();
    private long taken;

    /** The systems that are compared. */
    record Books(WalletFeature wallet, PaymentFeature payments, HotelFeature hotel) {}

    Audit(Errands errands, Buyers buyers, Books books, PageVisits visits) {
        this.errands = errands;
        this.buyers = buyers;
        this.books = books;
        this.visits = visits;
    }

    /** Cancels the abandoned payments, and waits for the others. */
    void endPayments() {
        for (String id : buyers.paymentIds) {
            errands.call(
                    books.payments,
                    "POST /v1/payments/{payment_id}/cancel",
                    Map.of("payment_id", id),
                    a -> awaitPayment(id));
        }
        for (String id : buyers.reservations) {
            reservation(id, answer -> {
                if (Buyers.text(answer, "status").equals("PENDING")) {
                    buyers.cancel(id);
                }
                String payment = Buyers.text(answer, "payment_id");
                if (!payment.isEmpty()) {
                    awaitPayment(payment);
                }
            });
        }
    }

    private void reservation(String id, Consumer<Answer.Accepted> then) {
        errands.call(
                books.hotel,
                "GET /v1/reservations/{reservation_id}",
                Map.of("reservation_id", id),
                answer -> then.accept((Answer.Accepted) answer));
    }

    private void payment(String id, Consumer<Answer.Accepted> then) {
        errands.call(books.payments, "GET /v1/payments/{payment_id}", Map.of("payment_id", id), answer -> {
            if (answer instanceof Answer.Accepted accepted) {
                then.accept(accepted);
            }
        });
    }

    private void awaitPayment(String id) {
        payment(id, answer -> {
            if (OPEN.contains(Buyers.text(answer, "status"))) {
                errands.later(() -> awaitPayment(id));
            }
        });
    }

    /** Reads the provider's files of the days around a moment, then everything else. */
    void compare(long nowNanos) {
        long today = nowNanos / DAY_NANOS;
        List<Long> days = List.of(today - 1, today, today + 1);
        read(days, 0, nowNanos);
    }

    private void read(List<Long> days, int index, long nowNanos) {
        if (index == days.size()) {
            buyers.paymentIds.forEach(id -> payment(id, answer -> count(id, answer)));
            buyers.reservations.forEach(id -> reservation(id, this::compareStay));
            awaitBalance();
            return;
        }
        String day = LocalDate.ofEpochDay(days.get(index)).toString();
        errands.later(() -> visits.open(
                books.payments,
                SETTLEMENTS,
                new PageVisits.Visit(nowNanos, Map.of("date", day), Map.of(), ""),
                errands.awaited(page -> {
                    page.orElseThrow().body().lines().skip(1).forEach(this::settle);
                    read(days, index + 1, nowNanos);
                })));
    }

    /** A line is {@code charge,p-1,30.00,USD,succeeded,2027-01-01T09:00:00Z}. */
    private void settle(String line) {
        String[] cells = line.split(",", -1);
        taken += units(cells[2]);
        if (cells[0].equals("charge")) {
            charged.add(cells[1]);
        }
    }

    /** Adds the money received for each order of a payment. */
    private void count(String id, Answer.Accepted payment) {
        List<?> orders = (List<?>) Members.of(payment.document()).get("orders");
        for (Object one : orders) {
            Map<?, ?> order = (Map<?, ?>) one;
            paid.merge(order.get("order_id").toString(), kept(id, payment, order.get("refunded")), Long::sum);
        }
    }

    /** The unrefunded amount of a payment with one order. */
    private long kept(String id, Answer.Accepted payment, Object refunded) {
        String status = Buyers.text(payment, "status");
        long all = charged.contains(id) ? units(Buyers.text(payment, "amount")) : 0;
        long kept = all - units(refunded);
        long asked = buyers.refunds.getOrDefault(id, 0L);
        Violation.unless(
                !status.equals("SUCCEEDED") || id.contains(":") || units(refunded) == asked,
                () -> "money: " + refunded + " of " + id + " went back, not " + asked);
        Violation.unless(
                kept == 0 || status.equals("SUCCEEDED"), () -> "money: " + id + " is " + status + " and has " + kept);
        return kept;
    }

    private void compareStay(Answer.Accepted reservation) {
        String status = Buyers.text(reservation, "status");
        String id = Buyers.text(reservation, "payment_id");
        Violation.unless(!id.isEmpty() || !status.equals("PAID"), () -> "money: nobody has paid a stay");
        if (id.isEmpty()) {
            return;
        }
        long price = status.equals("PAID") ? units(Buyers.PRICE) : 0;
        payment(id, payment -> {
            long kept = kept(id, payment, Buyers.text(payment, "refunded"));
            Violation.unless(kept == price, () -> "money: " + id + " is " + status + ", has " + kept);
        });
    }

    private void awaitBalance() {
        errands.call(books.wallet, Call.BALANCE, Map.of("account_id", "payments:provider:USD"), answer -> {
            String posted = Buyers.text((Answer.Accepted) answer, "posted");
            if (units(posted) != -taken) {
                errands.later(this::awaitBalance);
            }
        });
    }

    /** Fails if an order received more than its price. */
    void end() {
        paid.forEach((order, sum) ->
                Violation.unless(sum <= units(Buyers.PRICE), () -> "charged twice: " + sum + " for " + order));
    }

    /** Minor units. */
    static long units(Object amount) {
        return Long.parseLong(amount.toString().replace(".", ""));
    }
}
