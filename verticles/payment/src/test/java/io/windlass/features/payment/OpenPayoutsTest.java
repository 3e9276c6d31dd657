package io.windlass.features.payment;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.features.payment.api.PaymentTotals;
import io.windlass.kernel.rule.Deadlines;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Payouts that cannot leave yet. The seller is entitled to 90.00. */
class OpenPayoutsTest {
    private static final String PAYABLE = "payments:payable:s1";

    private final Marketplace market = new Marketplace(5, Integer.MAX_VALUE);
    private final Shop shop = market.shop;

    @BeforeEach
    void sellAndDeliver() {
        market.seller("s1", 10, "acct_1");
        market.stripe.advance(market.debit("p-1", "s1", 10_000), true);
        market.learn();
        market.deliver("p-1");
        passMinutes(0);
    }

    @Test
    void aPayoutWaitsForTheMoneyThatAPlainTransferHasTaken() {
        shop.wallet("PUT /v1/accounts/{account_id}", "account_id", "own", "currency", "USD");
        transfer(PAYABLE, "own");
        market.payOut("out-1", "s1", 6_000);
        passMinutes(1);
        market.payOut("out-2", "s1", 3_000);
        passMinutes(61);

        assertEquals(1, market.transfers().size());
        Shop.assertHas(shop.call("GET /v1/payments/stuck"), "out-2", PAYABLE + " lacks 30.00");
        transfer("own", PAYABLE);
        passMinutes(1);
        Shop.assertHas(shop.balance(), "'paid_out':'90.00'");
    }

    @Test
    void theMeterCountsEachPayoutFromItsSecondHourToItsEnd() {
        market.lackFunds();
        market.payOut("out-1", "s1", 1_000);
        passMinutes(40);
        market.payOut("out-2", "s1", 1_000);
        market.payOut("out-3", "s1", 1_000);
        assertEquals(0, stuck());
        market.cancel("out-3");
        passMinutes(40);
        assertEquals(1, stuck());
        passMinutes(40);
        assertEquals(2, stuck());
        market.cancel("out-1");
        assertEquals(1, stuck());
    }

    private long stuck() {
        return PaymentTotals.of(shop.committed(), Deadlines.at(shop.node.nowNanos()))
                .get("payouts");
    }

    private void passMinutes(int minutes) {
        market.work(Duration.ofMinutes(minutes), 1);
        market.work(Duration.ofSeconds(5), 6);
    }

    private void transfer(String from, String to) {
        Shop.assertHas(
                shop.wallet(
                        "POST /v1/transfers",
                        "from_account",
                        from,
                        "to_account",
                        to,
                        "amount",
                        "30.00",
                        "currency",
                        "USD",
                        "transaction_id",
                        "t"),
                "SUCCEEDED");
    }
}
