package io.windlass.features.wallet;

import static io.windlass.features.wallet.PartitionedWallet.has;
import static io.windlass.features.wallet.PartitionedWallet.in;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.feature.contract.JsonText;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Requests meet groups whose messages have not moved yet. */
class GroupsInFlightTest {
    private static final String GROUP = "POST /v1/transfers/group";
    private static final String LATER = JsonText.of(Unavailable.IN_FLIGHT);

    private final PartitionedWallet wallet = new PartitionedWallet().funded();

    @Test
    void aPayerElsewhereThatLacksOnlyMoneyInFlightLeavesTheIdFree() {
        wallet.act(in(3), "freeze", "direction", "both");
        wallet.hold("h", in(2), "", "1.00");
        wallet.transfer("doomed", in(2), in(3), "9.00");
        Object[] legs = {leg(in(1), in(4), "1.00"), leg(in(2), in(4), "9.00")};
        assertEquals(LATER, wallet.group("g", legs));
        has(wallet.finish("too-much", legs[0], leg(in(2), in(4), "9.01")), "insufficient-funds");

        has(wallet.group("g", legs), "PENDING");
        wallet.carry(1, 2);
        has(wallet.group("g", legs), "PENDING");
        has(wallet.finish("g", legs), "SUCCEEDED");
    }

