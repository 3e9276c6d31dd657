package io.windlass.features.wallet;

import static io.windlass.features.wallet.PartitionedWallet.has;
import static io.windlass.features.wallet.PartitionedWallet.in;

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
        return wallet.call(
                "POST /v1/transfers/group", Map.of("transaction_id", "g", "amount", total, "legs", List.of(legs)));
    }

    private void posted(String... balances) {
        for (int i = 0; i < balances.length; i++) {
            wallet.stands(in(i + 1), balances[i], "0.00", "0.00");
        }
    }

    private static Object leg(String text) {
        Map<String, Object> leg = new HashMap<>(Map.of("currency", "USD"));
        leg.put("from_account", ACCOUNTS.get(text.charAt(0)));
        leg.put("to_account", ACCOUNTS.get(text.charAt(1)));
        String size = text.substring(3);
        if (size.equals("rest")) {
            leg.put("rest", true);
        } else {
            leg.put(size.endsWith("%") ? "percent" : "amount", size.replace("%", ""));
        }
        return leg;
    }
}
