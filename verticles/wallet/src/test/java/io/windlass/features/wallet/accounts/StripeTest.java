package io.windlass.features.wallet.accounts;

import static io.windlass.features.wallet.PartitionedWallet.has;
import static io.windlass.features.wallet.PartitionedWallet.home;
import static io.windlass.features.wallet.PartitionedWallet.in;
import static io.windlass.features.wallet.PartitionedWallet.order;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.windlass.features.wallet.PartitionedWallet;
import io.windlass.features.wallet.holds.LegSamples;
import io.windlass.features.wallet.ledger.Stripes;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.feature.contract.JsonText;
import io.windlass.kernel.feature.contract.Members;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** External and system accounts with a stripe in each of four partitions. */
class StripeTest {
    private static final String FIND = "GET /v1/transfers/{transaction_id}";
    private static final String STALE = JsonText.of(SharedTable.STALE);

    private final PartitionedWallet wallet = new PartitionedWallet().funded();

    @Test
    void moneyInAndOutStaysInThePartitionOfTheCustomer() {
        for (int partition = 1; partition <= 4; partition++) {
            String paid = wallet.transfer("in-" + partition, "bank", in(partition), "5.00");
            String back = wallet.transfer("out", in(partition), "bank", "1.00");
            has(paid, "DONE", "'position':'" + partition + ":", "'to_balance':'15.00'");
            has(back, "DONE", "'from_balance':'14.00'");
            assertFalse(paid.contains("from_balance") || back.contains("to_balance"));
        }
        has(wallet.read("bank", ""), "'posted':'-56.00'", "'version':13", "'stripes':4");
        has(wallet.open("bank", "external"), "DONE", "'posted':'-56.00'");
        has(wallet.call("POST /v1/balances/query", Map.of("accounts", List.of("bank"))), "'posted':'-56.00'");
        has(
                wallet.call("GET /v1/accounts", Map.of("prefix", "b", "limit", "1")),
                "'posted':'-56.00'",
                "'next_cursor':null");
    }

    @Test
    void anAccountThatWasOpenedInOnePartitionStaysThere() {
        wallet.open("old", "external", "striped", false);

        assertFalse(wallet.open("old", "external").contains("stripes"));
        has(wallet.transfer("t", "old", in(home("old")), "1.00"), "'from_balance':'-1.00'");
        has(wallet.open(in(2), "external"), "account-exists-different");
        has(wallet.open("bank", "customer"), "account-exists-different");
    }

    @Test
    void theOpeningOfAStripedAccountCanBeRepeatedAfterAChangeAndASplit() {
        wallet.act("bank", "metadata", "metadata", Map.of("team", "red"));
        wallet.split();

        has(wallet.open("bank", "external"), "DONE", "'team':'red'");
    }

    @Test
    void aChoiceOfStripesThatComesTooLateIsRefused() {
        wallet.open("old", "external", "striped", false);
        wallet.split();

        has(wallet.open("old", "external", "striped", true), "account-exists-different", "'striped'");
        has(wallet.open("bank", "external", "striped", false), "account-exists-different", "'striped'");
        has(wallet.open("old", "external", "striped", false), "DONE");
        has(wallet.open("bank", "external", "striped", true), "DONE", "'stripes':8");
    }

    @Test
    void aWishForStripesBeyondTheirLimitIsRefused() {
        PartitionedWallet two = new PartitionedWallet(2);
        for (int i = 0; i < Stripes.COUNT_MAX; i++) {
            two.open("bank" + i, "external");
        }

        has(two.open("late", "external", "striped", true), "invalid-field striped");
        has(two.open("bank0", "external", "striped", true), "DONE", "'stripes':2");
        has(two.open("late", "external"), "CREATED");
    }

    @Test
    void theSumMayLeave64Bits() {
        wallet.transfer("t-1", "bank", in(1), "90000000000000000.00");
        wallet.transfer("t-2", "bank", in(2), "90000000000000000.00");

        wallet.stands("bank", "-180000000000000040.00", "0.00", "0.00");
    }

    @Test
    void anEdgeThatDoesNotKnowTheStripesExecutesNothingInTheWrongPartition() {
        wallet.stopLearning();
        wallet.open("fees", "system");
        String elsewhere = in(home("fees") % 4 + 1);

        assertEquals(STALE, wallet.transfer("t", "fees", elsewhere, "1.00"));
        assertEquals(STALE, wallet.transfer("t", "fees", elsewhere, "1.00", "strategy", "tcc"));
        assertEquals(STALE, wallet.transfer(elsewhere, "bank", "fees", "1.00"));
        assertEquals(STALE, wallet.read("fees", "/balance"));
        assertEquals(STALE, wallet.act("fees", "close"));
    }