    @ParameterizedTest
    @CsvSource({"false,true", "true,true", "false,false", "true,false"})
    void aTryWaitsForMoneyThatWasReservedAfterItsGroupBegan(boolean placesHold, boolean comesBack) {
        wallet.act(in(3), "freeze", "direction", "both");
        Map<String, String> second = new HashMap<>(leg(in(2), in(4), "9.00"));
        if (placesHold) {
            second.putAll(Map.of("op", "hold", "hold_id", "h"));
        }
        Object[] legs = {leg(in(1), in(4), "1.00"), second};
        wallet.group("g", legs);
        wallet.transfer("rival", in(2), in(comesBack ? 3 : 4), "9.00");

        wallet.carry(1, 2);

        has(wallet.finish("g", legs), comesBack ? "SUCCEEDED" : "insufficient-funds");
        wallet.checkRest();
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void aGroupThatWaitsInVainLeavesItsIdFreeAndIsListedOnce(boolean placesHold) {
        wallet.act(in(3), "freeze", "direction", "both");
        Map<String, String> second = new HashMap<>(leg(in(2), in(4), "9.00"));
        if (placesHold) {
            second.putAll(Map.of("op", "hold", "hold_id", "h"));
        }
        Map<String, Object> group = Map.of(
                "transaction_id",
                "g",
                "reference",
                "r",
                "wait",
                "decided",
                "legs",
                List.of(leg(in(1), in(4), "1.00"), second));
        wallet.call(GROUP, group);
        wallet.transfer("doomed", in(2), in(3), "9.00");

        outwaitPartition3();

        wallet.stands(in(1), "10.00", "0.00", "0.00");
        wallet.stands(in(4), "10.00", "0.00", "0.00");
        has(
                wallet.call("GET /v1/events", Map.of("types", "transfer.*", "account_id", in(1))),
                "'type':'transfer.withdrawn','data':{'transaction_id':'g','status':'WITHDRAWN'");
        assertEquals(LATER, wallet.call(GROUP, group));
        wallet.transfer("between", in(1), "bank", "1.00", "reference", "r");
        wallet.carryAll();
        wallet.call(GROUP, group);
        wallet.checkRest();
        has(wallet.call(GROUP, group), "SUCCEEDED");
        has(wallet.read(in(1), "/statement"), "'transaction_id':'g'", "fund-1");
        String listed = wallet.call("GET /v1/transfers", Map.of("reference", "r"));
        assertEquals(placesHold ? 2 : 3, listed.split("SUCCEEDED", -1).length - 1, listed);
        assertEquals(placesHold ? 2 : 3, countByPages(Map.of("reference", "r", "limit", "1")));
    }

    private int countByPages(Map<String, Object> search, Object... cursor) {
        String page = wallet.call("GET /v1/transfers", search, cursor);
        String next = page.replaceAll(".*\"next_cursor\":\"([^\"]+).*", "$1");
        return page.split("SUCCEEDED", -1).length - 1 + (next.equals(page) ? 0 : countByPages(search, "cursor", next));
    }

    @Test
    void aNewHoldWaitsAtItsReceiverForTheCancelOfAnEarlierOneWithItsId() {
        wallet.act(in(1), "freeze", "direction", "both");
        Map<String, String> hold = new HashMap<>(leg(in(2), in(4), "1.00"));
        hold.putAll(Map.of("op", "hold", "hold_id", "h"));
        wallet.group("doomed", leg(in(3), in(1), "1.00"), hold);
        wallet.carryAll(1);
        wallet.carryAll(4);
        Object[] legs = {hold, leg(in(2), "bank", "1.00")};
        wallet.call(GROUP, Map.of("transaction_id", "g", "wait", "decided", "legs", List.of(legs)));

        outwaitPartition3();

        has(wallet.finish("g", legs), "SUCCEEDED");
        wallet.stands(in(4), "10.00", "0.00", "1.00");
        wallet.checkRest();
    }

    @Test
    void aGroupWhoseHoldStaysBusyIsPaidByItsRetry() {
        wallet.hold("h", in(2), "", "2.00");
        wallet.onHold("capture", "h", in(2), "slow", "to_account", in(3), "amount", "1.00");
        Object[] legs = {leg(in(1), in(4), "1.00"), captureFor(in(4))};
        wallet.group("g", legs);

        outwaitPartition3();
        wallet.carryAll();

        has(wallet.finish("g", legs), "SUCCEEDED");
        wallet.stands(in(4), "12.00", "0.00", "0.00");
        wallet.checkRest();
    }

    @Test
    void aGroupWhoseFundingHoldHasChangedIsPaidByItsRetry() {
        wallet.hold("h", in(2), "", "5.00");
        Object[] legs = {leg(in(1), "bank", "1.00"), captureFor(in(4)), leg(in(4), "bank", "12.00")};
        wallet.group("g", legs);
        wallet.onHold("capture", "h", in(2), "first", "to_account", "bank", "amount", "1.00");
        wallet.carryAll();

        has(wallet.finish("g", legs), "SUCCEEDED");
        wallet.stands(in(4), "2.00", "0.00", "0.00");
        wallet.checkRest();
    }

    private void outwaitPartition3() {
        wallet.carryAll(3);
        wallet.pass(Duration.ofSeconds(10));
        wallet.carryAll(3);
    }

    private static Map<String, String> captureFor(String to) {
        return Map.of("op", "capture", "hold_id", "h", "from_account", in(2), "to_account", to);
    }

    @Test
    void aTryDoesNotWaitForAnOpenHold() {
        wallet.hold("h", in(2), "", "5.00");
        wallet.transfer("away", in(2), in(3), "1.00");
        Object[] legs = {leg(in(1), in(4), "1.00"), leg(in(2), in(4), "9.00")};
        wallet.group("g", legs);

        wallet.carryAll(3);

        has(wallet.group("g", legs), "insufficient-funds");
    }

    @Test
    void oneOfTwoGroupsThatWaitForEachOtherIsPaid() {
        Object[] first = {leg(in(3), "bank", "1.00"), leg(in(1), "bank", "9.00"), leg(in(2), "bank", "9.00")};
        Object[] second = {leg(in(4), "bank", "1.00"), first[1], first[2]};
        wallet.group("a", first);
        wallet.group("b", second);
        wallet.carry(3, 1);
        wallet.carry(4, 2);

        for (int turn = 0; turn < 28; turn++) {
            wallet.carryAll();
            wallet.pass(Duration.ofMillis(250));
        }

        has(wallet.group("a", first), "SUCCEEDED");
        has(wallet.finish("b", second), "insufficient-funds");
        wallet.checkRest();
    }

    @ParameterizedTest
    @CsvSource({"2", "3", "4"})
    void aCircleOfGroupsThatCaptureTwoHoldsEndsWithoutATimeout(int size) {
        Map<String, Object[]> groups = new TreeMap<>();
        for (int i = 1; i <= size; i++) {
            wallet.hold("h", in(i), "bank", "5.00");
            groups.put("g" + i, new Object[] {captureFrom(in(i)), captureFrom(in(i % size + 1))});
        }
        groups.forEach((id, legs) -> has(wallet.group(id, legs), "PENDING"));

        wallet.checkRest();

        has(wallet.group("g1", groups.get("g1")), "SUCCEEDED");
        groups.forEach((id, legs) -> has(wallet.finish(id, legs), "SUCCEEDED"));
        wallet.stands(in(size), "8.00", "3.00", "0.00");
    }

    private static Map<String, String> captureFrom(String payer) {
        return Map.of("op", "capture", "hold_id", "h", "from_account", payer, "amount", "1.00");
    }

    @Test
    void ifVersionOfAStripedAccountIsRefusedWhileAGroupMayChangeIt() {
        wallet.hold("h", in(2), "bank", "1.00");
        var capture = Map.of("op", "capture", "hold_id", "h", "from_account", in(2));
        for (Map<String, String> second : List.of(leg(in(2), "bank", "1.00"), capture)) {
            wallet.group("g" + second.size(), leg(in(1), in(3), "1.00"), second);
            assertEquals(LATER, changeBank());
            wallet.carryAll();
            has(changeBank(), "'metadata':{'a':'b'}");
        }
    }

    private String changeBank() {
        long version = Long.parseLong(wallet.read("bank", "").replaceAll(".*\"version\":([0-9]+).*", "$1"));
        return wallet.act("bank", "metadata", "metadata", Map.of("a", "b"), "if_version", version);
    }

    private static Map<String, String> leg(String from, String to, String amount) {
        return Map.of("from_account", from, "to_account", to, "amount", amount, "currency", "USD");
    }
}
