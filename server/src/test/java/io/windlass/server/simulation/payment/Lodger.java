package io.windlass.server.simulation.payment;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.feature.contract.Members;
import io.windlass.server.simulation.harness.Call;
import io.windlass.server.simulation.harness.Chance;
import io.windlass.server.simulation.harness.Errands;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A guest with one reservation and an account of that name. The guest pays by card or account, and
 * changes the stay while the front desk checks in, checks out and cancels.
 */
final class Lodger {
    static final String MONEY = "1000.00";
    static final int NIGHTS = 3;

    private static final String RETURN_URL = "http://hotel/";
    private static final String PATH = "/v1/reservations/{reservation_id}";
    private static final List<String> CARDS = List.of("pays", "times_out", "declined");
    private static final List<String> DESK = List.of("check-in", "check-in", "check-out", "no-show", "cancel");

    final String name;

    /** The reservation; empty if the draft was refused. */
    String id = "";

    /** Whether a check-out or a no-show was accepted, which releases card money although a check-in may undo it. */
    boolean hasLeft;

    private final Errands errands;
    private final Chance chance;
    private final Audit.Books books;
    private final LocalDate today;

    /** The requests that wait for a card. */
    private int waiting;

    Lodger(String name, Errands errands, Chance chance, Audit.Books books, LocalDate today) {
        this.name = name;
        this.errands = errands;
        this.chance = chance;
        this.books = books;
        this.today = today;
    }

    void arrive() {
        Map<String, Object> money = Map.of(
                "transaction_id", name, "from_account", "bank", "to_account", name, "currency", "USD", "amount", MONEY);
        errands.call(
                books.wallet(),
                Call.OPEN,
                Map.of("account_id", name, "currency", "USD"),
                opened -> errands.call(books.wallet(), Call.TRANSFER, money, funded -> draft()));
    }

    private void draft() {
        Map<String, Object> draft = stay();
        draft.putAll(Map.of("hotel_id", "h1", "room_type", "double", "idempotency_key", name));
        draft.putAll(Map.of("guest", Map.of("name", name), "check_in", today.toString()));
        errands.call(books.hotel(), "POST /v1/reservations/draft", draft, answer -> {
            if (answer instanceof Answer.Accepted accepted) {
                id = Buyers.text(accepted, "reservation_id");
                byCard("POST /v1/reservations", new TreeMap<>(), () -> act(chance.between(1, 6)));
            }
        });
    }

    private Map<String, Object> stay() {
        String checkOut = today.plusDays(chance.between(1, NIGHTS)).toString();
        return new TreeMap<>(Map.of("check_out", checkOut, "rooms", (long) chance.between(1, 2)));
    }

    private void act(int left) {
        if (left == 0) {
            return;
        }
        Runnable then = () -> act(left - 1);
        Map<String, Object> change = stay();
        change.put("change_id", name + "-" + left);
        switch (chance.between(0, 4)) {
            case 0, 1 -> byCard("POST " + PATH + "/change", change, then);
            case 2 -> {
                change.put("account_id", name);
                call("POST " + PATH + "/change", change, answer -> then.run());
            }
            default -> desk(then);
        }
    }

    private void desk(Runnable then) {
        String verb = chance.pick(DESK);
        call("POST " + PATH + "/" + verb, verb.equals("cancel") ? Map.of("by", "hotel") : Map.of(), answer -> {
            hasLeft |= answer instanceof Answer.Accepted && verb.matches("check-out|no-show");
            then.run();
        });
    }

    private void byCard(String endpoint, Map<String, Object> fields, Runnable then) {
        fields.put("return_url", RETURN_URL);
        call(endpoint, fields, answer -> {
            waiting--;
            then.run();
        });
        waiting++;
        errands.later(this::visitPage);
    }

    /** Tries a card, or gives up on it; the front desk may act meanwhile. */
    private void visitPage() {
        if (waiting == 0) {
            return;
        }
        Runnable again = () -> errands.later(this::visitPage);
        if (chance.percent(15)) {
            desk(() -> {});
        }
        read(told -> {
            String card = chance.pick(CARDS);
            errands.call(
                    books.payments(),
                    "POST /sandbox/payments/{payment_id}/pay",
                    Map.of("payment_id", newestPayment(told), "card", card),
                    tried -> {
                        if (chance.percent(card.equals("declined") ? 60 : 15)) {
                            call("POST /v1/reservations", Map.of("account_id", name), paid -> {});
                        }
                        again.run();
                    });
        });
    }

    private static String newestPayment(Map<String, Object> told) {
        Object newest = told.getOrDefault("payment_id", "none");
        for (Object one : (List<?>) told.getOrDefault("movements", List.of())) {
            if (one instanceof Map<?, ?> movement
                    && movement.get("status").equals("PENDING")
                    && movement.get("kind").equals("payment")) {
                newest = movement.get("reference");
            }
        }
        return newest.toString();
    }

    /** Reads the reservation. */
    void read(Consumer<Map<String, Object>> then) {
        call("GET " + PATH, Map.of(), answer -> then.accept(Members.of(((Answer.Accepted) answer).document())));
    }

    private void call(String endpoint, Map<String, Object> fields, Consumer<Answer> then) {
        Map<String, Object> all = new TreeMap<>(fields);
        all.put("reservation_id", id);
        errands.call(books.hotel(), endpoint, all, then);
    }
}
