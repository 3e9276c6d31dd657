package io.windlass.features.payment;

import static io.windlass.features.payment.Shop.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.wire.Sink;
import io.windlass.features.payment.api.ListStuck;
import io.windlass.features.payment.modes.ModeCommand;
import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.payment.provider.Psp;
import io.windlass.features.payment.refunds.RefundCommand;
import io.windlass.features.payment.reports.StripeCommand;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Refund;
import io.windlass.features.payment.state.StripeNews;
import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.JsonMembers;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.record.Records;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;

/** Each test compares a shop that archives at once with one that never does. */
class ArchivedPaymentsTest {
    private static final int SALES = 4;
    private static final Map<String, String> DAY = Map.of("date", "2027-01-15");

    private final Shop archiving = shop(0, false);
    private final Shop keeping = shop(Integer.MAX_VALUE, false);

    private static Shop shop(int kept, boolean isUpgrading) {
        return withSales(new Shop(Shop.newFeature(PaymentSettings.Stripe.NONE, Optional.empty(), kept), isUpgrading));
    }

    private static Shop withSales(Shop shop) {
        for (int i = 1; i <= SALES; i++) {
            shop.sell("p-" + i, "o-" + i);
        }
        shop.refund("p-2", "o-2", "r-1", "10.00");
        shop.open("p-gone", "o-gone");
        shop.call("POST /v1/payments/{payment_id}/cancel", "payment_id", "p-gone");
        rest(shop);
        return shop;
    }

    /** Books the transfers, and lets all that is finished go to files. */
    private static void rest(Shop shop) {
        for (int round = 0; round < 3; round++) {
            shop.book();
            shop.pass(Duration.ofMinutes(2));
        }
        shop.node.age();
    }

    /** Positions and times count the events of the archive too. */
    private static String plain(String answer) {
        return answer.replaceAll("1:[0-9]+|T[0-9:.]+Z|dp_[0-9]+|(?<=2027-01-15-)[0-9]+", "");
    }

    private String both(Function<Shop, String> request) {
        String answer = request.apply(archiving);
        assertEquals(plain(request.apply(keeping)), plain(answer));
        return answer;
    }

    private void assertSameBooks() {
        rest(archiving);
        rest(keeping);
        for (String list : List.of("payments", "refunds", "disputes", "reconciliations")) {
            both(shop -> shop.call("GET /v1/" + list));
        }
        both(shop -> shop.call("GET /v1/sellers/{seller_id}/statement", "seller_id", "s1"));
        both(shop -> shop.show("p-1"));
        both(shop -> shop.page("GET /sandbox/settlements", DAY, ""));
        both(Shop::balance);
        assertHas(both(shop -> shop.call("GET /v1/audit/payments")), "'mismatches':0");
        assertEquals(0, archiving.committed().payments.count());
    }

    @Test
    void finishedRowsLeaveMemoryAndReadAsBefore() {
        Payments rows = archiving.committed();
        assertEquals(
                List.of(0L, 0L, 0L, 0L, 0L, 0L),
                Stream.of(rows.payments, rows.places, rows.pages, rows.refunds, rows.ours, rows.sandbox)
                        .map(Records::count)
                        .toList());
        assertTrue(archiving.node.age() > 0);
        assertHas(both(shop -> shop.show("p-2")), "'refunded':'10.00'");
        assertSameBooks();
    }

    @Test
    void aListIsPagedAcrossMemoryAndFiles() {
        both(shop -> shop.open("p-new", "o-new"));
        both(shop -> shop.refund("p-3", "o-3", "r-2", "1.00"));
        List<String> cursors = new ArrayList<>(List.of("p-new"));
        for (String next : List.of("p-gone", "p-4", "p-3", "p-2")) {
            String cursor = cursors.get(cursors.size() - 1);
            assertHas(
                    both(shop -> shop.call("GET /v1/payments", "limit", "1", "cursor", cursor)),
                    "'next_cursor':'" + next + "'");
            cursors.add(next);
        }
    }

    @Test
    void anArchivedIdNeverPaysTwice() {
        int events = archiving.node.log().size();
        assertHas(both(shop -> shop.open("p-1", "o-1")), "SUCCEEDED");
        assertHas(both(shop -> shop.open("p-1", "o-9")), "payment-exists-different");
        assertHas(both(shop -> shop.open("p-9", "o-1")), "order-in-payment");
        assertHas(both(shop -> shop.refund("p-2", "o-2", "r-1", "10.00")), "SUCCEEDED");
        assertHas(both(shop -> shop.refund("p-3", "o-3", "r-1", "10.00")), "refund-exists");
        assertHas(both(shop -> shop.refund("p-2", "o-2", "r-2", "20.01")), "refund-too-large");
        assertEquals(events, archiving.node.log().size());
    }

