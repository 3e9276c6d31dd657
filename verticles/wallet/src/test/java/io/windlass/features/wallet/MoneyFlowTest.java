package io.windlass.features.wallet;

import static io.windlass.features.wallet.PartitionedWallet.has;
import static io.windlass.features.wallet.PartitionedWallet.in;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Money that moves twice in a group counts once. Each customer begins with 10.00. */
class MoneyFlowTest {
    private static final Map<Character, String> ACCOUNTS = Map.of('b', in(1), 's', in(2), 'f', in(3), 'x', "bank");

    private PartitionedWallet wallet;

    /** Legs go between the buyer, the seller, the fees and the bank, which is x. */
    @ParameterizedTest
    @CsvSource({
        "cashback, 5.00, bs:rest sb:2% bf:10%, 5.10, 14.40, 10.50",
        "cashback without a rest, 5.00, bs:90% sb:2% bf:10%, 5.10, 14.40, 10.50",
        "fee and tax, 5.00, sf:10% bs:90% bx:rest, 5.00, 14.00, 10.50",
        "top-up, 5.00, xb:1.00 bf:10% bs:rest, 6.00, 14.50, 10.50",
        "top-up without a rest, 5.00, xb:1.00 bf:10% bs:90%, 6.00, 14.50, 10.50",
        "escrow, 5.00, bf:100% fx:10% fs:rest, 5.00, 14.50, 10.00",
        "escrow beside a fee, 5.00, bf:90% bx:10% fs:rest, 5.00, 14.50, 10.00",
        "top-up beside a coupon, 5.00, xb:1.00 xs:1.00 bs:rest, 7.00, 15.00, 10.00",
        "chain, 5.00, bx:100% xf:100% fs:rest, 5.00, 15.00, 10.00",
        "payout of odd cents, 0.07, bf:10% bs:90% sx:rest, 9.93, 10.00, 10.01",
        "no tax, 5.00, bx:0.00 bf:10% bs:rest, 5.00, 14.50, 10.50"
    })
    void theOrderOfLegsChangesNoShare(
            String story, String total, String legs, String buyer, String seller, String fees) {
        List<Object> all = new ArrayList<>(
                Stream.of(legs.split(" ", -1)).map(MoneyFlowTest::leg).toList());
        for (int order = 0; order < 6; order++) {
            Collections.swap(all, order % 2, order % 2 + 1);
            has(story + pay(total, all.toArray()), "SUCCEEDED");
            posted(buyer, seller, fees);
        }
    }

    /** A leg that ends with + is marked as a share, and one with - as none. */
    @ParameterizedTest
    @CsvSource({
        "coupon, 5.00, fs:1.00+ bf:10% bs:rest, 6.00, 14.50, 9.50",
        "bonus on top, 5.00, fs:1.00- bf:10% bs:rest, 5.00, 15.50, 9.50",
        "free shipping, 5.00, fx:1.00+ bf:10% bs:rest, 6.00, 13.50, 9.50",
        "tip on top, 5.00, bx:10%- bf:10% bs:rest, 4.50, 14.50, 10.50",
        "fee beside a top-up, 5.00, xb:5.00 xf:0.15- bs:rest, 10.00, 15.00, 10.15",
        "top-up above the price, 5.00, xb:20.00- bf:10% bs:rest, 25.00, 14.50, 10.50",
        "an odd cent, 0.05, fs:50%+ bs:rest bx:0%, 9.97, 10.05, 9.98"
    })
    void withMarksNoOrderOfLegsChangesAPrice(
            String story, String total, String legs, String buyer, String seller, String fees) {
        theOrderOfLegsChangesNoShare(story, total, legs, buyer, seller, fees);
    }

    @ParameterizedTest
    @CsvSource({
        "bf:10% fs:1.00 bs:rest, 1",
        "fx:1.00 bf:10% bs:rest, 0",
        "bs:rest bf:10% sx:100%, 2",
        "fs:1.00 bf:10%+ bs:rest, 0"
    })
    void anAmbiguousGroupMovesNothingAndNamesTheLegToMark(String legs, int leg) {
        has(pay("5.00", legs(legs)), "invalid-field legs[" + leg + "].share");
        posted("10.00", "10.00", "10.00");
    }

    @ParameterizedTest
    @CsvSource({"1", "4"})
    void anAmbiguousGroupThatWasBookedKeepsItsAnswer(int partitions) {
        wallet = new PartitionedWallet(partitions).funded();
        String first = wallet.finish("g", legs("bf:0.50 fs:1.00 bs:4.50"));
        has(first, "SUCCEEDED");

        assertEquals(first, send("5.00", legs("bf:10% fs:1.00 bs:rest")));
        has(send("5.00", legs("bf:10% fs:1.00+ bs:rest")), "idempotency-mismatch");
    }

    @Test
    void aMarkNeedsTheAmountOfItsGroupAndIsNeverIgnored() {
        has(pay("5.00", legs("bf:1.00- bs:4.00")), "invalid-field legs");
        has(pay("5.00", legs("bf:1.00 bs:rest-")), "invalid-field legs");
        has(wallet.group("g", legs("bf:1.00+ bs:4.00")), "invalid-field amount");
    }

