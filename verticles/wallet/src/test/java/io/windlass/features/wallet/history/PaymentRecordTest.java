package io.windlass.features.wallet.history;

import static io.windlass.features.wallet.PartitionedWallet.has;
import static io.windlass.features.wallet.PartitionedWallet.in;
import static io.windlass.features.wallet.holds.LegSamples.capture;
import static io.windlass.features.wallet.holds.LegSamples.transfer;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.wallet.PartitionedWallet;
import io.windlass.features.wallet.ledger.ArchivalCommand;
import io.windlass.features.wallet.ledger.Reversal;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.feature.contract.Members;
import io.windlass.kernel.field.FieldType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A payment is one record, which its id or its reference finds, also in files. */
class PaymentRecordTest {
    private static final String BUYER = in(1);
    private static final String SHOP = in(2);
    private static final String COURIER = in(3);

    private final PartitionedWallet wallet = new PartitionedWallet().funded();

    @Test
    void anIdCapturesOnceAloneOrAsALegWhicheverPartitionCoordinates() {
        hold("h");
        Map<String, String> leg = Map.of("op", "capture", "hold_id", "h", "from_account", BUYER, "amount", "0.10");
        for (String first : List.of(BUYER, COURIER)) {
            has(captureAlone("h", "alone" + first), "SUCCEEDED");
            has(wallet.finish("alone" + first, transfer(first, SHOP, "1.00"), leg), "idempotency-mismatch");
            has(find("alone" + first), "SUCCEEDED", "'hold_id':'h'");
            has(wallet.finish("leg" + first, transfer(first, SHOP, "1.00"), leg), "SUCCEEDED");
            age();
            has(captureAlone("h", "leg" + first), "idempotency-mismatch");
        }
        has(wallet.onHold("void", "h", BUYER, "leg" + BUYER), "VOIDED", "'captured':'0.40'");
        wallet.checkRest();
    }

    @Test
    void anIdOfACaptureAndATransferNeedsAChoice() {
        hold("h");
        captureAlone("h", "o");
        wallet.transfer("o", BUYER, COURIER, "0.50");
        has(reverse("o", "r"), "invalid-field kind");
        wallet.carryAll();
        has(find("o"), "invalid-field kind");
        has(find("o", "to_account", COURIER), "'amount':'0.50'");
        has(find("o", "to_account", SHOP), "'amount':'0.10'");
        reverse("o", "r", "kind", "capture");
        wallet.carryAll();
        has(find("o", "hold_id", "h"), "'reversed':'0.10'}]");
        has(find("o", "kind", "transfer"), "'legs':[{'leg':0", "'reversed':'0.00'}]");
        assertEquals(List.of("opening", "transfer", "capture", "transfer", "reversal"), kinds(BUYER));
        assertEquals(List.of("opening", "transfer", "capture", "reversal"), kinds(SHOP));
    }

    @Test
    void refundsLeaveMemoryAndStillCapTheNextOnes() {
        wallet.transfer("more", "bank", BUYER, "100.00");
        for (int i = 0; i < 260; i++) {
            wallet.transfer("t" + i, BUYER, SHOP, "0.05");
        }
        wallet.carryAll();
        for (String round : List.of("a", "b".repeat(150))) {
            for (int i = 0; i < 260; i++) {
                reverse("t" + i, round + i, "amount", "0.01");
            }
            wallet.carryAll();
            // This one is archived on its way, and then refused.
            wallet.act(BUYER, "freeze", "direction", "credit");
            reverse("t7", round + "-late");
            wallet.pass(Duration.ofSeconds(1));
            assertEquals(0, Reversal.TAKEN.in(wallet.at(1).tables().committed()).count());
            assertEquals(0, Reversal.GIVEN.in(wallet.at(2).tables().committed()).count());
            age();
            wallet.carryAll();
            wallet.act(BUYER, "unfreeze");
        }
        has(reverse("t7", "too-much", "amount", "0.04"), "reversal-exceeds-original");
        reverse("t7", "rest");
        wallet.checkRest();
        has(
                find("t7"),
                "'reversed':'0.05','reversals':[{'transaction_id':'a7'",
                "bb7','amount':'0.01'},{'transaction_id':'rest','amount':'0.03'}]");
        has(wallet.call("GET /v1/events", Map.of("types", "TransferEnded")), "'reversed':'0.02'");
    }

    @Test
    @SuppressWarnings("JUnitMethodInvoked")
    void theIndexFindsWhatAScanFinds() {
        beginIndex();
        aReferenceAndAnIdFindEveryKindOfPaymentOnPagesOfAnySize();
    }