    @Test
    void aPaymentComesBackAsOftenAsItChanges() {
        for (int i = 0; i < 6; i++) {
            String id = "again-" + i;
            assertHas(both(shop -> shop.refund("p-1", "o-1", id, "5.00")), "SUCCEEDED");
            assertSameBooks();
        }
        assertHas(both(shop -> shop.refund("p-1", "o-1", "more", "0.01")), "refund-too-large");
    }

    @Test
    void theProviderCanSayNoLongAfterwards() {
        both(shop -> shop.call("POST /v1/orders/{order_id}/delivered", "order_id", "o-1"));
        both(shop -> shop.refund("p-1", "o-1", "r-2", "5.00"));
        assertSameBooks();
        both(shop -> shop.simulate("refund_fails", "refund_id", "r-2"));
        both(shop -> shop.refund("p-1", "o-1", "r-3", "5.00"));
        for (String event : List.of("dispute_opens", "dispute_lost", "dispute_won", "charge_fails")) {
            assertSameBooks();
            assertHas(both(shop -> shop.simulate(event)), "'payment_id':'p-1'");
        }
        assertSameBooks();
        assertHas(archiving.show("p-1"), "'status':'FAILED'");
    }

    @Test
    void twoPaymentsWhoseIdsNameTheSameEntryLeaveTogether() {
        both(shop -> shop.simulate("dispute_opens"));
        both(shop -> shop.open("dispute_reversal p-1", "o-8"));
        both(shop -> shop.call("POST /v1/payments/{payment_id}/cancel", "payment_id", "dispute_reversal p-1"));
        both(shop -> shop.simulate("dispute_won"));
        assertSameBooks();
    }

    @Test
    void aSettlementFileIsComparedWithArchivedEntries() {
        String right = archiving.page("GET /sandbox/settlements", DAY, "");
        assertHas(both(shop -> shop.page("POST /v1/reconciliations", DAY, right)), "'matched':5,'mismatches':0");
        String wrong = right.replaceAll("charge,p-3.*\n", "").replace("p-4,30.00", "p-4,31.00");
        String answer = both(shop -> shop.page("POST /v1/reconciliations", DAY, wrong));
        assertHas(answer, "'matched':3,'mismatches':2");
        assertSameBooks();
        String id = answer.replaceAll(".*_id\":\"([^\"]+).*", "$1");
        assertHas(
                archiving.page("GET /v1/reconciliations/{reconciliation_id}/mismatches", Map.of(), "", id),
                "p-3",
                "p-4");
    }

    @Test
    void archivedTestMoneyIsSetApartWhenRealMoneyComes() {
        archiving.submit(new ModeCommand.OpenBooks(0, Psp.STRIPE_LIVE));
        keeping.submit(new ModeCommand.OpenBooks(0, Psp.STRIPE_LIVE));
        assertSameBooks();
        assertEquals(0, archiving.node.posted("pending:s1"));
        assertEquals(11_000, archiving.node.posted("sandbox:pending:s1"));
    }

    /** Files keep these bytes for ever, so the rows and the order of their tables must stay. */
    @Test
    void bundlesKeepTheirLayout() {
        Sink sink = new Sink(1_024);
        shop(0, true).node.log().stream()
                .filter(event -> event.type() == 0x07FD)
                .forEach(event -> event.write(sink));
        CRC32 sum = new CRC32();
        sum.update(sink.toBytes());
        assertEquals(558_430_084L, sum.getValue());
    }

    /** Each attempt reads all rows of the earlier ones again, on the loop of the wallet. */
    @Test
    void thePaymentsOfStuckRefundsAreFetchedTogether() {
        Shop shop = new Shop(Shop.newFeature(Shop.STRIPE, Optional.empty(), 0));
        for (int i = 0; i < 20; i++) {
            refundInVain(shop, "s-" + i);
        }
        rest(shop);
        assertEquals(0, shop.committed().payments.count());

        int[] attempts = {0};
        shop.node.payments.read(() -> {
            attempts[0]++;
            return new ListStuck(0, 1_000, Optional.empty()).ask(shop.committed(), shop.node.committedMoment());
        });

        assertTrue(attempts[0] <= 4, attempts[0] + " attempts");
        assertHas(shop.call("GET /v1/payments/stuck"), "'payment_id':'s-0'", "'payment_id':'s-19'");
    }

