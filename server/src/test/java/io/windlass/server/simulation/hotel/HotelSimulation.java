package io.windlass.server.simulation.hotel;

import io.windlass.features.hotel.HotelFeature;
import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.wallet.WalletFeature;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.contract.Members;
import io.windlass.server.simulation.harness.Call;
import io.windlass.server.simulation.harness.Chance;
import io.windlass.server.simulation.harness.Drawn;
import io.windlass.server.simulation.harness.Stage;
import io.windlass.server.simulation.harness.Violation;
import io.windlass.server.simulation.payment.BookingNode;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * One run of one seed with guests of a hotel, who pay from the wallet, under the accidents of
 * {@code Faults}. In the end no night has more guests than rooms, and everybody has paid for
 * exactly the stays that he still has.
 */
public final class HotelSimulation {
    static final int RATE = 100;
    static final int ROOMS = 3;
    private static final int MONEY = 1_000;
    private static final int NIGHTS = 3;

    private final Chance chance;
    private final Drawn drawn;
    private final Feature<?> hotel;
    private final Feature<?> wallet;
    private final Stage booking;

    /** The guest of each reservation. */
    private final Map<String, String> booked = new TreeMap<>();

    private final List<String> names = new ArrayList<>();

    /** A hotel on a stage whose partitions have {@code features}, the wallet first. */
    public HotelSimulation(Chance chance, Drawn drawn, List<Feature<?>> features, Stage stage) {
        this.chance = chance;
        this.drawn = drawn;
        this.wallet = features.get(0);
        this.hotel = features.stream()
                .filter(HotelFeature.class::isInstance)
                .findFirst()
                .orElseThrow();
        this.booking = stage;
    }

    /** Runs a seed, and returns its failure if it has one. */
    public static Optional<String> run(long seed) {
        Chance chance = new Chance(seed);
        // A frame must hold a bill with its results, as those of real nodes do.
        Drawn drawn = Drawn.of(chance.fork()).withFrames(4 << 10);
        List<Feature<?>> features =
                List.of(new WalletFeature(Map.of(), HotelFeature.prefixes(PaymentSettings.none())), new HotelFeature());
        BookingNode booking = new BookingNode(chance, drawn, features);
        return booking.run(seed, new HotelSimulation(chance, drawn, features, booking)::live);
    }

    /** Runs the scenario, and fails at the first violation. */
    public void live() {
        booking.boot();

        open();
        booking.awaitCalls("the hotel does not open");
        booking.beginFaults();
        for (String name : names) {
            stay(name, drawn.clients());
        }
        booking.recover();
        new Departure().check();
    }

    private void open() {
        call(hotel, "PUT /v1/hotels/{hotel_id}", fields("name", "Harbour", "currency", "USD"), a -> {
            Map<String, Object> room = fields("room_type", "double", "name", "Double");
            room.putAll(fields("rooms", (long) ROOMS, "guests", 2L, "rate", RATE + ".00"));
            call(hotel, "PUT /v1/hotels/{hotel_id}/room-types/{room_type}", room, b -> {});
        });
        Map<String, Object> bank = Map.of("account_id", "bank", "kind", "external", "currency", "USD");
        call(wallet, Call.OPEN, bank, opened -> {
            for (int i = 0; i < 2 + drawn.clients(); i++) {
                String name = "guest" + i;
                names.add(name);
                call(wallet, Call.OPEN, Map.of("account_id", name, "currency", "USD"), a -> fund(name));
            }
        });
    }

    private void fund(String name) {
        call(
                wallet,
                Call.TRANSFER,
                Map.of(
                        "transaction_id",
                        "fund-" + name,
                        "from_account",
                        "bank",
                        "to_account",
                        name,
                        "currency",
                        "USD",
                        "amount",
                        Integer.toString(MONEY)),
                a -> {});
    }