    @ParameterizedTest
    @CsvSource({"1", "4"})
    void groupsAndReversalsAnswerWithTheAmountsOfTheirLegs(int partitions) {
        wallet = new PartitionedWallet(partitions).funded();
        Object[] order = legs("bx:0% bf:10% bs:rest");
        send("5.00", order);
        wallet.carryAll();
        has(send("5.00", order), "'legs':[" + moved(1, 1, 3, "0.50") + "," + moved(2, 1, 2, "4.50") + "]");

        has(reverse("part", "leg", 2L, "amount", "1.0000"), "'legs':[" + moved(0, 2, 1, "1.00") + "]");
        has(reverse("fee", "to_account", in(3)), "'legs':[" + moved(0, 3, 1, "0.50") + "]");
        has(reverse("rest"), "'legs':[" + moved(0, 2, 1, "3.50") + "]");

        wallet.hold("h", in(1), in(2), "3.00");
        wallet.carryAll();
        Map<String, Object> capture = Map.of("op", "capture", "hold_id", "h", "from_account", in(1));
        Map<String, Object> part = new HashMap<>(capture);
        part.put("amount", "1.0000");
        has(
                wallet.finish("c", part, capture),
                "'legs':[" + moved(0, 1, 2, "1.00") + "," + moved(1, 1, 2, "2.00") + "]");
    }

    private String reverse(String id, Object... more) {
        Map<String, Object> fields = Map.of("transfer_id", "g", "from_account", in(1), "transaction_id", id);
        wallet.call("POST /v1/transfers/{transfer_id}/reverse", fields, more);
        wallet.carryAll();
        return wallet.call("POST /v1/transfers/{transfer_id}/reverse", fields, more);
    }

    private static String moved(int leg, int from, int to, String amount) {
        return "{'leg':%d,'from_account':'%s','to_account':'%s','amount':'%s','currency':'USD'}"
                .formatted(leg, in(from), in(to), amount);
    }

    @Test
    void aCouponBeforeThePlatformsFeeLowersThePrice() {
        has(pay("5.00", leg("fs:1.00"), leg("bf:10%"), leg("bs:rest")), "SUCCEEDED");
        posted("6.00", "14.50", "9.50");
    }

    @ParameterizedTest
    @CsvSource({"xb:5.00 xf:0.15 bs:rest", "xb:2.00 xf:0.06 bs:rest", "bf:100% bx:5% fs:rest"})
    void aFeeBesideATopUpOrAnEscrowIsNotTakenOffTheRest(String legs) {
        has(pay("5.00", Stream.of(legs.split(" ", -1)).map(MoneyFlowTest::leg).toArray()), "invalid-field legs");
        posted("10.00", "10.00", "10.00");
    }

    @ParameterizedTest
    @CsvSource({"1, fs", "4, fs", "1, xs", "4, xs", "4, xb"})
    void aGroupUsesItsIdForAPayerWhoseShareIsNothing(int partitions, String voucher) {
        wallet = new PartitionedWallet(partitions).funded();
        List<Object> legs = List.of(leg(voucher + ":5.00"), leg("bs:0%"));
        Map<String, Object> order = Map.of("transaction_id", "g", "amount", "5.00", "legs", legs);
        wallet.call("POST /v1/transfers/group", order);
        wallet.carryAll();

        has(wallet.call("POST /v1/transfers/group", order), "SUCCEEDED");
        has(wallet.transfer("g", in(1), in(2), "5.00"), "idempotency-mismatch");
        has(wallet.finish("g", leg("bs:4.00"), leg("bf:1.00")), "idempotency-mismatch");
        has(
                wallet.call("GET /v1/transfers/{transaction_id}", Map.of("transaction_id", "g", "from_account", in(1))),
                "SUCCEEDED",
                "'amount':'0.00'");
        wallet.call(
                "POST /v1/transfers/{transfer_id}/reverse",
                Map.of("transfer_id", "g", "from_account", in(1), "transaction_id", "r"));
        wallet.checkRest();
        posted("10.00", "10.00", "10.00");
    }

    @Test
    void aCaptureWithoutASizeIsNoEmptyLeg() {
        has(
                pay("5.00", Map.of("op", "capture", "hold_id", "h", "from_account", in(1)), leg("bs:rest")),
                "amount-not-positive");
    }

    private String pay(String total, Object... legs) {
        wallet = new PartitionedWallet(1).funded();
        return send(total, legs);
    }

    private String send(String total, Object... legs) {
        return wallet.call(
                "POST /v1/transfers/group", Map.of("transaction_id", "g", "amount", total, "legs", List.of(legs)));
    }

    private void posted(String... balances) {
        for (int i = 0; i < balances.length; i++) {
            wallet.stands(in(i + 1), balances[i], "0.00", "0.00");
        }
    }

    private static Object[] legs(String texts) {
        return Stream.of(texts.split(" ", -1)).map(MoneyFlowTest::leg).toArray();
    }

    private static Object leg(String text) {
        Map<String, Object> leg = new HashMap<>(Map.of("currency", "USD"));
        leg.put("from_account", ACCOUNTS.get(text.charAt(0)));
        leg.put("to_account", ACCOUNTS.get(text.charAt(1)));
        String size = text.substring(3).replaceAll("[+-]", "");
        if (text.endsWith("+") || text.endsWith("-")) {
            leg.put("share", text.endsWith("+"));
        }
        if (size.equals("rest")) {
            leg.put("rest", true);
        } else {
            leg.put(size.endsWith("%") ? "percent" : "amount", size.replace("%", ""));
        }
        return leg;
    }
}
