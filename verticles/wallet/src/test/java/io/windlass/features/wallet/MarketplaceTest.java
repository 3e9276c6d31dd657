package io.windlass.features.wallet;

import static io.windlass.features.wallet.PartitionedWallet.has;
import static io.windlass.features.wallet.PartitionedWallet.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.windlass.features.wallet.accounts.StripingCommand;
import io.windlass.features.wallet.holds.HoldRemark;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.standing.StripeLock;
import io.windlass.kernel.field.FieldType;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Splits, sweeps, refunds, texts and the powers of an operator, which are the same in any number of partitions. */
class MarketplaceTest {
    private static final String BUYER = in(1);
    private static final String SELLER = in(2);
    private static final String FEES = in(3);

    private PartitionedWallet wallet;

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void sharesAddUpToTheAmount(int partitions) {
        wallet = new PartitionedWallet(partitions).funded();
        has(
                split("a", "0.99", leg(FEES, "percent", "10"), leg(FEES, "amount", "0.30"), leg(SELLER, "rest", true)),
                "SUCCEEDED");
        posted("9.01", "10.59", "10.40");
        has(split("b", "0.03", leg(SELLER, "percent", "50"), leg(FEES, "percent", "50")), "SUCCEEDED");
        has(split("c", "0.01", leg(FEES, "percent", "2.9"), leg(SELLER, "rest", true)), "SUCCEEDED");
        has(split("b", "0.04", leg(SELLER, "percent", "50"), leg(FEES, "percent", "50")), "idempotency-mismatch");
        posted("8.97", "10.62", "10.41");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void aHoldIsCapturedInShares(int partitions) {
        wallet = new PartitionedWallet(partitions).funded();
        wallet.hold("h", BUYER, "", "5.00");
        Map<String, Object> fee = leg(FEES, "op", "capture", "hold_id", "h", "percent", "10");
        Map<String, Object> price = leg(SELLER, "op", "capture", "hold_id", "h", "rest", true, "description", "price");
        List.of(fee, price).forEach(leg -> leg.remove("currency"));
        has(
                ended(() -> wallet.call(
                        "POST /v1/transfers/group",
                        Map.of(
                                "transaction_id",
                                "yen",
                                "amount",
                                "5",
                                "currency",
                                "JPY",
                                "legs",
                                List.of(fee, price)))),
                "currency-mismatch");
        has(split("g", "5.00", fee, price), "SUCCEEDED");
        posted("5.00", "14.50", "10.50");
        has(wallet.read(SELLER, "/statement"), "'description':'price'");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void aSweepTakesWhatIsAvailableOnce(int partitions) {
        wallet = new PartitionedWallet(partitions).funded();
        wallet.hold("h", SELLER, "", "1.00");
        has(sweep("s", SELLER, FEES), "'amount':'9.00'");
        has(sweep("empty", SELLER, FEES), "insufficient-funds");
        wallet.transfer("more", "bank", SELLER, "2.00");
        has(sweep("s", SELLER, FEES), "'amount':'9.00'");
        has(sweep("empty", SELLER, FEES), "insufficient-funds");
        has(wallet.transfer("s", SELLER, FEES, "9.00"), "idempotency-mismatch");
        has(wallet.call("GET /v1/transfers", Map.of("reference", "payout")), "'amount':'9.00'");
        posted("10.00", "3.00", "19.00");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void aSweepLeavesTheCreditLine(int partitions) {
        wallet = new PartitionedWallet(partitions).funded();
        wallet.act(SELLER, "limit", "overdraft_limit", "50.00");
        wallet.hold("h", SELLER, "", "1.00");

        has(sweep("s", SELLER, FEES), "'amount':'9.00'");
        has(sweep("empty", SELLER, FEES), "insufficient-funds");
        wallet.transfer("debt", SELLER, "bank", "5.00");
        has(sweep("in-debt", SELLER, FEES), "insufficient-funds");
        posted("10.00", "-4.00", "19.00");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void aSweepAddsUpStripes(int partitions) {
        wallet = new PartitionedWallet(partitions).funded();
        wallet.open("house", "system");
        wallet.transfer("a", BUYER, "house", "1.00");
        wallet.transfer("b", SELLER, "house", "2.00");
        has(sweep("s", "house", FEES), "'amount':'3.00'");
        has(sweep("t", "house", BUYER), "insufficient-funds");
        wallet.stands("house", "0.00", "0.00", "0.00");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void priceAndFeeGoBackTogetherOrNotAtAll(int partitions) {
        wallet = new PartitionedWallet(partitions).funded();
        split("g", "10.00", leg(SELLER, "rest", true), leg(FEES, "percent", "10"));
        has(reverse("r", "legs", amounts("4.50", "0.50")), "SUCCEEDED");
        has(reverse("r", "legs", amounts("4.50", "0.40")), "idempotency-mismatch");
        has(reverse("r"), "idempotency-mismatch");
        has(reverse("s", "legs", amounts("1.00", "0.51")), "reversal-exceeds-original");
        posted("5.00", "14.50", "10.50");
        has(
                assertThrows(AssertionError.class, () -> reverse("t", "legs", List.of()))
                        .getMessage(),
                "legs is empty");
        has(reverse("t", "legs", FieldType.NULL), "SUCCEEDED");
        posted("10.00", "10.00", "10.00");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void aForcedReversalPassesLimitAndFreeze(int partitions) {
        wallet = new PartitionedWallet(partitions).funded();
        split("g", "10.00", leg(SELLER, "rest", true), leg(FEES, "percent", "10"));
        sweep("out", SELLER, "bank");
        has(reverse("r"), "insufficient-funds");
        has(reverse("r", "force", true), "idempotency-mismatch");
        wallet.act(SELLER, "freeze", "direction", "both");
        has(reverse("part", "force", true, "leg", 0L, "amount", "1.00"), "SUCCEEDED");
        has(reverse("rest", "force", true), "SUCCEEDED");
        has(reverse("again", "force", true), "reversal-exceeds-original");
        posted("10.00", "-9.00", "10.00");

        wallet.act(SELLER, "unfreeze");
        Object fee = leg(FEES, "from_account", SELLER, "amount", "1.00");
        has(wallet.finish("small", leg(SELLER, "amount", "9.99"), fee), "insufficient-funds");
        has(wallet.finish("large", leg(SELLER, "amount", "10.00"), fee), "SUCCEEDED");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void aFreezeOfAllStopsCaptures(int partitions) {
        wallet = new PartitionedWallet(partitions).funded();
        ended(() -> wallet.hold("h", BUYER, SELLER, "5.00"));
        has(wallet.act(BUYER, "freeze", "direction", "all"), "FROZEN_ALL");
        has(wallet.onHold("capture", "h", BUYER, "c"), "source-frozen");
        has(
                wallet.finish(
                        "g",
                        leg(FEES, "from_account", SELLER, "amount", "1"),
                        Map.of("op", "capture", "hold_id", "h", "from_account", BUYER)),
                "source-frozen");
        wallet.act(BUYER, "unfreeze");
        has(wallet.onHold("capture", "h", BUYER, "d"), "SUCCEEDED");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void aHoldKeepsItsTextsBeyondItsEnd(int partitions) {
        wallet = new PartitionedWallet(partitions).funded();
        String texts = "'description':'room','metadata':{'order':'17'}";
        for (String end : List.of("capture", "void")) {
            has(
                    ended(() -> wallet.hold(
                            end, BUYER, SELLER, "1", "description", "room", "metadata", Map.of("order", "17"))),
                    texts);
            has(wallet.hold(end, BUYER, SELLER, "1"), "idempotency-mismatch");
            has(wallet.call("GET /v1/holds", Map.of()), texts);
            wallet.onHold(end, end, BUYER, "end-" + end);
            has(wallet.findHold(end, BUYER), texts);
        }
        wallet.finish(
                "g",
                leg(FEES, "amount", "1"),
                leg(SELLER, "op", "hold", "hold_id", "h", "amount", "1", "description", "room"));
        wallet.finish("v", leg(FEES, "amount", "1"), Map.of("op", "void", "hold_id", "h", "from_account", BUYER));
        has(wallet.findHold("h", BUYER), "VOIDED", "'description':'room'");
        wallet.checkRest();
        assertEquals(0, HoldRemark.ROWS.in(wallet.at(1).tables().committed()).count());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void aLegShowsItsOwnTextOrThatOfItsGroup(int partitions) {
        wallet = new PartitionedWallet(partitions).funded();
        split("g", "2", leg(FEES, "amount", "1", "description", "fee"), leg(SELLER, "rest", true));
        has(wallet.read(FEES, "/statement"), "'description':'fee'");
        has(wallet.read(SELLER, "/statement"), "'description':'order'");
        has(
                wallet.call("GET /v1/transfers/{transaction_id}", Map.of("transaction_id", "g", "from_account", BUYER)),
                "'description':'order'",
                "'description':'fee'");
        has(
                split("g", "2", leg(FEES, "amount", "1", "description", "tax"), leg(SELLER, "rest", true)),
                "idempotency-mismatch");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void aRefusalNamesTheLegOfTheRequest(int partitions) {
        wallet = new PartitionedWallet(partitions).funded();
        Object free = leg("bank", "percent", "0");
        Object price = leg(SELLER, "rest", true);
        Object hold = leg(FEES, "op", "hold", "hold_id", "h", "amount", "1");
        wallet.transfer("in-flight", BUYER, FEES, "1.00");

        has(split("a", "50.00", free, free, price), "insufficient-funds", "'leg':2", "'requested':'50.00'");
        has(split("b", "50.00", free, hold, price), "insufficient-funds", "'leg':2", "'requested':'50.00'");
        has(split("c", "5.00", free, price, leg("nobody", "percent", "1")), "destination-not-found", "'leg':2");
    }

    @ParameterizedTest
    @CsvSource({"1, transfer", "4, transfer", "1, capture", "4, capture"})
    void aGroupOfFormat4KeepsItsAnswerAndItsStoredIndexes(int partitions, String op) {
        wallet = new PartitionedWallet(partitions).funded();
        wallet.hold("h", BUYER, "", "5.00");
        Object price = op.equals("transfer")
                ? leg(SELLER, "rest", true)
                : Map.of("op", op, "hold_id", "h", "from_account", BUYER, "to_account", SELLER, "rest", true);
        Object[] legs = {leg(FEES, "percent", "10"), leg("bank", "percent", "0"), price};
        // Format 4 stored the legs that got something in a row.
        String first = split("g", "5.00", legs[0], price);

        assertEquals(first, split("g", "5.00", legs));
        has(reverse("r", "leg", 1L), "SUCCEEDED");
        posted("9.50", "10.00", "10.50");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void aGroupThatCountedItsFeeAsAShareGetsItsFirstAnswer(int partitions) {
        wallet = new PartitionedWallet(partitions).funded();
        Object fee = leg(FEES, "from_account", SELLER, "percent", "10");
        // 0.4.0 stored these amounts for both retries below.
        String first =
                split("g", "4.00", leg(SELLER, "amount", "3.60"), leg(FEES, "from_account", SELLER, "amount", "0.40"));

        assertEquals(first, split("g", "4.00", leg(SELLER, "rest", true), fee));
        assertEquals(first, split("g", "4.00", leg(SELLER, "percent", "90"), fee));
        has(split("g", "5.00", leg(SELLER, "rest", true), fee), "idempotency-mismatch");
        has(split("new", "4.00", leg(SELLER, "percent", "90"), fee), "invalid-field legs");
        posted("6.40", "13.20", "10.40");
        has(reverse("r"), "SUCCEEDED");
        posted("10.00", "10.00", "10.00");
    }

    @Test
    void aFeeBeforeThePriceAndASecondPayerAreToldApart() {
        wallet = new PartitionedWallet(1).funded();
        Object price = leg(SELLER, "rest", true);
        Object voucher = leg(SELLER, "from_account", "bank", "amount", "1.00");

        has(split("g", "4.00", leg(FEES, "from_account", SELLER, "percent", "10"), voucher, price), "SUCCEEDED");
        has(split("h", "4.00", price, leg(FEES, "from_account", SELLER, "percent", "101")), "invalid-field legs");
        has(split("i", "4.00", price, leg(FEES, "from_account", SELLER, "rest", true)), "invalid-field legs");
        posted("7.00", "13.60", "10.40");
    }

    @Test
    void aStripeWhoseClockLagsAddsNothingToLaterPages() {
        wallet = new PartitionedWallet().funded();
        wallet.at(1).pass(Duration.ofHours(1).toNanos());
        wallet.transfer("ahead", "bank", BUYER, "1.00");
        String cursor =
                wallet.read("bank", "/statement", "limit", "2").replaceAll(".*next_cursor\":\"([^\"]*).*", "$1");
        wallet.transfer("late", "bank", SELLER, "1.00");
        has(wallet.read("bank", "/statement", "cursor", cursor), "'closing':{'balance':'-41.00'");
    }

    @Test
    void theLockOfAnEdgeThatFailedEnds() {
        wallet = new PartitionedWallet().funded();
        wallet.submit(2, new StripingCommand.LockStripe(Wallets.name(0, "bank"), 7, true));
        assertEquals(1, wallet.committed(2).stripes().locks().count());
        wallet.pass(Duration.ofNanos(StripeLock.NANOS));
        assertEquals(0, wallet.committed(2).stripes().locks().count());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void anIdPaysOnceThoughItsSharesMoveToAnotherPayer(int partitions) {
        wallet = new PartitionedWallet(partitions).funded();
        Object rest = leg(SELLER, "rest", true);
        Object none = leg(SELLER, "from_account", FEES, "percent", "0");
        Object all = leg(SELLER, "from_account", FEES, "percent", "100");
        String first = split("g", "1.00", none, rest);
        has(split("g", "1.00", all, rest), "idempotency-mismatch");
        has(split("h", "1.00", rest, leg(SELLER, "percent", "10")), "SUCCEEDED");
        has(split("h", "1.00", all, rest), "idempotency-mismatch");
        assertEquals(first, split("g", "1.00", none, rest));
        posted("8.00", "12.00", "10.00");
    }

    @ParameterizedTest
    @CsvSource({"1, 0, 14.00, 10.00", "4, 0, 14.00, 10.00", "4, 10, 13.50, 10.50"})
    void aRefundMayTakeNothingFromSomeLegs(int partitions, String percent, String seller, String fees) {
        wallet = new PartitionedWallet(partitions).funded();
        split("g", "5.00", leg(SELLER, "rest", true), leg(FEES, "percent", percent));
        has(reverse("r", "legs", amounts("0", "0.00")), "amount-not-positive");
        has(reverse("r", "legs", amounts("1.00", "0.00")), "SUCCEEDED");
        posted("6.00", seller, fees);
    }

    private void posted(String buyer, String seller, String fees) {
        wallet.checkRest();
        Map.of(BUYER, buyer, SELLER, seller, FEES, fees)
                .forEach((id, sum) -> has(wallet.read(id, ""), "'posted':'" + sum));
    }

    /** Sends a request, carries all messages, and sends it again. */
    private String ended(Supplier<String> request) {
        assertFalse(request.get().isEmpty());
        wallet.carryAll();
        return request.get();
    }

    private String split(String id, String amount, Object... legs) {
        return ended(() -> wallet.call(
                "POST /v1/transfers/group",
                Map.of(
                        "transaction_id",
                        id,
                        "amount",
                        amount,
                        "currency",
                        "USD",
                        "description",
                        "order",
                        "legs",
                        List.of(legs))));
    }

    private String sweep(String id, String from, String to) {
        return ended(() -> wallet.call(
                "POST /v1/transfers/sweep",
                Map.of("transaction_id", id, "from_account", from, "to_account", to, "currency", "USD"),
                "reference",
                "payout"));
    }

    private String reverse(String id, Object... more) {
        return ended(() -> wallet.call(
                "POST /v1/transfers/{transfer_id}/reverse",
                Map.of("transfer_id", "g", "from_account", BUYER, "transaction_id", id),
                more));
    }

    private static List<Object> amounts(String price, String fee) {
        return List.of(Map.of("leg", 0L, "amount", price), Map.of("leg", 1L, "amount", fee));
    }

    private static Map<String, Object> leg(String to, Object... more) {
        Map<String, Object> leg = new HashMap<>(Map.of("from_account", BUYER, "to_account", to, "currency", "USD"));
        for (int i = 0; i < more.length; i += 2) {
            leg.put((String) more[i], more[i + 1]);
        }
        return leg;
    }
}