    @Test
    void aRequestThatAnEdgeHasMisroutedSucceedsWhenItIsRepeated() {
        wallet.stopLearning();
        wallet.open("fees", "system");
        wallet.open("till", "external");
        List<Supplier<String>> requests = new ArrayList<>();
        for (int partition = 1; partition <= 4; partition++) {
            String id = in(partition);
            Object[] legs = {leg("till", id), leg(in(partition % 4 + 1), "bank")};
            requests.add(() -> wallet.transfer(id, "bank", "fees", "1.00"));
            requests.add(() -> wallet.finish("g-" + id, legs));
        }
        assertEquals(
                6, requests.stream().map(Supplier::get).filter(STALE::equals).count());

        wallet.learn();

        requests.forEach(request -> has(request.get(), "DONE"));
        wallet.stands("fees", "4.00", "0.00", "0.00");
        wallet.stands("till", "-4.00", "0.00", "0.00");
        wallet.checkRest();
    }

    private static Map<String, Object> leg(String from, String to) {
        return Map.of("from_account", from, "to_account", to, "amount", "1.00", "currency", "USD");
    }

    @Test
    void anIdPaysOnceWhicheverPartitionItsReceiverIsIn() {
        for (int first = 1; first <= 4; first++) {
            String id = "t-" + first;
            String paid = wallet.transfer(id, "bank", in(first), "2.00");
            for (int again = 1; again <= 4; again++) {
                has(wallet.transfer(id, "bank", in(again), "2.00"), again == first ? paid : "'differs':['to_account']");
            }
            has(wallet.hold(id, "bank", in(first), "2.00"), "idempotency-mismatch");
            has(wallet.call(FIND, Map.of("transaction_id", id, "from_account", "bank")), "'to_account':'" + in(first));
        }
        wallet.stands("bank", "-48.00", "0.00", "0.00");
    }

    @Test
    void theIdsThatFormat2HasStoredStayRecognised() {
        wallet.writeDetails(false);
        wallet.open("old", "external");
        String paid = wallet.transfer("t", "old", in(2), "2.00");
        wallet.transfer("twice", "old", in(2), "1.00");
        String second = wallet.transfer("twice", "old", in(3), "3.00");
        wallet.writeDetails(true);
        for (int again = 1; again <= 4; again++) {
            has(wallet.transfer("t", "old", in(again), "2.00"), again == 2 ? paid : "idempotency-mismatch");
        }
        assertEquals(second, wallet.transfer("twice", "old", in(3), "3.00"));
        Map<String, Object> id = Map.of("transaction_id", "twice", "from_account", "old");
        has(wallet.call(FIND, id), "invalid-field to_account");
        has(wallet.call(FIND, id, "to_account", in(3)), "'amount':'3.00'");
        wallet.stands("old", "-6.00", "0.00", "0.00");
    }

    @Test
    void reversalsAreBoundedAndLinkedWhicheverSideIsStriped() {
        wallet.open("fees", "system");
        for (List<String> pair : List.of(List.of("bank", in(2)), List.of(in(3), "bank"), List.of("fees", "bank"))) {
            wallet.transfer("t", pair.get(0), pair.get(1), "4.00");
            for (int i = 1; i <= 5; i++) {
                String back = wallet.call(
                        "POST /v1/transfers/{transfer_id}/reverse",
                        Map.of(
                                "transfer_id",
                                "t",
                                "from_account",
                                pair.get(0),
                                "amount",
                                "1.00",
                                "transaction_id",
                                pair.get(0) + i));
                has(back, i <= 4 ? "DONE" : "reversal-exceeds-original");
            }
            has(wallet.call(FIND, Map.of("transaction_id", "t", "from_account", pair.get(0))), "'reversed':'4.00'");
        }
        wallet.stands("bank", "-40.00", "0.00", "0.00");
    }

    @Test
    void aGroupOfOneCustomerWithStripedAccountsIsLocal() {
        wallet.open("fees", "system");
        for (int partition = 1; partition <= 4; partition++) {
            List<?> legs = List.of(
                    LegSamples.transfer("bank", in(partition), "5.00"),
                    LegSamples.transfer(in(partition), "fees", "15.00"));
            has(
                    wallet.call("POST /v1/transfers/group", Map.of("transaction_id", "g" + partition, "legs", legs)),
                    "DONE");
        }
        wallet.stands("fees", "60.00", "0.00", "0.00");
    }

