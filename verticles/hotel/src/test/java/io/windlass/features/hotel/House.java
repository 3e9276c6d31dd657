package io.windlass.features.hotel;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.hotel.billing.BillCommand;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Night;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.features.payment.PaymentFeature;
import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.wallet.WalletFeature;
import io.windlass.kernel.channel.Mail;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.contract.CalledFeature;
import io.windlass.kernel.feature.contract.FeatureContract;
import io.windlass.kernel.feature.contract.LentTables;
import io.windlass.kernel.feature.contract.LiveRun;
import io.windlass.kernel.ports.Sealing;
import io.windlass.kernel.rule.Command;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Hotels, payments and a wallet in one partition, spoken to through their endpoints. */
final class House {
    private static final AtomicLong TOKENS = new AtomicLong();
    private static final PaymentSettings PAYMENTS = new PaymentSettings(
            () -> "http://localhost:8080",
            "",
            Set.of(),
            PaymentSettings.Stripe.NONE,
            Optional.empty(),
            TOKENS::incrementAndGet,
            true,
            false,
            Sealing.NONE);
    private static final HotelFeature HOTEL = new HotelFeature(PAYMENTS, 0);
    private static final WalletFeature WALLET =
            new WalletFeature(Map.of(), HotelFeature.prefixes(PaymentSettings.none()));
    private static final Pattern MADE = Pattern.compile("\"reservation_id\":\"([^\"]+)\"");

    static final String ACTION = "POST /v1/reservations/{reservation_id}/";

    private final CalledFeature<Hotels> hotel = new CalledFeature<>(HOTEL);
    private final Hotels committed = HOTEL.state(live().tables().committed());
    private final Bank<?> bank = Bank.of(WALLET);
    private final Bank<?> payments = Bank.of(new PaymentFeature(PAYMENTS));

    private int changes;

    House() {
        LentTables.lend(WALLET);
    }

    /** Another system, whose state only its own package can name. */
    private record Bank<W>(Feature<W> feature, CalledFeature<W> called, W committed) {
        static <W> Bank<W> of(Feature<W> feature) {
            CalledFeature<W> called = new CalledFeature<>(feature);
            return new Bank<>(
                    feature, called, feature.state(called.live().tables().committed()));
        }

        void take(List<Command<W>> messages) {
            messages.forEach(called.live()::submit);
            called.live().commitAll();
        }
    }

    /** Creates a hotel with {@code rooms} rooms of one type, and guests with {@code money} each. */
    static House with(int rooms, String money, String... guests) {
        House house = new House();
        house.hotel(
                "PUT /v1/hotels/{hotel_id}",
                "hotel_id",
                "h1",
                "name",
                "Harbour",
                "currency",
                "USD",
                "overbooking_percent",
                0L);
        house.rooms(rooms, "100.00");
        house.open("bank", "external");
        for (String guest : guests) {
            house.open(guest, "customer");
            house.bank(
                    "POST /v1/transfers",
                    "from_account",
                    "bank",
                    "to_account",
                    guest,
                    "amount",
                    money,
                    "currency",
                    "USD",
                    "transaction_id",
                    "fund-" + guest);
        }
        return house;
    }

    String rooms(int count, String rate) {
        return hotel(
                "PUT /v1/hotels/{hotel_id}/room-types/{room_type}",
                "hotel_id",
                "h1",
                "room_type",
                "double",
                "name",
                "Double",
                "rooms",
                (long) count,
                "guests",
                2L,
                "rate",
                rate);
    }

    private void open(String accountId, String kind) {
        bank("PUT /v1/accounts/{account_id}", "account_id", accountId, "kind", kind, "currency", "USD");
    }

    /** Calls the hotels, then carries messages until none is left. */
    String hotel(String endpoint, Object... fields) {
        String answer = hotel.call(endpoint, fields);
        carry();
        return answer;
    }

    /** Calls the hotels and leaves the messages where they are. */
    String only(String endpoint, Object... fields) {
        return hotel.call(endpoint, fields);
    }

    String bank(String endpoint, Object... fields) {
        return bank.called.call(endpoint, fields);
    }

    /** Drafts a stay; the id, or the refusal. */
    String draft(String from, String to, Object... more) {
        Object[] fields = {"hotel_id", "h1", "room_type", "double", "check_in", from};
        Object[] rest = {"check_out", to, "guest", Map.of("name", "Ann Lee")};
        Object[] all = new Object[fields.length + rest.length + more.length];
        System.arraycopy(fields, 0, all, 0, fields.length);
        System.arraycopy(rest, 0, all, fields.length, rest.length);
        System.arraycopy(more, 0, all, fields.length + rest.length, more.length);
        String answer = hotel("POST /v1/reservations/draft", all);
        Matcher made = MADE.matcher(answer);
        return made.find() ? made.group(1) : answer;
    }

