package io.windlass.features.wallet.history;

import static io.windlass.features.wallet.PartitionedWallet.has;
import static io.windlass.features.wallet.PartitionedWallet.in;
import static io.windlass.features.wallet.holds.LegSamples.capture;
import static io.windlass.features.wallet.holds.LegSamples.transfer;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.features.wallet.PartitionedWallet;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.feature.contract.Members;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Captures and groups are payments: they are read, listed, refunded and shown like transfers. */
class PaymentsTest {
    private static final String BUYER = in(1);
    private static final String SELLER = in(2);
    private static final String TAX = in(3);

    private final PartitionedWallet wallet = new PartitionedWallet().funded();

    @Test
    void aLegSpendsWhatAnEarlierOneBringsFromAnotherPartition() {
        has(wallet.finish("g", transfer(BUYER, SELLER, "10.00"), transfer(SELLER, TAX, "20.00")), "SUCCEEDED");
        has(
                wallet.finish("late", transfer(SELLER, BUYER, "5.00"), transfer(TAX, SELLER, "5.00")),
                "insufficient-funds",
                "'leg':0");
        wallet.hold("h", TAX, SELLER, "30.00");
        wallet.carryAll();
        has(wallet.finish("c", capture("h", TAX), transfer(SELLER, BUYER, "30.00")), "SUCCEEDED");
        wallet.checkRest();
        wallet.stands(SELLER, "0.00", "0.00", "0.00");
        wallet.stands(BUYER, "30.00", "0.00", "0.00");
    }

    @Test
    void theIdOfAGroupCountsForEachPayer() {
        wallet.finish("g", transfer(BUYER, TAX, "1.00"), transfer(SELLER, TAX, "2.00"));
        has(wallet.group("g", transfer(SELLER, TAX, "2.00"), transfer(BUYER, TAX, "1.00")), "'differs':['legs']");
        has(wallet.transfer("g", SELLER, TAX, "2.00"), "'differs':['operation']");
        has(find("g", SELLER), "SUCCEEDED", "'amount':'2.00'", "'legs':[{'leg':0,'from_account':'" + BUYER);
        wallet.stands(TAX, "13.00", "0.00", "0.00");
    }

    @Test
    void aGroupIsRefundedLegByLegAndThenAsAWhole() {
        wallet.finish("g", transfer(BUYER, SELLER, "10.00"), transfer(SELLER, TAX, "15.00"));
        has(reverse("g", "r-0", "amount", "1.00"), "invalid-field leg");
        has(reverse("g", "r-1", "amount", "16.00", "leg", 1L), "reversal-exceeds-original");
        has(reverse("g", "r-2", "amount", "1.00", "leg", 0L), "SUCCEEDED");
        String rest = reverse("g", "r-3");
        has(rest, "SUCCEEDED");
        assertEquals(rest, reverse("g", "r-3"));
        has(reverse("g", "r-4"), "reversal-exceeds-original");
        has(find("g", BUYER), "'reversed':'10.00'", "'reversed':'15.00'");
        Stream.of(BUYER, SELLER, TAX).forEach(account -> wallet.stands(account, "10.00", "0.00", "0.00"));
    }

    @Test
    void captureIdsOfTwoHoldsAreToldApartByTheHold() {
        for (String hold : List.of("h-1", "h-2")) {
            wallet.hold(hold, BUYER, SELLER, "3.00");
            wallet.carryAll();
            has(wallet.onHold("capture", hold, BUYER, "c", "description", "tea"), "SUCCEEDED");
            wallet.carryAll();
        }
        has(reverse("c", "r-1"), "invalid-field hold_id");
        has(reverse("c", "r-1", "hold_id", "h-2"), "SUCCEEDED");
        has(reverse("c", "r-2", "hold_id", "h-2"), "reversal-exceeds-original");
        has(find("c", BUYER, "hold_id", "h-1"), "'reversed':'0.00'", "'description':'tea'", "'hold_id':'h-1'");
        has(wallet.read(SELLER, "/statement"), "'transaction_id':'c','counterparty':'" + BUYER, "'description':'tea'");
    }

    @Test
    void aValueDateOrADateInMetadataMovesAnEntryOfTheJournal() {
        Map<String, String> dated = Map.of("date", "2019-01-01");
        wallet.writeDetails(false);
        wallet.transfer("old", "bank", BUYER, "1.00", "metadata", dated);
        wallet.writeDetails(true);
        wallet.transfer("new", "bank", BUYER, "1.00", "metadata", dated, "description", "rent");
        wallet.transfer("dated", "bank", BUYER, "1.00", "metadata", dated, "value_date", "2020-02-02");
        String journal = wallet.call("GET /v1/audit/journal", Map.of()).replaceAll("\\([0-9:]+\\) ", "");
        has(journal, "2019-01-01 old  ; booked:2027", "2019-01-01 new | rent", "2020-02-02 dated  ; booked:2027");
        has(wallet.transfer("old", "bank", BUYER, "1.00", "metadata", dated, "value_date", "2019-01-01"), "SUCCEEDED");
        has(
                wallet.transfer("dated", "bank", BUYER, "1.00", "metadata", dated, "value_date", "2020-02-03"),
                "'differs':['value_date']");
    }

    @Test
    void openHoldsAreListedInPages() {
        for (int i = 0; i < 8; i++) {
            wallet.hold("h-" + i, in(1 + i % 2), "", "1.00");
        }
        wallet.onHold("void", "h-0", BUYER, "v");
        assertEquals(List.of("h-2", "h-4", "h-6"), holds(Map.of("account_id", BUYER)));
        assertEquals(7, holds(Map.of()).size());
    }

    @Test
    void aTransferIsFoundByItsIdAloneAndAFreezeTellsItsReason() {
        wallet.act(SELLER, "freeze", "direction", "credit", "reason", "audit");
        wallet.transfer("t", BUYER, SELLER, "1.00");
        wallet.carryAll();
        has(
                wallet.call("GET /v1/transfers", Map.of("transaction_id", "t")),
                "'transfers':[{'transaction_id':'t','status':'REJECTED'",
                "destination-frozen");
        has(
                wallet.call("GET /v1/transfers", Map.of("to", "2020-01-01T00:00:00Z")),
                "'transfers':[]",
                "'next_cursor':null");
        has(wallet.call("GET /v1/events", Map.of("types", "account.frozen", "account_id", SELLER)), "'reason':'audit'");
    }

    private List<String> holds(Map<String, Object> query) {
        List<String> ids = new ArrayList<>();
        Map<String, Object> fields = new HashMap<>(query);
        do {
            Map<String, Object> page =
                    Members.of(((Answer.Accepted) wallet.answer("GET /v1/holds", fields, "limit", "2")).document());
            ((List<?>) page.get("holds")).forEach(hold -> ids.add((String) ((Map<?, ?>) hold).get("hold_id")));
            fields.put("cursor", page.get("next_cursor"));
        } while (fields.get("cursor") != null);
        return ids.stream().sorted().toList();
    }

    private String find(String id, String from, Object... more) {
        return wallet.call(
                "GET /v1/transfers/{transaction_id}", Map.of("transaction_id", id, "from_account", from), more);
    }

    private String reverse(String original, String id, Object... more) {
        Map<String, Object> fields = Map.of("transfer_id", original, "from_account", BUYER, "transaction_id", id);
        wallet.call("POST /v1/transfers/{transfer_id}/reverse", fields, more);
        wallet.carryAll();
        return wallet.call("POST /v1/transfers/{transfer_id}/reverse", fields, more);
    }
}