    @Test
    void aReferenceAndAnIdFindEveryKindOfPaymentOnPagesOfAnySize() {
        for (String hold : List.of("h1", "h2", "h3")) {
            hold(hold);
            wallet.onHold("capture", hold, BUYER, "x", "amount", "0.1" + hold.charAt(1), "reference", "o");
        }
        hold("h4");
        wallet.call(
                "POST /v1/transfers/group",
                Map.of(
                        "transaction_id",
                        "x",
                        "reference",
                        "o",
                        "legs",
                        List.of(transfer(COURIER, SHOP, "0.21"), capture("h4", BUYER))));
        wallet.transfer("x", "bank", SHOP, "0.31", "reference", "o");
        wallet.transfer("x", SHOP, BUYER, "0.32", "reference", "o");
        wallet.transfer("x", in(4), BUYER, "0.33", "reference", "o", "strategy", "tcc");
        wallet.transfer("x", "nobody", BUYER, "0.34", "reference", "o");
        wallet.open("nobody", "customer");
        wallet.transfer("y", SHOP, BUYER, "0.99", "reference", "other");
        wallet.checkRest();
        age();
        List<String> all = List.of("0.11", "0.12", "0.13", "0.21", "0.31", "0.32", "0.33", "0.34", "1.00");
        for (String limit : List.of("1", "2", "100")) {
            assertEquals(all, amounts(Map.of("reference", "o", "limit", limit)));
            assertEquals(all, amounts(Map.of("transaction_id", "x", "limit", limit)));
        }
        assertEquals(List.of("0.34"), amounts(Map.of("reference", "o", "status", "REJECTED")));
        assertEquals(List.of("0.21"), amounts(Map.of("reference", "o", "account_id", COURIER)));
        assertEquals(List.of(), amounts(Map.of("reference", "o", "transaction_id", "y")));
        has(wallet.transfer("y", SHOP, BUYER, "0.99", "reference", "o"), "'differs':['reference']");
        has(wallet.read(BUYER, "/statement"), "'kind':'transfer','reference':'other'");
    }

    @Test
    void aRefusalThatAnEarlierFormatHasNotListedIsFoundByItsId() {
        wallet.crossInRuns(false).transfer("old", "nobody", BUYER, "1.00");
        has(wallet.call("GET /v1/transfers", Map.of("transaction_id", "old")), "source-not-found");
    }

    @Test
    void paymentsOfAnEarlierFormatThatShareAnIdWithNewOnesAreFoundOnce() {
        List.of("h1", "h2", "h3").forEach(this::hold);
        wallet.crossInRuns(false).transfer("x", "nobody", BUYER, "0.20");
        List.of("h1", "h2", "h3").forEach(hold -> captureAlone(hold, "x"));
        wallet.crossInRuns(true);
        beginIndex();
        wallet.transfer("x", SHOP, BUYER, "0.30");
        wallet.carryAll();
        for (String limit : List.of("1", "100")) {
            assertEquals(
                    List.of("0.10", "0.10", "0.10", "0.20", "0.30"),
                    listed(Map.of("transaction_id", "x", "limit", limit), "amount"));
        }
    }

    @Test
    void aCaptureLegOfFormat3BlocksOnlyTheSameCapture() {
        for (int partitions : List.of(1, 4)) {
            for (String first : List.of(BUYER, COURIER)) {
                PartitionedWallet old =
                        new PartitionedWallet(partitions).funded().crossInRuns(false);
                List.of("h", "other").forEach(id -> old.hold(id, BUYER, SHOP, "1.00"));
                old.carryAll();
                var leg = Map.of("op", "capture", "hold_id", "h", "from_account", BUYER, "amount", "0.10");
                has(old.finish("g", transfer(first, SHOP, "1.00"), leg), "SUCCEEDED");
                old.crossInRuns(true).transfer("t", BUYER, "bank", "1.00");
                has(old.onHold("capture", "h", BUYER, "g", "amount", "0.10"), "idempotency-mismatch");
                for (String id : List.of("new", "g", "t", "other")) {
                    has(old.onHold("capture", "other", BUYER, id, "amount", "0.10"), "SUCCEEDED");
                }
            }
        }
    }

    @Test
    void aDescriptionOfNullIsNone() {
        String first = wallet.transfer("t", BUYER, "bank", "1.00", "description", FieldType.NULL);

        has(first, "SUCCEEDED");
        assertEquals(first, wallet.transfer("t", BUYER, "bank", "1.00"));
    }

    private void beginIndex() {
        IntStream.rangeClosed(1, 4)
                .forEach(partition -> wallet.submit(partition, new ArchivalCommand.BeginCheckpoints()));
    }

    private List<String> amounts(Map<String, Object> query) {
        assertTrue(listed(query, "reference").stream().allMatch("o"::equals));
        return listed(query, "amount");
    }

    private List<String> listed(Map<String, Object> query, String member) {
        List<String> values = new ArrayList<>();
        Map<String, Object> fields = new HashMap<>(query);
        do {
            Map<String, Object> page = read("GET /v1/transfers", fields);
            values.addAll(column(page.get("transfers"), member));
            fields.put("cursor", page.get("next_cursor"));
        } while (fields.get("cursor") != null);
        return values.stream().sorted().toList();
    }

    private List<String> kinds(String account) {
        return column(
                read("GET /v1/accounts/{account_id}/statement", Map.of("account_id", account))
                        .get("rows"),
                "kind");
    }

    private Map<String, Object> read(String endpoint, Map<String, Object> fields) {
        return Members.of(((Answer.Accepted) wallet.answer(endpoint, fields)).document());
    }

    private static List<String> column(Object rows, String name) {
        return ((List<?>) rows)
                .stream().map(row -> (String) ((Map<?, ?>) row).get(name)).toList();
    }

    private void age() {
        IntStream.rangeClosed(1, 4).forEach(partition -> wallet.at(partition).age());
    }

    private void hold(String id) {
        wallet.hold(id, BUYER, SHOP, "1.00");
        wallet.carryAll();
    }

    private String captureAlone(String hold, String id) {
        return wallet.onHold("capture", hold, BUYER, id, "amount", "0.10");
    }

    private String find(String id, Object... more) {
        return wallet.call(
                "GET /v1/transfers/{transaction_id}", Map.of("transaction_id", id, "from_account", BUYER), more);
    }

    private String reverse(String original, String id, Object... more) {
        return wallet.call(
                "POST /v1/transfers/{transfer_id}/reverse",
                Map.of("transfer_id", original, "from_account", BUYER, "transaction_id", id),
                more);
    }
}
