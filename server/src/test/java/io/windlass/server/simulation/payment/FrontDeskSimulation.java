package io.windlass.server.simulation.payment;

import io.windlass.features.hotel.HotelFeature;
import io.windlass.features.payment.PaymentFeature;
import io.windlass.features.wallet.WalletFeature;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.contract.Members;
import io.windlass.kernel.protocol.PageAnswer;
import io.windlass.server.simulation.harness.Call;
import io.windlass.server.simulation.harness.Chance;
import io.windlass.server.simulation.harness.Drawn;
import io.windlass.server.simulation.harness.PageVisits;
import io.windlass.server.simulation.harness.Scheduler;
import io.windlass.server.simulation.harness.Violation;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * One run of one seed with {@link Lodger}s, under the accidents of {@code Faults} and {@link
 * ProviderPost}. In the end:
 *
 * <ul>
 *   <li>card and account of a guest have paid the total of the stay, and nothing for a cancelled
 *       one;
 *   <li>the hotel has that money, and the card money of stays that have ended is payable;
 *   <li>the taken rooms of each night are those of the stays, and within the hotel's.
 * </ul>
 */
final class FrontDeskSimulation {
    private static final long ROOMS = 5;
    private static final long DAY_NANOS = 86_400 * Scheduler.SECOND;
    private static final int AUDITS_MAX = 40;
    private static final Set<String> STAYING = Set.of("PAID", "CHECKED_IN");
    private static final Set<String> GONE = Set.of("CHECKED_OUT", "NO_SHOW");

    private final Chance chance;
    private final Drawn drawn;
    private final BookingNode node;
    private final Audit.Books books;
    private final PageVisits visits;
    private final List<Lodger> guests = new ArrayList<>();
    private LocalDate today = LocalDate.EPOCH;

    private FrontDeskSimulation(Chance chance, Drawn drawn, List<Feature<?>> features) {
        this.chance = chance;
        this.drawn = drawn;
        this.node = new BookingNode(chance, drawn, features);
        this.books = new Audit.Books(
                (WalletFeature) features.get(0), (PaymentFeature) features.get(2), (HotelFeature) features.get(1));
        this.visits = new PageVisits(node.site(), drawn.partitions());
    }

    /** Runs a seed, and returns its failure if it has one. */
    static Optional<String> run(long seed) {
        Chance chance = new Chance(seed);
        Drawn drawn = PaymentSimulation.drawn(chance);
        List<Feature<?>> features = PaymentSimulation.features(chance.fork(), seed % 2 == 0);
        FrontDeskSimulation run = new FrontDeskSimulation(chance, drawn, features);
        return run.node.run(seed, () -> run.live(features));
    }

    private void live(List<Feature<?>> features) {
        node.boot();
        new ProviderPost(chance.fork(), node, books.payments(), features, visits).begin();
        open();
        today = LocalDate.ofEpochDay(node.epochNanos() / DAY_NANOS);
        node.beginFaults();
        for (int i = 0; i < 2 + drawn.clients(); i++) {
            guests.add(new Lodger("guest" + i, node.errands, chance.fork(), books, today));
            guests.get(i).arrive();
        }
        node.recover();
        guests.removeIf(guest -> guest.id.isEmpty());
        node.clocks().forEach(clock -> clock.set(PaymentSimulation.JUMP_NANOS));
        // Refunds and look-ups are still on their way, so the books must agree twice in a row.
        for (int audits = 1, sound = 0; sound < 2; audits++) {
            List<String> faults = audit();
            Violation.unless(audits < AUDITS_MAX, faults::toString);
            sound = faults.isEmpty() ? sound + 1 : 0;
            node.errands.later(() -> node.errands.later(() -> {}));
            node.awaitCalls("time stands still");
        }
    }

    private void open() {
        Map<String, Object> hotel =
                Map.of("hotel_id", "h1", "name", "Harbour", "currency", "USD", "overbooking_percent", 0L);
        Map<String, Object> room = Map.of(
                "hotel_id",
                "h1",
                "room_type",
                "double",
                "name",
                "Double",
                "rooms",
                ROOMS,
                "guests",
                2L,
                "rate",
                Buyers.PRICE);
        ask(books.wallet(), Call.OPEN, Map.of("account_id", "bank", "kind", "external", "currency", "USD"));
        ask(books.hotel(), "PUT /v1/hotels/{hotel_id}", hotel);
        ask(books.hotel(), "PUT /v1/hotels/{hotel_id}/room-types/{room_type}", room);
    }

