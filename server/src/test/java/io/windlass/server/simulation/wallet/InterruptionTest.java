package io.windlass.server.simulation.wallet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.server.simulation.harness.Call;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * The power fails at each single step of what several partitions do together, in all of them at
 * once, while the client sends its request again: T17, T18, T19, T20, T25, T26, T27, T33 and T34.
 */
@Tag("release")
@Tag("recovery")
class InterruptionTest {
    private static final Names NAMES = new Names(3, 1);
    private static final String BANK = NAMES.bank("u", 0);
    private static final String ALICE = NAMES.customers("u", 1).get(0);
    private static final String SHOP = NAMES.customers("u", 2).get(0);
    private static final String GHOST = NAMES.ghost("u", 2);
    private static final int STEPS_MIN = 20;

    /** Calls, and the balances that they leave the two customers with, in minor units. */
    private record Deal(String name, long alice, long shop, List<Call> calls) {}

    private static final List<Deal> DEALS = List.of(
            new Deal("a Saga", 500, 0, List.of(transfer(ALICE, "saga"))),
            new Deal("a transfer that is tried", 500, 0, List.of(transfer(ALICE, "tcc"))),
            new Deal("one that is refused", 0, 0, List.of(transfer(GHOST, "tcc"))),
            new Deal("a group", 500, 500, List.of(group(ALICE, SHOP))),
            new Deal("a group that is refused", 0, 0, List.of(group(ALICE, GHOST))),
            new Deal(
                    "a hold that pays",
                    400,
                    0,
                    List.of(hold(), onHold("capture", Map.of("amount", "4.00", "final", true)))),
            new Deal("a hold that pays not", 0, 0, List.of(hold(), onHold("void", Map.of()))),
            new Deal("a group that captures", 500, 500, List.of(openHold(), capturing(SHOP))),
            new Deal("one that cannot", 0, 0, List.of(openHold(), capturing(GHOST), onHold("void", Map.of()))),
            new Deal("money back", 100, 0, List.of(transfer(ALICE, "saga"), reversal())));

    @TestFactory
    Stream<DynamicTest> aDealEndsOnceWhereverThePowerFails() {
        return DEALS.stream().map(deal -> DynamicTest.dynamicTest(deal.name, () -> interruptEverywhere(deal)));
    }

    private static void interruptEverywhere(Deal deal) {
        List<Call> accounts =
                Stream.of(BANK, ALICE, SHOP).map(Interruption::open).toList();
        int steps = 0;
        for (boolean isInterrupted = true; isInterrupted; steps++) {
            Interruption node = new Interruption();
            isInterrupted = node.deal(accounts, deal.calls, steps);
            String when = "after " + steps + " steps: " + node.told();
            assertEquals(deal.alice, node.posted(ALICE), when);
            assertEquals(deal.shop, node.posted(SHOP), when);
            assertEquals(-deal.alice - deal.shop, node.posted(BANK), when);
        }
        assertTrue(steps > STEPS_MIN, "only " + steps + " steps");
    }

    private static Map<String, Object> leg(String from, String to) {
        return Map.of("from_account", from, "to_account", to, "amount", "5.00", "currency", "USD");
    }

    private static Call transfer(String to, String strategy) {
        Map<String, Object> fields = new HashMap<>(leg(BANK, to));
        fields.put("transaction_id", "t-1");
        fields.put("strategy", strategy);
        return new Call(Call.TRANSFER, fields);
    }

    private static Call group(String first, String second) {
        List<Object> legs = List.of(leg(BANK, first), leg(BANK, second));
        return new Call(Call.GROUP, Map.of("transaction_id", "g-1", "legs", legs));
    }

    private static Call hold() {
        Map<String, Object> fields = new HashMap<>(leg(BANK, ALICE));
        fields.put("transaction_id", "h-1");
        fields.put("expires_in", 0L);
        return new Call(Call.HOLD, fields);
    }

    private static Call openHold() {
        Map<String, Object> fields = new HashMap<>(hold().fields());
        fields.remove("to_account");
        return new Call(Call.HOLD, fields);
    }

    /** The hold pays Alice, and the bank pays {@code second}. */
    private static Call capturing(String second) {
        Object capture = Map.of("op", "capture", "hold_id", "h-1", "from_account", BANK, "to_account", ALICE);
        return new Call(Call.GROUP, Map.of("transaction_id", "g-1", "legs", List.of(capture, leg(BANK, second))));
    }

    private static Call onHold(String action, Map<String, Object> more) {
        Map<String, Object> fields = new HashMap<>(more);
        fields.put("hold_id", "h-1");
        fields.put("from_account", BANK);
        fields.put("transaction_id", "c-1");
        return new Call("POST /v1/holds/{hold_id}/" + action, fields);
    }

    /** See {@link Deals} for its description. */
    private static Call reversal() {
        return new Call(
                Call.REVERSE,
                Map.of(
                        "transfer_id",
                        "t-1",
                        "from_account",
                        BANK,
                        "transaction_id",
                        "r-1",
                        "amount",
                        "4.00",
                        "description",
                        ALICE));
    }
}
