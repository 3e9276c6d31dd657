package io.windlass.server.simulation.payment;

import io.windlass.features.hotel.HotelFeature;
import io.windlass.features.payment.PaymentFeature;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.feature.contract.Members;
import io.windlass.server.simulation.harness.Chance;
import io.windlass.server.simulation.harness.Errands;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Buyers who pay by card for shop orders and hotel nights, and submit each form twice. */
final class Buyers {
    static final String PRICE = "30.00";
    private static final String RETURN_URL = "http://shop/";
    private static final List<String> CARDS = List.of("pays", "times_out", "declined");

    /** The payments of shops. */
    final Set<String> paymentIds = new TreeSet<>();

    /** The reservations of guests. */
    final Set<String> reservations = new TreeSet<>();

    /** The sum of the refunds that the shop requested, in minor units. */
    final Map<String, Long> refunds = new HashMap<>();

    private final Errands errands;
    private final Chance chance;
    private final PaymentFeature payments;
    private final HotelFeature hotel;

    private final Set<String> waiting = new HashSet<>();

    Buyers(Errands errands, Chance chance, PaymentFeature payments, HotelFeature hotel) {
        this.errands = errands;
        this.chance = chance;
        this.payments = payments;
        this.hotel = hotel;
    }

    /** Opens the shop and the hotel. */
    void open() {
        errands.call(
                payments,
                "PUT /v1/sellers/{seller_id}",
                Map.of("seller_id", "s1", "name", "Books", "currency", "USD", "fee_percent", "10"),
                a -> {});
        errands.call(
                hotel,
                "PUT /v1/hotels/{hotel_id}",
                Map.of("hotel_id", "h1", "name", "Harbour", "currency", "USD"),
                a -> {
                    Map<String, Object> room = new HashMap<>(Map.of("hotel_id", "h1"));
                    room.putAll(Map.of("room_type", "double", "name", "Double", "rooms", 3L));
                    room.putAll(Map.of("guests", 2L, "rate", PRICE));
                    errands.call(hotel, "PUT /v1/hotels/{hotel_id}/room-types/{room_type}", room, b -> {});
                });
    }

    /** A buyer has two payments for each order, and pays both if the node lets him. */
    void buy(String name, int left) {
        if (left == 0) {
            return;
        }
        String payment = name + "-p" + left;
        String order = name + "-o" + left / 2;
        Map<String, Object> wanted = Map.of("order_id", order, "seller_id", "s1", "amount", PRICE, "currency", "USD");
        paymentIds.add(payment);
        errands.call(
                payments,
                "POST /v1/payments",
                Map.of("payment_id", payment, "buyer", name, "return_url", RETURN_URL, "orders", List.of(wanted)),
                opened -> {
                    useCard(payment);
                    errands.later(() -> {
                        change(payment, order);
                        buy(name, left - 1);
                    });
                });
    }

    private void useCard(String payment) {
        errands.call(
                payments,
                "POST /sandbox/payments/{payment_id}/pay",
                Map.of("payment_id", payment, "card", chance.pick(CARDS)),
                a -> {});
    }

    private void change(String payment, String order) {
        Map<String, Object> id = Map.of("payment_id", payment);
        switch (chance.between(0, 4)) {
            case 0 -> errands.call(payments, "POST /v1/payments/{payment_id}/cancel", id, a -> {});
            case 1, 2 -> {
                Map<String, Object> refund = new HashMap<>(id);
                refund.putAll(Map.of("refund_id", payment + "-r", "order_id", order));
                refund.put("amount", chance.percent(50) ? PRICE : "12.50");
                errands.call(payments, "POST /v1/payments/{payment_id}/refunds", refund, answer -> {
                    if (answer instanceof Answer.Accepted) {
                        refunds.put(payment, Audit.units(refund.get("amount")));
                    }
                });
            }
            case 3 ->
                errands.call(payments, "POST /v1/orders/{order_id}/delivered", Map.of("order_id", order), a -> {});
            default -> {
                // The buyer is content.
            }
        }
    }

    /** A guest wants a night, pays it or cancels it, and then wants another one. */
    void stay(String name, int left) {
        if (left == 0) {
            return;
        }
        int night = chance.between(1, 3);
        Map<String, Object> draft = new HashMap<>(Map.of("hotel_id", "h1", "room_type", "double"));
        draft.put("guest", Map.of("name", name));
        draft.put("check_in", "2100-01-0" + night);
        draft.put("check_out", "2100-01-0" + (night + 1));
        draft.put("idempotency_key", name + "-" + left);
        draft.put("hold_seconds", (long) chance.between(5, 60));
        errands.call(hotel, "POST /v1/reservations/draft", draft, answer -> {
            if (answer instanceof Answer.Accepted accepted) {
                String id = text(accepted, "reservation_id");
                reservations.add(id);
                pay(id, () -> stay(name, left - 1));
            } else {
                stay(name, left - 1);
            }
        });
    }

    /** The request ends when the guest has paid or can no longer pay. */
    private void pay(String id, Runnable then) {
        waiting.add(id);
        errands.call(hotel, "POST /v1/reservations", Map.of("reservation_id", id, "return_url", RETURN_URL), paid -> {
            waiting.remove(id);
            if (chance.percent(40)) {
                cancel(id);
            }
            then.run();
        });
        errands.later(() -> visitPage(id));
    }

    private void visitPage(String id) {
        if (!waiting.contains(id)) {
            return;
        }
        errands.call(hotel, "GET /v1/reservations/{reservation_id}", Map.of("reservation_id", id), answer -> {
            String payment = text((Answer.Accepted) answer, "payment_id");
            if (chance.percent(15)) {
                cancel(id);
            } else if (!payment.isEmpty()) {
                useCard(payment);
            }
            errands.later(() -> visitPage(id));
        });
    }

    void cancel(String id) {
        errands.call(hotel, "POST /v1/reservations/{reservation_id}/cancel", Map.of("reservation_id", id), a -> {});
    }

    /** A member of an answer, empty if it is not there. */
    static String text(Answer.Accepted answer, String member) {
        return Members.of(answer.document()).getOrDefault(member, "").toString();
    }
}