    private List<String> audit() {
        List<String> faults = new ArrayList<>();
        List<String[]> settled = settlements();
        Map<String, Long> expected = new TreeMap<>(Map.of("pending", 0L, "payable", 0L, "posted", 0L));
        long[] taken = new long[Lodger.NIGHTS];
        long returned = 0;
        for (Lodger guest : guests) {
            Map<String, Object> told = await(guest::read);
            String status = told.get("status").toString();
            long card = settled.stream()
                    .filter(line -> line[1].startsWith(guest.id + "-"))
                    .mapToLong(line -> Audit.units(line[2]))
                    .sum();
            long account =
                    Audit.units(Lodger.MONEY) - Audit.units(balance(guest.name).get("posted"));
            long price = STAYING.contains(status) || GONE.contains(status) ? Audit.units(told.get("total")) : 0;
            if (card + account != price
                    || card < 0
                    || account < 0
                    || told.containsKey("pending_change")
                    || status.equals("PENDING")) {
                faults.add("money: " + card + " by card and " + account + " by account for " + told);
            }
            expected.merge(STAYING.contains(status) ? "pending" : "payable", card, Long::sum);
            expected.merge("posted", account, Long::sum);
            returned += STAYING.contains(status) && guest.hasLeft ? card : 0;
            LocalDate checkOut = LocalDate.parse(told.get("check_out").toString());
            for (int i = 0; STAYING.contains(status) && today.plusDays(i).isBefore(checkOut); i++) {
                taken[i] += ((Number) told.get("rooms")).longValue();
            }
        }
        compareHotel(expected, returned, faults);
        compareNights(taken, faults);
        return faults;
    }

    /** The card money of guests who have left and {@code returned} may be released already. */
    private void compareHotel(Map<String, Long> expected, long returned, List<String> faults) {
        Map<String, Object> has = new TreeMap<>(
                ask(books.payments(), "GET /v1/sellers/{seller_id}/balance", Map.of("seller_id", "hotel:h1")));
        has.put("posted", balance("hotel:h1").get("posted"));
        long released = Math.max(
                0, Math.min(returned, Audit.units(has.getOrDefault("payable", "0")) - expected.get("payable")));
        expected.merge("payable", released, Long::sum);
        expected.merge("pending", -released, Long::sum);
        expected.forEach((name, sum) -> {
            if (Audit.units(has.getOrDefault(name, "0")) != sum) {
                faults.add("money: the hotel has " + has + ", not " + expected);
            }
        });
    }

    private void compareNights(long[] taken, List<String> faults) {
        Map<String, Object> range = Map.of(
                "hotel_id",
                "h1",
                "room_type",
                "double",
                "from",
                today.toString(),
                "to",
                today.plusDays(taken.length).toString());
        String inventory = "GET /v1/hotels/{hotel_id}/room-types/{room_type}/inventory";
        List<?> nights = (List<?>) ask(books.hotel(), inventory, range).get("nights");
        for (int i = 0; i < taken.length; i++) {
            if (taken[i] > ROOMS || taken[i] != ((Number) ((Map<?, ?>) nights.get(i)).get("taken")).longValue()) {
                faults.add("rooms: the stays have " + taken[i] + " of " + nights.get(i));
            }
        }
    }

    /** The cells of the provider's lines, with the payment as their reference. */
    private List<String[]> settlements() {
        List<String[]> lines = new ArrayList<>();
        for (int day = -1; day <= 2; day++) {
            PageVisits.Visit visit = new PageVisits.Visit(
                    node.epochNanos(), Map.of("date", today.plusDays(day).toString()), Map.of(), "");
            Optional<PageAnswer> file = await(then ->
                    visits.open(books.payments(), "GET /sandbox/settlements", visit, node.errands.awaited(then)));
            file.orElseThrow().body().lines().skip(1).forEach(line -> lines.add(line.split(",", -1)));
        }
        for (String[] line : lines) {
            if (line[0].equals("refund")) {
                Map<String, Object> id = Map.of("refund_id", line[1]);
                line[1] = ask(books.payments(), "GET /v1/refunds/{refund_id}", id)
                        .get("payment_id")
                        .toString();
            }
        }
        return lines;
    }

    private Map<String, Object> balance(String account) {
        return ask(books.wallet(), Call.BALANCE, Map.of("account_id", account));
    }

    /** The members of the answer; none if it is a refusal. */
    private Map<String, Object> ask(Feature<?> feature, String endpoint, Map<String, Object> fields) {
        Answer answer = await(then -> node.errands.call(feature, endpoint, fields, then));
        return answer instanceof Answer.Accepted accepted ? Members.of(accepted.document()) : Map.of();
    }

    private <T> T await(Consumer<Consumer<T>> call) {
        List<T> answers = new ArrayList<>();
        call.accept(answers::add);
        node.awaitCalls("a call has no answer");
        return answers.get(0);
    }
}