    /** A guest repeatedly drafts a night, mostly pays it, and may change and cancel it. */
    private void stay(String guest, int left) {
        if (left == 0) {
            return;
        }
        int night = chance.between(1, NIGHTS);
        Map<String, Object> draft = fields("room_type", "double", "guest", Map.of("name", guest));
        draft.put("check_in", "2100-01-0" + night);
        draft.put("check_out", "2100-01-0" + (night + 1));
        draft.put("idempotency_key", guest + "-" + left);
        draft.put("hold_seconds", (long) chance.between(1, 20));
        call(hotel, "POST /v1/reservations/draft", draft, answer -> {
            if (!(answer instanceof Answer.Accepted accepted)) {
                stay(guest, left - 1);
                return;
            }
            String id = (String) Members.of(accepted.document()).get("reservation_id");
            booked.put(id, guest);
            Map<String, Object> payment = Map.of("reservation_id", id, "account_id", guest);
            call(
                    hotel,
                    "POST /v1/reservations",
                    payment,
                    paid -> change(id, chance.between(0, 3), () -> stay(guest, left - 1)));
        });
    }

    private void change(String id, int left, Runnable then) {
        if (left == 0) {
            if (chance.percent(50)) {
                cancel(id, then);
            } else {
                then.run();
            }
            return;
        }
        int first = chance.between(1, NIGHTS);
        Map<String, Object> change = new TreeMap<>(Map.of("reservation_id", id, "account_id", booked.get(id)));
        change.put("change_id", id + "/" + left);
        change.put("check_in", "2100-01-0" + first);
        change.put("check_out", "2100-01-0" + (1 + chance.between(first, NIGHTS)));
        change.put("rooms", (long) chance.between(1, 2));
        call(hotel, "POST /v1/reservations/{reservation_id}/change", change, a -> change(id, left - 1, then));
    }

    private void cancel(String id, Runnable then) {
        call(hotel, "POST /v1/reservations/{reservation_id}/cancel", Map.of("reservation_id", id), a -> then.run());
    }

    private static Map<String, Object> fields(Object... more) {
        Map<String, Object> fields = new TreeMap<>(Map.of("hotel_id", "h1"));
        for (int i = 0; i < more.length; i += 2) {
            fields.put((String) more[i], more[i + 1]);
        }
        return fields;
    }

    private void call(Feature<?> feature, String endpoint, Map<String, Object> fields, Consumer<Answer> then) {
        booking.errands().call(feature, endpoint, fields, then);
    }

    /** Checks that all rooms are free and all money adds up when the guests have gone. */
    private final class Departure {
        private final Map<String, Integer> spent = new TreeMap<>();
        private final Map<Integer, Integer> taken = new TreeMap<>();

        void check() {
            booked.forEach((id, one) -> call(
                    hotel,
                    "GET /v1/reservations/{reservation_id}",
                    Map.of("reservation_id", id),
                    answer -> count(one, answer)));
            booking.awaitCalls("a reservation is not told");
            taken.forEach(
                    (night, rooms) -> Violation.unless(rooms <= ROOMS, () -> "sold twice: " + rooms + " on " + night));
            names.forEach(this::compare);
            booking.awaitCalls("a balance is not told");
        }

        private void count(String guest, Answer answer) {
            Map<String, Object> told = answer instanceof Answer.Accepted accepted
                    ? Members.of(accepted.document())
                    : Map.of("status", "EXPIRED");
            Violation.unless(
                    !told.get("status").equals("PENDING") && !told.containsKey("pending_change"),
                    () -> "liveness: a payment has no end");
            if (told.get("status").equals("PAID")) {
                int rooms = ((Number) told.get("rooms")).intValue();
                LocalDate first = LocalDate.parse((String) told.get("check_in"));
                for (LocalDate night : first.datesUntil(LocalDate.parse((String) told.get("check_out")))
                        .toList()) {
                    taken.merge(night.getDayOfMonth(), rooms, Integer::sum);
                    spent.merge(guest, RATE * rooms, Integer::sum);
                }
            }
        }

        private void compare(String guest) {
            String expected = MONEY - spent.getOrDefault(guest, 0) + ".00";
            call(wallet, Call.BALANCE, Map.of("account_id", guest), answer -> {
                Map<String, Object> told = Members.of(((Answer.Accepted) answer).document());
                Violation.unless(
                        expected.equals(told.get("posted")),
                        () -> "money: " + guest + " has " + told + ", not " + expected);
            });
        }
    }
}
