package io.windlass.features.hotel;

import static io.windlass.features.hotel.Inn.cents;
import static io.windlass.features.hotel.Inn.day;
import static io.windlass.features.hotel.Inn.members;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.payment.PaymentRun;
import io.windlass.kernel.answer.Answer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * A random life of one stay: changes, the front desk and cancellations, among bank debits, refunds in the provider's
 * dashboard, failing refunds, disputes and restores. After each step, guest and hotel have the money and the nights of
 * {@link Entitlement}. Every request is sent twice. Stays are paid in the formats 3 to 6; the format rises at any step.
 * From format 6 on, {@link DeskDraws} join in.
 */
public final class StayRun {
    static final int NIGHTS = 12;

    private static final int STEPS = 14;

    private static final List<String> TYPES = List.of("double", "suite");

    final Inn inn;
    private final Entitlement model = new Entitlement();
    private final SplittableRandom random;
    private final List<String> cards = new ArrayList<>();
    private final TreeMap<String, Long> debits = new TreeMap<>();
    private final Map<String, Long> cardFees = new HashMap<>();
    private final AccountPayments transfers;
    private final DeskDraws desk;
    private final List<String> story = new ArrayList<>();
    private Entitlement.Wanted stay;
    private String status = "booked";
    private boolean losesRequest;
    private int restores;
    private long feePercent;

    /** Apart from the other dice, so that a seed tells the same story with and without splits. */
    private final SplittableRandom splits;

    StayRun(long seed) {
        random = new SplittableRandom(seed);
        splits = new SplittableRandom(~seed);
        inn = new Inn(seed % 3 == 0 ? 0 : Integer.MAX_VALUE);
        transfers = new AccountPayments(inn);
        desk = DeskDraws.of(inn, model, splits.split());
    }

    /** Runs a seed. */
    public static PaymentRun.Summary of(long seed) {
        StayRun run = new StayRun(seed);
        StayPartition node = run.inn.client.node;
        long start = node.nowNanos;
        Optional<String> failure = Optional.empty();
        try {
            run.play();
        } catch (AssertionError | RuntimeException wrong) {
            failure = Optional.of("seed " + seed + ": " + wrong + " after " + run.story);
        }
        return new PaymentRun.Summary(
                node.tables.digest(), node.nowNanos - start, node.log.size(), run.restores, failure);
    }

    void play() {
        int format = Math.min(6, random.nextInt(3, 8));
        inn.client.node.format = format;
        model.isUpgraded = format >= 5;
        model.keepsCredits = format == 6;
        inn.taxes();
        changeTerms();

        int from = random.nextInt(4);
        stay = new Entitlement.Wanted("double", from, from + random.nextInt(1, 5), random.nextInt(1, 4));
        model.change(stay, Entitlement.Terms.OF_GUEST, true);
        inn.draft(stay.from(), stay.to(), stay.rooms());
        collect(model.price, random.nextInt(3), inn::pay);
        maySplit();
        if (format == 3) {
            leaveFormat3();
        }
        for (int i = 0; i < STEPS; i++) {
            step();
            check();
            story.add(desk.draw("gift-" + i, !debits.isEmpty()));
            check();
            maySplit();
            mayUpgrade();
        }
        upgrade();
        while (!debits.isEmpty()) {
            endDebit();
        }
        inn.client.node.pass(Duration.ofDays(2L * NIGHTS));
        check();
        long commission = format >= 5 ? transfers.commission() : 0;
        long fees = cards.stream()
                .mapToLong(card -> percent(Math.max(0, inn.charged(card)), cardFees.get(card)))
                .sum();
        long payable =
                cents(inn.ok("GET /v1/sellers/{seller_id}/balance", "hotel:h1").get("payable"));
        assertEquals(
                model.received - commission - fees + desk.wallet().moved(DeskDraws.PAYABLE),
                payable + inn.posted("hotel:h1"),
                "the hotel's money");
        if (commission > 0) {
            assertEquals(commission, inn.posted("hotel:commission:USD"), "the platform's money");
        }
    }

    static long percent(long cents, long percent) {
        return (cents * percent + 50) / 100;
    }

    /** The stay has no bill when its card is refunded or charged back. */
    private void leaveFormat3() {
        long part = model.received / 3;
        if (!cards.isEmpty() && random.nextBoolean()) {
            inn.simulate(cards.get(0), "dashboard_refund", "amount", Inn.text(part));
            model.give(part);
        } else if (!cards.isEmpty() && random.nextBoolean()) {
            inn.simulate(cards.get(0), "dispute_opens", "amount", Inn.text(part));
            inn.simulate(cards.get(0), "dispute_lost");
            model.received -= part;
        }
        if (random.nextBoolean()) {
            upgrade();
        } else {
            inn.client.node.format = 4;
            inn.act("cancel", "dry_run", "true");
        }
    }

    private void mayUpgrade() {
        if (!model.keepsCredits && random.nextInt(6) == 0) {
            upgrade();
        }
    }

