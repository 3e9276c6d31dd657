package io.windlass.features.hotel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.feature.contract.JsonText;
import io.windlass.kernel.feature.contract.Members;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The hotel h1 with ten doubles at 100.00 and ten suites at 300.00, and one stay of Ann, who has an account. */
final class Inn {
    static final LocalDate FIRST = LocalDate.parse("2027-01-15");
    static final long MONEY = 100_000_000;
    static final String URL = "http://127.0.0.1/";

    final StayClient client;
    String id = "";

    Inn(int kept) {
        client = new StayClient(kept);
        policy(Map.of(2, 100));
        rate("double", 10_000);
        rate("suite", 30_000);
        ok("PUT /v1/accounts/{account_id}", "bank", "currency", "USD", "kind", "external");
        ok("PUT /v1/accounts/{account_id}", "ann", "currency", "USD");
        ok(
                "POST /v1/transfers",
                "from_account",
                "bank",
                "to_account",
                "ann",
                "amount",
                text(MONEY),
                "currency",
                "USD",
                "transaction_id",
                "t");
    }

    /** Sets the refund in percent by the days before arrival. */
    void policy(Map<Integer, Integer> steps) {
        List<?> all = new TreeMap<>(steps)
                .entrySet().stream()
                        .map(step ->
                                Map.of("days_before", (long) step.getKey(), "refund_percent", (long) step.getValue()))
                        .toList();
        ok("PUT /v1/hotels/{hotel_id}", "h1", "name", "Inn", "currency", "USD", "cancellation", all);
    }

    void commission(long percent) {
        ok("PUT /v1/sellers/{seller_id}", "hotel:h1", "name", "Inn", "currency", "USD", "fee_percent", "" + percent);
    }

    /** Sets a VAT of 10 % and a city tax of 2.00. */
    void taxes() {
        ok(
                "PUT /v1/hotels/{hotel_id}/taxes",
                "h1",
                "taxes",
                List.of(Map.of("name", "VAT", "percent", 10L), Map.of("name", "City", "per_night", "2.00")));
    }

    boolean isStuck() {
        boolean isStuck = JsonText.of(client.call("GET /v1/reservations/stuck")).contains(id);
        assertEquals(
                isStuck,
                ok("GET /v1/payments/stuck").get("reservations").toString().contains(id));
        return isStuck;
    }

    void rate(String type, long cents) {
        ok(
                "PUT /v1/hotels/{hotel_id}/room-types/{room_type}",
                "h1",
                type,
                "name",
                type,
                "rooms",
                10L,
                "guests",
                2L,
                "rate",
                text(cents));
    }

    String draft(int from, int to, long rooms, Object... more) {
        Map<String, String> guest = Map.of("name", "Ann Lee", "email", "ann@example.org");
        id = (String) ok(
                        "POST /v1/reservations/draft",
                        before(
                                more,
                                "hotel_id",
                                "h1",
                                "room_type",
                                "double",
                                "check_in",
                                day(from),
                                "check_out",
                                day(to),
                                "rooms",
                                rooms,
                                "guest",
                                guest))
                .get("reservation_id");
        return id;
    }

    Answer pay(Object... fields) {
        return client.call("POST /v1/reservations", before(fields, "reservation_id", id));
    }

    void charge(String payment) {
        ok("POST /sandbox/payments/{payment_id}/pay", payment, "card", "pays");
        client.node.pass(Duration.ofSeconds(3));
    }

    void simulate(String payment, String event, Object... more) {
        ok("POST /sandbox/payments/{payment_id}/simulate", before(more, payment, "event", event));
    }

    private List<String> refundIds(String payment) {
        return ((List<?>) ok("GET /v1/refunds", "payment_id", payment).get("refunds"))
                .stream()
                        .map(one -> (String) ((Map<?, ?>) one).get("refund_id"))
                        .toList();
    }

    /**
     * Restores a backup, while the provider keeps its refunds. With {@code keepsIds}, it has our ids, as Stripe does.
     */
    void restore(byte[] backup, List<String> cards, boolean keepsIds) {
        List<Long> atProvider = cards.stream().map(this::charged).toList();
        List<List<String>> made = cards.stream().map(this::refundIds).toList();
        client.node.restore(backup);

        for (int i = 0; i < cards.size(); i++) {
            String card = cards.get(i);
            long lost = charged(card) - atProvider.get(i);
            if (lost > 0 && keepsIds) {
                List<String> kept = refundIds(card);
                String refundId = made.get(i).stream()
                        .filter(one -> !kept.contains(one))
                        .findFirst()
                        .orElseThrow();
                ok(
                        "POST /v1/payments/{payment_id}/refunds",
                        card,
                        "refund_id",
                        refundId,
                        "order_id",
                        card,
                        "amount",
                        text(lost));
            } else if (lost > 0) {
                simulate(card, "dashboard_refund", "amount", text(lost));
            }
        }
    }

    Answer act(String action, Object... fields) {
        return client.call("POST /v1/reservations/{reservation_id}/" + action, before(fields, id));
    }

    Answer show() {
        return client.call("GET /v1/reservations/{reservation_id}", id);
    }

    Map<String, Object> folio() {
        return ok("GET /v1/reservations/{reservation_id}/folio", id);
    }

    /** The lines of the folio, less the money that its payments have left with the hotel. */
    long folioSum() {
        Map<String, Object> folio = folio();
        long lines = ((List<?>) folio.get("lines"))
                .stream()
                        .mapToLong(line -> cents(((Map<?, ?>) line).get("amount")))
                        .sum();
        return lines
                - ((List<?>) folio.get("payments"))
                        .stream()
                                .map(one -> (Map<?, ?>) one)
                                .mapToLong(one -> cents(one.get("amount")) - cents(one.get("returned")))
                                .sum();
    }

    long posted(String account) {
        return cents(ok("GET /v1/accounts/{account_id}", account).get("posted"));
    }

    /** The taken rooms of the first {@code nights} nights. */
    List<Long> taken(String type, int nights) {
        Map<String, Object> page = ok(
                "GET /v1/hotels/{hotel_id}/room-types/{room_type}/inventory",
                "h1",
                type,
                "from",
                day(0),
                "to",
                day(nights));
        return ((List<?>) page.get("nights"))
                .stream().map(night -> (Long) ((Map<?, ?>) night).get("taken")).toList();
    }

    Map<String, Object> ok(String endpoint, Object... fields) {
        return members(client.call(endpoint, fields));
    }

    static Map<String, Object> members(Answer answer) {
        assertTrue(answer instanceof Answer.Accepted, () -> JsonText.of(answer));
        return Members.of(((Answer.Accepted) answer).document());
    }

    static String day(int number) {
        return FIRST.plusDays(number).toString();
    }

    static String text(long cents) {
        return BigDecimal.valueOf(cents, 2).toPlainString();
    }

    static long cents(Object text) {
        return Long.parseLong(text.toString().replace(".", ""));
    }

    static Object[] before(Object[] rest, Object... first) {
        return Stream.concat(Stream.of(first), Stream.of(rest)).toArray();
    }

    long charged(String card) {
        Map<String, Object> payment = ok("GET /v1/payments/{payment_id}", card);
        return cents(payment.get("amount")) - cents(payment.get("refunded")) - cents(payment.get("charged_back"));
    }
}