    /** Sells at Stripe, and asks for a refund until the node gives up. All have this id. */
    private static void refundInVain(Shop shop, String id) {
        shop.open(id, id);
        StripeNews open = new StripeNews("cs_" + id, "http://a", "", false, false, false);
        StripeNews paid = new StripeNews("cs_" + id, "", "pi_" + id, true, false, true);
        int first = shop.committed()
                .sessions
                .find(Shop.id(id))
                .orElseThrow()
                .retry()
                .attempts();
        shop.submit(new StripeCommand.NoteSession(Shop.id(id), first, true, false, open, ""));
        shop.submit(new StripeCommand.NoteSession(Shop.id(id), StripeCommand.MESSAGE, true, false, paid, ""));
        shop.refund(id, id, id, "10.00");
        Refund.Id refund = new Refund.Id(0, id);
        Supplier<Retry> retry =
                () -> shop.committed().refunding.find(refund).orElseThrow().retry();
        while (!retry.get().isOver()) {
            shop.submit(new RefundCommand.NoteRefund(refund, retry.get().attempts(), false, "status 400", false));
        }
    }

    @Test
    void stuckRefundsComeInPages() {
        Shop shop = new Shop(Shop.STRIPE);
        List.of("s-2", "s-0", "s-1").forEach(id -> refundInVain(shop, id));

        String first = shop.call("GET /v1/payments/stuck", "limit", "2");
        String cursor = first.replaceAll(".*next_cursor.:.([^\"]*).*", "$1");
        String second = shop.call("GET /v1/payments/stuck", "cursor", cursor);

        assertHas(first + second, "'payment_id':'s-0'", "'payment_id':'s-1'", "'payment_id':'s-2'");
        assertEquals(3, (first + second).split("refund_id", -1).length - 1);
        assertEquals(1, second.split("refund_id", -1).length - 1);
        assertHas(second, "'next_cursor':null");
    }

    @Test
    void aLargePaymentAndACorrectionLeaveMemory() {
        archiving.open(
                "p-large",
                IntStream.range(0, 50).mapToObj(i -> "o".repeat(254) + i).toArray(String[]::new));
        archiving.call("POST /sandbox/payments/{payment_id}/pay", "payment_id", "p-large", "card", "pays");
        rest(archiving);
        archiving.call(
                "POST /sandbox/payments/{payment_id}/simulate", "payment_id", "p-large", "event", "dispute_opens");
        String file = archiving.page("GET /sandbox/settlements", DAY, "").replace("p-4,30.00", "p-4,31.00");
        String id = archiving.page("POST /v1/reconciliations", DAY, file).split("\"", -1)[3];
        archiving.page(
                "POST /v1/reconciliations/{reconciliation_id}/mismatches/{mismatch_id}/resolve",
                Map.of("action", "correct", "reason", "checked"),
                "",
                id,
                "1");
        rest(archiving);
        assertEquals(
                0,
                archiving.committed().payments.count()
                        + archiving.committed().reconciliations.adjustments.count());
        assertHas(archiving.page("POST /v1/reconciliations", DAY, file), "'mismatches':0");
    }

    @Test
    void furtherRoundsOfBusinessLeaveNoMoreRowsInMemory() {
        // The first two rounds add the balances of the seller's accounts.
        List<Map<String, Long>> rows =
                Stream.of("a", "b", "c", "d", "e").map(this::rowsAfterRound).toList();
        assertEquals(rows.get(1), rows.get(4));
    }

    private Map<String, Long> rowsAfterRound(String id) {
        archiving.sell(id, id);
        archiving.call("POST /v1/orders/{order_id}/delivered", "order_id", id);
        assertHas(archiving.refund(id, id, id, "1.00"), "SUCCEEDED");
        assertHas(
                archiving.call("POST /v1/payouts", "payout_id", id, "seller_id", "s1", "amount", "5.00"), "PROCESSING");
        for (String event : List.of("dispute_opens", "dispute_won")) {
            assertHas(
                    archiving.call("POST /sandbox/payments/{payment_id}/simulate", "payment_id", id, "event", event),
                    "'payment_id'");
            rest(archiving);
        }
        String file = archiving.page("GET /sandbox/settlements", DAY, "").replace("p-4,30.00", "p-4,31.00");
        assertHas(archiving.page("POST /v1/reconciliations", DAY, file), "'mismatches':1");
        rest(archiving);
        for (var webhook : archiving.pass(Duration.ofMinutes(2))) {
            archiving.submit(webhook.then().apply(CallResult.of(200, JsonMembers.NONE)));
        }
        Map<String, Long> rows = archiving.node.counts();
        Payments.ARCHIVE.all().forEach(inFiles -> rows.remove(inFiles.name()));
        rows.remove("payment-volumes");
        return rows;
    }

    @Test
    void theSumsOfPaymentsStopGrowingAfterTwoDays() {
        List<Long> rows = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            archiving.sell("sum" + i, "sum" + i);
            rows.add(archiving.node.counts().get("payment-volumes"));
            archiving.pass(Duration.ofHours(12));
        }
        assertEquals(4, rows.get(4) - 1, "four quarters of an hour beside the beginning");
        assertEquals(rows.get(4), rows.get(7));
    }
}