    private void upgrade() {
        story.add("format 6");
        if (!model.isUpgraded) {
            model.upgrade();
        }
        inn.client.node.raiseFormat();
        // The search of the archive begins in one turn, and converts in the next.
        inn.client.node.pass(Duration.ZERO);
        inn.client.node.pass(Duration.ZERO);
        if (!model.keepsCredits) {
            model.keepCredits(inn.folio().toString().contains("refunded elsewhere"));
        }
    }

    private void step() {
        String card = cards.isEmpty() ? "" : cards.get(random.nextInt(cards.size()));
        long left = card.isEmpty() ? 0 : inn.charged(card);
        long part = random.nextBoolean() ? left : left / 3;
        int dice = random.nextInt(12);
        story.add("day " + model.today + " dice " + dice);
        if (dice < 2 && model.today < 4) {
            model.today++;
            inn.client.node.pass(Duration.ofDays(1));
        } else if (dice == 2) {
            changeTerms();
        } else if (dice == 3 && !debits.isEmpty()) {
            endDebit();
        } else if (dice == 4 && part > 0) {
            inn.simulate(card, "dashboard_refund", "amount", Inn.text(part));
            model.give(part);
        } else if (dice == 5 && part > 0) {
            inn.simulate(card, "dispute_opens", "amount", Inn.text(part));
            request();
            boolean isLost = random.nextBoolean();
            inn.simulate(card, isLost ? "dispute_lost" : "dispute_won");
            model.received -= isLost ? part : 0;
        } else if (dice == 6) {
            requestWhileRefundsFail();
        } else if (dice == 7 && debits.isEmpty() && model.debt() > 0) {
            collect(model.debt(), random.nextInt(3), inn::pay);
        } else {
            losesRequest = dice == 8;
            request();
            losesRequest = false;
        }
    }

    private void changeTerms() {
        model.policy = Map.of(random.nextInt(2, 5), 100, random.nextInt(2), 25 * random.nextInt(4));
        inn.policy(model.policy);
        feePercent = 5L * random.nextInt(4);
        inn.commission(feePercent);
        for (String type : TYPES) {
            long rate = random.nextLong(1, 30) * 1_000;
            inn.rate(type, rate);
            model.prices.put(type, Entitlement.withTaxes(rate));
        }
    }

    private void requestWhileRefundsFail() {
        cards.forEach(card -> inn.simulate(card, "refunds_fail"));
        inn.ok("POST /v1/accounts/{account_id}/freeze", "ann", "direction", "credit");
        request();
        if (random.nextBoolean()) {
            changeWhileRefundsWait();
        }
        inn.client.node.pass(Duration.ofSeconds(10));
        assertEquals(model.debt() - model.owed, cents(members(inn.show()).get("balance")), "the debt to the guest");
        model.owed = 0;
        cards.forEach(card -> inn.simulate(card, "refunds_succeed"));
        inn.ok("POST /v1/accounts/{account_id}/unfreeze", "ann");
        inn.act("refund");
        inn.act("refund");
    }

    /** A refund that waits is the guest's already, whatever happens next. */
    private void changeWhileRefundsWait() {
        model.setAside();
        mayUpgrade();
        maySplit();
        changeTerms();
        cards.forEach(card -> inn.simulate(card, "refunds_fail"));
        request();
    }

    private void request() {
        story.add("request");
        int dice = random.nextInt(10);
        boolean isOn = model.today >= stay.from() && model.today <= stay.to();
        if (dice == 0) {
            cancel(!status.equals("booked") || random.nextInt(4) == 0);
        } else if (dice < 3 && isOn && !status.equals("cancelled")) {
            if (status.equals("check-out")) {
                model.undoCheckOut();
            }
            boolean stays = !status.equals("booked") || random.nextBoolean();
            status = status.equals("check-in") ? "check-out" : stays ? "check-in" : "no-show";
            send(status);
            model.occupy(status.equals("check-in"));
        } else if ((isExpected() || (model.isUpgraded && !status.equals("cancelled")))
                && model.firstOpen() <= stay.to()) {
            change();
        }
    }

    private void cancel(boolean isByHotel) {
        String by = isByHotel ? "hotel" : "guest";
        Object quoted = members(inn.act("cancel", "by", by, "dry_run", "true")).get("refund");
        Object refund = send("cancel", "by", by).get("refund");
        assertTrue(losesRequest || quoted.equals(refund), () -> "the dry run said " + quoted + ", not " + refund);
        model.cancel(isByHotel);
        model.occupy(false);
        status = "cancelled";
    }

    private boolean isExpected() {
        return status.matches("booked|check-in");
    }

