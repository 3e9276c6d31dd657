package io.windlass.features.payment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.payment.provider.PaymentSettings.Stripe;
import io.windlass.features.payment.refunds.RefundCommand;
import io.windlass.features.payment.refunds.RefundOrder;
import io.windlass.features.payment.state.Ledger;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.ProviderEntries;
import io.windlass.features.payment.state.ProviderEntry;
import io.windlass.features.payment.state.Refund;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.SplittableFeature;
import io.windlass.kernel.lineage.Lineage;
import java.time.Duration;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SplitPaymentsTest {
    private static final int HEIR = Lineage.in(1, 1);
    private static final int HOME = HEIR + Ledger.home(0).partition(2).orElseThrow();
    private static final int SIBLING = 2 * HEIR + 1 - HOME;

    /** A payment in the archive, a refund, a payout, a dispute, an open page, and webhooks that wait. */
    private static Shop busy() {
        Shop shop = new Shop(Shop.newFeature(Stripe.NONE, Optional.of(LocalTime.NOON), 0));
        shop.sell("p-0", "o-0");
        shop.call("POST /v1/orders/{order_id}/delivered", "order_id", "o-0");
        shop.pass(Duration.ofDays(1));
        shop.pass(Duration.ofMinutes(2));
        shop.sell("p-1", "o-1");
        shop.refund("p-1", "o-1", "r-1", "1.00");
        shop.simulate("dispute_opens");
        shop.call("POST /v1/payouts", "payout_id", "out-1", "seller_id", "s1", "amount", "5.00");
        shop.open("p-2", "o-2");
        shop.book();
        assertFalse(shop.committed().archive().isEmpty());
        return shop;
    }

    @Test
    void everyTableHasARule() {
        Feature<Payments> feature = new PaymentFeature(PaymentSettings.none());
        assertEquals(List.of(), SplittableFeature.divisionOf(feature).missing(feature.tables()));
    }

    @Test
    void theHomeOfATenantKeepsItsRowsAndItsWork() {
        Shop shop = busy();
        Map<String, Long> counts = shop.node.counts();
        counts.remove("payment-channels");
        String announced = shop.node.payments.read(shop::announced);
        shop.node.become(HOME, 2);

        assertEquals(counts, shop.node.counts());
        assertEquals(announced, shop.node.payments.read(shop::announced));
        shop.refund("p-0", "o-0", "r-0", "2.00");
        shop.book();
        Shop.assertHas(shop.show("p-0"), "'refunded':'2.00'");
        Shop.assertHas(shop.call("GET /v1/audit/payments"), "'mismatches':0");
    }

    @Test
    void theSiblingHasNothingToDoOrToCount() {
        Shop shop = busy();
        shop.node.become(SIBLING, 2);
        int events = shop.node.log().size();

        assertEquals(
                Set.of(
                        "payment-archive-names",
                        "payment-archive-pages",
                        "payment-archive-roots",
                        "payment-serials",
                        "payment-volumes"),
                shop.node.counts().keySet());
        assertEquals(1, shop.node.counts().get("payment-volumes"), "only the beginning of the sums");
        assertEquals(List.of(), shop.pass(Duration.ofDays(2)));
        assertEquals(events, shop.node.log().size());
    }

    @Test
    void aRefundFindsAnAccountByTheNumberOfAnEndedPartition() {
        Shop shop = new Shop(Stripe.NONE);
        shop.sell("p-1", "o-1");
        shop.wallet("PUT /v1/accounts/{account_id}", "account_id", "ann", "currency", "USD");
        shop.book();
        shop.node.become(HEIR, 1);

        RefundOrder refund = new RefundOrder(new Refund.Id(0, "r"), "p-1", "o-1", "3.00");
        shop.submit(new RefundCommand.RefundToAccount(refund, "ann", 1));
        shop.book();

        assertEquals(300, shop.node.balance("ann"));
    }

    @Test
    void aTransferThatTheWalletHasRefusedIsMadeAfterASplit() {
        Shop shop = Shop.inFormat(5, Stripe.NONE);
        shop.book();
        shop.wallet(
                "POST /v1/accounts/{account_id}/freeze", "account_id", "payments:pending:s1", "direction", "credit");
        shop.sell("p-1", "o-1");
        shop.book();
        shop.book();
        shop.node.become(HOME, 2);
        assertEquals(1, shop.node.counts().get("payment-purposes"));

        shop.wallet("POST /v1/accounts/{account_id}/unfreeze", "account_id", "payments:pending:s1");
        shop.pass(Duration.ofMinutes(1));
        shop.book();

        assertEquals(3_000, shop.node.posted("pending:s1"));
        assertEquals(0, shop.committed().postings.count());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyTheHomeOfItsTenantKeepsOthersFromAssigningABookedEntry(boolean isHome) {
        Shop shop = new Shop(Shop.STRIPE);
        shop.open("p-1", "o-1");
        shop.pass(Duration.ofMinutes(5));
        Map<String, Object> entry = BalanceEntriesTest.entry("txn_1", "other_adjustment", -1_000, Map.of());
        shop.answer("feed", StripeModel.ok(Map.of("data", List.of(entry))));
        shop.book();
        shop.node.become(isHome ? HOME : SIBLING, 2);
        ProviderEntries entries = shop.committed().entries;

        assertFalse(entries.isBookedByNeighbour(new ProviderEntry.Id(0, "txn_1")));
        assertEquals(isHome, entries.isBookedByNeighbour(new ProviderEntry.Id(7, "txn_1")));
        assertTrue(entries.isBookedByOther(new ProviderEntry.Id(7, "txn_1")), "it is not booked twice");
    }
}