    String pay(String id, String account) {
        return hotel("POST /v1/reservations", "reservation_id", id, "account_id", account);
    }

    String payOnline(String id) {
        return hotel("POST /v1/reservations", "reservation_id", id, "return_url", "http://127.0.0.1/");
    }

    /** Calls the payment system, then carries messages until none is left. */
    String payment(String endpoint, Object... fields) {
        String answer = payments.called.call(endpoint, fields);
        carry();
        return answer;
    }

    /** Advances time for the payment system, and delivers the sandbox's messages. */
    void payments(Duration time) {
        payments.called.pass(time);
        carry();
    }

    /** Checks in without the first step of the endpoint, whose statements no plan of a test awaits. */
    void checkIn(String id) {
        live().submit(new BillCommand.AttendStay(new Reservation.Id(0, id), Reservation.Status.CHECKED_IN));
        live().commitAll();
    }

    String cancel(String id) {
        return hotel("POST /v1/reservations/{reservation_id}/cancel", "reservation_id", id);
    }

    String show(String id) {
        return hotel("GET /v1/reservations/{reservation_id}", "reservation_id", id);
    }

    /** The posted balance of an account. */
    String balance(String accountId) {
        String account = bank("GET /v1/accounts/{account_id}", "account_id", accountId);
        return account.replaceAll(".*\"posted\":\"([^\"]+)\".*", "$1");
    }

    LiveRun<Hotels> live() {
        return hotel.live();
    }

    CalledFeature<Hotels> called() {
        return hotel;
    }

    /** The rows that watchers look at. */
    Hotels committed() {
        return committed;
    }

    /** Carries messages between the two, each way, until none waits. */
    void carry() {
        while (carry(bank) || carry(payments)) {
            // Answers may lead to further messages.
        }
    }

    private <W> boolean carry(Bank<W> other) {
        List<Command<W>> orders = Mail.to(other.feature, committed);
        other.take(orders);
        Mail.taken(HOTEL, committed, other.feature).forEach(live()::submit);
        List<Command<Hotels>> outcomes = Mail.to(HOTEL, other.committed);
        outcomes.forEach(live()::submit);
        other.take(Mail.taken(other.feature, other.committed, HOTEL));
        live().commitAll();
        return !orders.isEmpty() || !outcomes.isEmpty();
    }

    /** Fails unless {@code answer} contains all parts, which have ' for quotes. */
    static void has(String answer, String... parts) {
        for (String part : parts) {
            assertTrue(answer.contains(part.replace('\'', '"')), () -> part + " is not in " + answer);
        }
    }

    /** Calls a path below the hotel, such as {@code GET /taxes}. */
    String catalogue(String endpoint, Object... fields) {
        String[] words = (endpoint + " ").split(" ", -1);
        return hotel(words[0] + " /v1/hotels/{hotel_id}" + words[1], with("hotel_id", "h1", fields));
    }

    /** Posts an action of a reservation. */
    String act(String id, String action, Object... fields) {
        return hotel(ACTION + action, with("reservation_id", id, fields));
    }

    /** Sends a change twice, and returns the second answer, which has its outcome. */
    String change(String id, Object... fields) {
        Object[] all = with("change_id", "change-" + ++changes, fields);
        act(id, "change", all);
        return act(id, "change", all);
    }

    /** Uses a card on the page of a payment, and lets the sandbox report. */
    void card(String payment, String card) {
        payment("POST /sandbox/payments/{payment_id}/pay", "payment_id", payment, "card", card);
        payments(Duration.ofSeconds(3));
    }

    void simulate(String payment, String event) {
        payment("POST /sandbox/payments/{payment_id}/simulate", "payment_id", payment, "event", event);
        payments(Duration.ofSeconds(3));
    }

    /** The held or paid rooms of {@code nights} nights. */
    List<Integer> taken(String from, int nights) {
        LocalDate first = LocalDate.parse(from);
        return committed.nights.between(1, first, first.plusDays(nights)).stream()
                .map(Night::taken)
                .toList();
    }

    /** Advances time for the hotels, and carries what they order. */
    void pass(Duration time) {
        hotel.pass(time);
        carry();
    }

    private static Object[] with(String name, Object value, Object... fields) {
        return Stream.concat(Stream.of(name, value), Stream.of(fields)).toArray();
    }

    /** Charges a card before the messages that wait are carried. */
    void chargeUnheard(String payment) {
        payments.called.call("POST /sandbox/payments/{payment_id}/pay", "payment_id", payment, "card", "pays");
        payments(Duration.ofSeconds(3));
    }

    /** Fails unless a replay of the log, also behind a snapshot, leads to the same rows. */
    void checkReplay() {
        FeatureContract.checkReplay(HOTEL, live(), live().log().size() / 2);
    }
}