    @Test
    void holdsPayStripedAccountsAndArePaidByThem() {
        for (int partition = 1; partition <= 4; partition++) {
            has(wallet.call("POST /v1/holds", order("h", in(partition), "bank", "1.00")), "CREATED");
            wallet.call("POST /v1/holds", order("h-" + partition, "bank", in(partition), "2.00"));
        }
        wallet.carryAll();
        wallet.stands("bank", "-40.00", "8.00", "4.00");

        String capture = "POST /v1/holds/{hold_id}/capture";
        for (int partition = 1; partition <= 4; partition++) {
            wallet.call(capture, Map.of("hold_id", "h", "from_account", in(partition), "transaction_id", "c"));
            wallet.call(capture, Map.of("hold_id", "h-" + partition, "from_account", "bank", "transaction_id", "c"));
        }
        wallet.stands("bank", "-44.00", "0.00", "0.00");
    }

    @Test
    void aFreezeStopsEveryStripe() {
        has(wallet.act("bank", "freeze", "direction", "debit", "if_version", 2L), "version-mismatch", "'version':5");
        has(wallet.act("bank", "freeze", "direction", "debit", "if_version", 5L), "FROZEN_DEBIT", "'posted':'-40.00'");
        for (int partition = 1; partition <= 4; partition++) {
            has(wallet.transfer("t-1-" + partition, "bank", in(partition), "1.00"), "source-frozen");
        }
        wallet.act("bank", "unfreeze");
        for (int partition = 1; partition <= 4; partition++) {
            has(wallet.transfer("t-2-" + partition, "bank", in(partition), "1.00"), "DONE");
        }
    }

    @Test
    void anAccountClosesWhenItsStripesAddUpToZero() {
        wallet.open("fees", "system");
        wallet.transfer("t-1", in(1), "fees", "1.00");
        has(wallet.act("fees", "close"), "account-not-empty");
        wallet.transfer("t-2", "fees", in(2), "1.00");

        has(wallet.act("fees", "close"), "CLOSED", "'posted':'0.00'");

        for (int partition = 1; partition <= 4; partition++) {
            has(wallet.transfer("t-3", in(partition), "fees", "1.00"), "destination-closed");
        }
    }

    @Test
    void aTransferThatOvertakesAClosingKeepsTheAccountOpen() {
        wallet.open("fees", "system");
        wallet.submit(home("fees"), new AccountCommand.CloseAccount(new AccountCommand.Target(0, 0, "fees")));

        has(wallet.transfer("t", in(home("fees") % 4 + 1), "fees", "1.00"), "DONE");
        wallet.carryAll();

        has(wallet.read("fees", ""), "'state':'OPEN'", "'posted':'1.00'");
    }

    @Test
    void theStatementAndPastBalancesAddUpAllStripes() {
        for (int i = 0; i < 300; i++) {
            wallet.pass(Duration.ofSeconds(1));
            wallet.transfer("t-" + i, "bank", in(i < 150 ? 2 : 1 + i * i % 7 % 4), "10.00");
        }

        List<Map<?, ?>> rows = statement("asc");

        assertEquals(305, rows.size());
        for (int i = 0; i < rows.size(); i++) {
            String balance = -10 * i + ".00";
            Object position = rows.get(i).get("position");
            assertEquals(balance, rows.get(i).get("balance_after"));
            has(
                    wallet.read("bank", "/explain", "at_position", position),
                    "'posted':'" + balance,
                    "'event':{'position':'" + position);
        }
        Collections.reverse(rows);
        assertEquals(rows, statement("desc"));
    }

    private List<Map<?, ?>> statement(String order) {
        List<Map<?, ?>> rows = new ArrayList<>();
        Map<String, Object> fields = new HashMap<>(Map.of("account_id", "bank", "limit", "7", "order", order));
        do {
            Answer answer = wallet.answer("GET /v1/accounts/{account_id}/statement", fields);
            Map<String, Object> page = Members.of(((Answer.Accepted) answer).document());
            ((List<?>) page.get("rows")).forEach(row -> rows.add((Map<?, ?>) row));
            fields.put("cursor", page.get("next_cursor"));
        } while (fields.get("cursor") != null);
        return rows;
    }
}