    private void change() {
        int from = !status.equals("booked") || random.nextBoolean() ? stay.from() : model.today + random.nextInt(4);
        int to = Math.max(from + 1, model.firstOpen()) + random.nextInt(4);
        Entitlement.Wanted next = new Entitlement.Wanted(TYPES.get(random.nextInt(2)), from, to, random.nextInt(1, 4));
        boolean isWaived = !isExpected() || random.nextInt(3) == 0;
        Entitlement.Terms terms =
                List.of(Entitlement.Terms.values()).get(isWaived ? random.nextInt(1, model.isUpgraded ? 4 : 2) : 0);
        Object[] wish = {
            "change_id",
            "c" + story.size(),
            "room_type",
            next.type(),
            "check_in",
            day(from),
            "check_out",
            day(to),
            "rooms",
            (long) next.rooms(),
            "by",
            isWaived ? "hotel" : "guest"
        };
        Object[] fields = switch (terms) {
            case FREE_UPGRADE -> Inn.before(wish, "free_upgrade", true);
            case OWN_RATE -> Inn.before(wish, "rate", Inn.text(Entitlement.OWN_RATE));
            default -> wish;
        };
        story.add(next + " " + terms);
        if (isImpossible(next, terms)) {
            // Format 4 accepts such a change. A preview goes by today's rules, since no node serves in that format.
            assertTrue(
                    !model.isUpgraded || !(inn.act("change/simulate", fields) instanceof Answer.Accepted),
                    "a change without rooms");
            return;
        }
        long rise = model.change(next, terms, false);
        long due = model.net(rise) - model.net(0);
        if (model.isUpgraded) {
            assertEquals(
                    Math.min(rise, due),
                    cents(members(inn.act("change/simulate", fields)).get("difference")),
                    "the policy");
        }

        if (due <= 0) {
            send("change", fields);
        } else if (!collect(due, random.nextInt(4), payer -> inn.act("change", Inn.before(payer, fields)))) {
            return;
        }
        model.change(next, terms, true);
        stay = next;
    }

    /** Past nights keep their rooms and price, and a guest who has gone buys no more. */
    private boolean isImpossible(Entitlement.Wanted next, Entitlement.Terms terms) {
        boolean changesRooms =
                !next.type().equals(stay.type()) || next.rooms() != stay.rooms() || terms == Entitlement.Terms.OWN_RATE;
        return (changesRooms && next.to() <= model.firstOpen())
                || (!isExpected() && (next.to() > stay.to() || next.rooms() > stay.rooms()));
    }

    /** Pays from the account, by card, by debit, or not at all, which gives false. */
    private boolean collect(long amount, int way, Function<Object[], Answer> request) {
        story.add("pays " + amount + " in way " + way);
        Object[] payer = way == 0 ? new Object[] {"account_id", "ann"} : new Object[] {"return_url", Inn.URL};
        if (way == 0) {
            transfers.add(amount, feePercent);
        }
        String card = (String) members(request.apply(payer)).get("payment_id");
        cardFees.put(card, feePercent);
        maySplit();
        if (way == 1) {
            inn.charge(card);
            cards.add(card);
        } else if (way == 2) {
            inn.simulate(card, "debit_starts");
            debits.put(card, amount);
        }
        if (way == 3) {
            inn.ok("POST /v1/payments/{payment_id}/cancel", card);
        }
        model.received += way < 2 ? amount : 0;
        assertTrue(way != 3 || !(request.apply(payer) instanceof Answer.Accepted), "an unpaid change is made");
        story.add(request.apply(payer).getClass().getSimpleName());
        return way < 3;
    }

    private void endDebit() {
        Map.Entry<String, Long> debit = debits.pollFirstEntry();
        boolean succeeds = random.nextBoolean();
        inn.simulate(debit.getKey(), succeeds ? "debit_succeeds" : "charge_fails");
        if (succeeds) {
            cards.add(debit.getKey());
            model.received += debit.getValue();
        }
    }

    /** Sends a request twice. A restore may lose the first, while the provider keeps its refunds and reports them. */
    private Map<String, Object> send(String action, Object... fields) {
        story.add(action);
        byte[] backup = losesRequest ? inn.client.node.backUp() : new byte[0];
        members(inn.act(action, fields));
        if (losesRequest) {
            restores++;
            inn.restore(backup, cards, model.keepsCredits);
        }
        return members(inn.act(action, fields));
    }

    private void check() {
        model.settle();
        long spent = Inn.MONEY
                - inn.posted("ann")
                + cards.stream().mapToLong(inn::charged).sum();
        assertEquals(model.received, spent, "the guest's money");
        Map<String, Object> shown = members(inn.show());
        assertEquals(model.debt(), cents(shown.get("balance")), "the balance");
        assertEquals(model.debt(), inn.folioSum(), "the folio");
        if (status.equals("booked")) {
            assertEquals(model.debt() > 0 ? "PENDING" : "PAID", shown.get("status"));
        }
        long awaited = debits.values().stream().mapToLong(Long::longValue).sum();
        assertEquals(model.isUpgraded && model.debt() > awaited, inn.isStuck(), "the stuck list");
        TYPES.forEach(type -> assertEquals(model.taken(type), inn.taken(type, NIGHTS), "the nights"));
    }

    private void maySplit() {
        if (splits.nextInt(6) == 0) {
            story.add("split");
            inn.client.node.split();
        }
    }
}
