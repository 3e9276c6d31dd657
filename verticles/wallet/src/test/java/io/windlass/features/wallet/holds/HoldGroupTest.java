package io.windlass.features.wallet.holds;

import static io.windlass.features.wallet.PartitionedWallet.has;
import static io.windlass.features.wallet.PartitionedWallet.in;
import static io.windlass.features.wallet.holds.LegSamples.capture;
import static io.windlass.features.wallet.holds.LegSamples.hold;
import static io.windlass.features.wallet.holds.LegSamples.release;
import static io.windlass.features.wallet.holds.LegSamples.transfer;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.windlass.features.wallet.PartitionedWallet;
import io.windlass.features.wallet.WalletFeature;
import io.windlass.features.wallet.WalletFixture;
import io.windlass.features.wallet.WalletState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Groups whose legs place, capture and void holds. Every customer starts with 10.00. */
class HoldGroupTest {
    private static final String TO = "to_account";
    private static final String AMOUNT = "amount";
    private static final String A = in(1);
    private static final String B = in(2);
    private static final String C = in(3);
    private static final String D = in(4);

    private final PartitionedWallet wallet = new PartitionedWallet().funded();

    @AfterEach
    void nothingStaysOpen() {
        wallet.checkRest();
    }

    @Test
    void legsInOnePartitionMoveInOneEventAndSeeEachOther() {
        String shop = A + ":shop";
        wallet.open(shop, "customer", "affinity", true);
        wallet.hold("old", A, "", "10.00");
        int logged = wallet.at(1).log().size();

        has(
                wallet.group(
                        "g",
                        release("old", A),
                        hold("new", A, "9.00", TO, shop),
                        capture("new", A, AMOUNT, "4.00"),
                        transfer(shop, "bank", "1.00")),
                "DONE {'status':'SUCCEEDED','transaction_id':'g'");

        assertEquals(logged + 3, wallet.at(1).log().size(), "the claims for payer and hold, and the group");
        wallet.stands(A, "6.00", "5.00", "0.00");
        wallet.stands(shop, "3.00", "0.00", "5.00");
        has(wallet.findHold("old", A), "'status':'VOIDED'");
        has(wallet.findHold("new", A), "'status':'HELD'", "'captured':'4.00','remaining':'5.00'");
        has(
                wallet.call("GET /v1/events", Map.of(), "types", "HoldGroupMoved"),
                "'holds':[{'hold_id':'old','status':'VOIDED'",
                "{'hold_id':'new','status':'HELD'");
        has(wallet.onHold("capture", "new", A, "c"), "'to_balance':'8.00'");
    }

    @Test
    void everyKindOfLegWorksAcrossPartitions() {
        wallet.hold("named", B, C, "4.00");
        wallet.hold("open", C, "", "6.00");
        wallet.hold("gone", D, A, "7.00");
        wallet.carryAll();

        String done = wallet.finish(
                "g",
                transfer(A, B, "1.00"),
                capture("named", B, AMOUNT, "3.00", "final", true),
                capture("open", C, TO, A),
                release("gone", D),
                hold("new", D, "10.00", TO, B));

        has(done, "DONE");
        wallet.stands(A, "15.00", "0.00", "0.00");
        wallet.stands(B, "8.00", "0.00", "10.00");
        wallet.stands(C, "7.00", "0.00", "0.00");
        wallet.stands(D, "10.00", "10.00", "0.00");
        has(wallet.findHold("named", B), "'status':'CAPTURED'", "'captured':'3.00'");
        has(wallet.onHold("void", "gone", D, "v"), "hold-already-voided");
        has(wallet.onHold("capture", "new", D, "c"), "DONE");
        wallet.carryAll();
        wallet.stands(B, "18.00", "0.00", "0.00");
    }

    /** T39, with each kind of refusal in each position and each partition. */
    @Test
    void aFailingLegIsNamedAndNothingRemainsOfTheOthers() {
        wallet.hold("h", B, "", "4.00");
        wallet.hold("v", C, D, "2.00");
        wallet.hold("far", D, A, "1.00");
        wallet.carryAll();
        Map<String, Map<String, Object>> broken = new TreeMap<>();
        broken.put("insufficient-funds", hold("x", A, "10.01"));
        broken.put("destination-not-found", hold("x", C, "1.00", TO, B + ":ghost"));
        broken.put("hold-not-found", release("x", B));
        broken.put("hold-id-used", hold("far", D, "1.00"));
        broken.put("capture-exceeds-hold", capture("far", D, AMOUNT, "1.01"));
        broken.put("currency-mismatch", capture("far", D, AMOUNT, "0.001"));
        broken.put("hold-for-another-account", capture("far", D, TO, B));
        broken.forEach((code, leg) -> {
            for (int index = 0; index <= 3; index++) {
                List<Object> legs =
                        new ArrayList<>(List.of(hold("n", A, "1.00", TO, C), capture("h", B, TO, D), release("v", C)));
                legs.add(index, leg);
                has(wallet.finish(code + index, legs.toArray()), code, "'leg':" + index);
            }
        });

        wallet.stands(A, "10.00", "0.00", "1.00");
        wallet.stands(B, "10.00", "4.00", "0.00");
        wallet.stands(C, "10.00", "2.00", "0.00");
        wallet.stands(D, "10.00", "1.00", "2.00");
        has(wallet.findHold("n", A), "hold-not-found");
        has(wallet.finish("g", hold("n", A, "1.00", TO, C), release("v", C)), "DONE");
    }

    /** T42: the try came first. */
    @Test
    void aHoldThatExpiresAfterItsTryIsCaptured() {
        wallet.hold("h", B, C, "4.00", "expires_in", 1L);
        wallet.carryAll();
        Object[] legs = {transfer(A, D, "1.00"), capture("h", B, AMOUNT, "3.00")};
        wallet.group("g", legs);
        wallet.carry(1, 2);

        wallet.pass(Duration.ofHours(1));
        wallet.stands(B, "10.00", "4.00", "0.00");
        has(wallet.finish("g", legs), "DONE");

        has(wallet.onHold("capture", "h", B, "c"), "hold-expired");
        wallet.pass(Duration.ZERO);
        wallet.carryAll();
        wallet.stands(B, "7.00", "0.00", "0.00");
        wallet.stands(C, "13.00", "0.00", "0.00");
        has(wallet.findHold("h", B), "'status':'EXPIRED'", "'captured':'3.00'");
    }

    /** T42: the expiry came first, whether or not its event is logged. */
    @Test
    void aHoldThatExpiresBeforeItsTryFailsTheGroup() {
        wallet.hold("h", B, "", "4.00", "expires_in", 1L);
        Object[] legs = {transfer(A, D, "1.00"), capture("h", B, TO, C)};
        wallet.group("g-1", legs);
        // A frame takes a millisecond, and nothing that is due is submitted.
        for (int frame = 0; frame < 1_000; frame++) {
            wallet.at(2).commitAll();
        }
        wallet.stands(B, "10.00", "4.00", "0.00");
        has(wallet.finish("g-1", legs), "hold-expired", "'leg':1");

        wallet.pass(Duration.ZERO);

        has(wallet.finish("g-2", legs), "hold-expired", "'leg':1");
        wallet.stands(A, "10.00", "0.00", "0.00");
        wallet.stands(B, "10.00", "0.00", "0.00");
    }

    /** T42: the group fails for another reason. */
    @Test
    void aHoldWhoseGroupIsCancelledExpiresAfterwards() {
        wallet.hold("h", A, "", "4.00", "expires_in", 1L);
        Object[] legs = {capture("h", A, TO, "bank"), transfer(B, C, "11.00")};
        wallet.group("g", legs);
        wallet.pass(Duration.ofHours(1));

        has(wallet.finish("g", legs), "insufficient-funds", "'available':'10.00'");

        wallet.pass(Duration.ZERO);
        wallet.stands(A, "10.00", "0.00", "0.00");
    }

    @Test
    void nobodyElseGetsTheHoldsOfAnOpenGroup() {
        wallet.hold("h", A, "", "4.00");
        Object[] legs = {release("h", A), hold("n", A, "10.00"), transfer(B, C, "1.00")};
        has(wallet.group("g", legs), "PENDING");

        wallet.stands(A, "10.00", "10.00", "0.00");
        has(wallet.findHold("h", A), "'status':'HELD'");
        has(wallet.findHold("n", A), "'status':'PENDING'");
        has(wallet.onHold("capture", "h", A, "c", TO, "bank"), "OVERLOADED");
        has(wallet.onHold("void", "n", A, "v"), "OVERLOADED");
        has(wallet.hold("n", A, "", "1.00"), "'differs':['operation']");
        has(wallet.group("other", release("h", A), release("n", A)), "hold-in-use");
        has(wallet.call("GET /v1/audit/in-transit", Map.of()), "'total':2");
        has(phases("g"), "'partition':'2','phase':'try','state':'PENDING'");

        has(wallet.finish("g", legs), "DONE");
        has(phases("g"), "'partition':'3','phase':'confirm','state':'CONFIRMED'");
        has(wallet.hold("n", A, "", "1.00"), "'differs':['operation']");
    }

    @Test
    void groupsThatCaptureFromOneHoldElsewhereTakeTurns() {
        wallet.hold("h", B, "", "3.00");
        Object[] legs = {transfer(A, C, "1.00"), capture("h", B, TO, C, AMOUNT, "1.00")};
        List<String> ids = List.of("g1", "g2", "g3");
        ids.forEach(id -> has(wallet.group(id, legs), "PENDING"));

        wallet.carryAll();

        ids.forEach(id -> has(wallet.group(id, legs), "SUCCEEDED"));
        wallet.stands(C, "16.00", "0.00", "0.00");
    }

    @Test
    void aGroupWaitsForItsHoldAsLongAsTheQueueMoves() {
        wallet.hold("h", B, "", "8.00");
        Object[] legs = {transfer(A, "bank", "1.00"), capture("h", B, TO, "bank", AMOUNT, "1.00")};
        List<String> ids = List.of("g1", "g2", "g3", "g4", "g5", "g6", "g7", "g8");
        ids.forEach(id -> has(wallet.group(id, legs), "PENDING"));

        for (int turn = 0; turn < ids.size(); turn++) {
            wallet.carry(1, 2);
            wallet.pass(Duration.ofSeconds(2));
            wallet.carry(2, 1);
        }
        wallet.carryAll();

        ids.forEach(id -> has(wallet.group(id, legs), "SUCCEEDED"));
    }

    @Test
    void aNewGroupLetsAWaitingTryHaveItsHoldFirst() {
        List.of(A, B).forEach(payer -> wallet.hold("h", payer, "bank", "5.00"));
        wallet.group("there", capture("h", A), capture("h", B));
        wallet.group("back", capture("h", B), capture("h", A));
        wallet.carry(1, 2);
        WalletState state = new WalletState(wallet.at(2).tables().committed());
        HoldGroup back = Holds.of(state).openGroups().findFirst().orElseThrow();
        var again = new HoldGroupEvent.HoldGroupBegun(back, back.first(), LegsReserved.NONE);

        BooleanSupplier waits = new WalletFeature()
                .obstacle(back, again, state, state, Set.of())
                .orElseThrow();

        wallet.carryAll();
        assertFalse(waits.getAsBoolean());
    }

    @Test
    void aCaptureMayReachTheReceiverBeforeTheConfirmOfItsHold() {
        wallet.group("g", transfer(A, "bank", "1.00"), hold("h", B, "4.00", TO, C));
        for (int other : List.of(2, 3)) {
            wallet.carry(1, other);
            wallet.carry(other, 1);
        }
        wallet.carry(1, 2);

        has(wallet.onHold("capture", "h", B, "c"), "DONE");
        wallet.carry(2, 3);
        wallet.stands(C, "14.00", "0.00", "0.00");

        wallet.carryAll();
        wallet.stands(C, "14.00", "0.00", "0.00");
    }

    @Test
    void anAccountThatMoneyOnlyPassesThroughMayBeClosedBeforeTheConfirm() {
        String via = A + ":via";
        wallet.open(via, "customer", "affinity", true);
        Object[] legs = {transfer(A, via, "2.00"), transfer(via, B, "2.00"), hold("h", C, "1.00")};
        wallet.group("g", legs);
        String closed = wallet.act(via, "close");

        has(wallet.finish("g", legs), "DONE");

        has(closed, "'state':'CLOSED'");
        assertEquals(closed, wallet.read(via, ""));
        wallet.stands(B, "12.00", "0.00", "0.00");
    }

    @Test
    void anIdHasOneOutcome() {
        wallet.hold("h", A, "", "4.00");
        String first = wallet.finish("g", capture("h", A, TO, B, AMOUNT, "1.0"), hold("n", C, "1"));

        assertEquals(first, wallet.group("g", capture("h", A, TO, B, AMOUNT, "1.00"), hold("n", C, "1.00")));
        has(wallet.group("g", capture("h", A, TO, B), hold("n", C, "1")), "'differs':['legs']");
        has(wallet.group("g", transfer(A, B, "1"), transfer(A, C, "1")), "'differs':['legs']");
        has(wallet.transfer("g", A, B, "1.00"), "'differs':['operation']");
        has(wallet.findHold("g", A), "hold-not-found");
        wallet.stands(B, "11.00", "0.00", "0.00");
    }

    @Test
    void statementsTheJournalAndPastTrialBalancesShowTheMoney() {
        wallet.hold("h", A, "", "4.00");
        wallet.hold("far", B, D, "2.00");
        wallet.carryAll();
        String before = wallet.call("GET /v1/audit/trial-balance", Map.of());

        wallet.finish("g-1", capture("h", A, TO, C), hold("n", D, "1.00"));
        wallet.finish("g-2", capture("far", B), transfer(B, "bank", "1.00"));

        String row = "'transaction_id':'g-1','counterparty':'%s','amount':'4.00','direction':'%s'";
        has(wallet.read(A, "/statement"), row.formatted(C, "debit"));
        has(wallet.read(C, "/statement"), row.formatted(A, "credit"));
        has(
                wallet.call("GET /v1/audit/journal", Map.of()),
                "g-1\\u000a    %transit  -4.00 USD\\u000a    " + C + "  4.00 USD",
                "g-2\\u000a    " + B + "  -2.00 USD",
                "g-2\\u000a    " + B + "  -1.00 USD");
        has(wallet.call("GET /v1/events", Map.of(), "types", "PartEnded"), "'posted':'14.00'");
        String cut = before.replaceAll(".*\"cut\":\"([^\"]+)\".*", "$1");
        assertEquals(before, wallet.call("GET /v1/audit/trial-balance", Map.of("cut", cut)));
    }

    @Test
    void theLargestGroupFitsIntoRowsAndMessages() {
        String from = B + ":" + "x".repeat(256 - B.length() - 1);
        String to = C + ":" + "x".repeat(256 - C.length() - 1);
        wallet.open(from, "system", "affinity", true);
        wallet.open(to, "system", "affinity", true);
        Object[] legs = new Object[64];
        Arrays.setAll(legs, i -> hold((10 + i) + "h".repeat(254), from, "1.00", TO, to));

        has(wallet.finish("g".repeat(256), legs), "DONE");

        wallet.stands(to, "0.00", "0.00", "64.00");
    }

    @Test
    void malformedLegsAreRefusedBeforeTheLog() {
        WalletFixture one = new WalletFixture();
        Map<Object, String> codes = new LinkedHashMap<>();
        codes.put(Map.of("op", "reverse"), "invalid-field legs/1");
        codes.put(Map.of("op", "void", "from_account", A), "invalid-field legs/1/hold_id");
        codes.put(hold("g", A, "1.00"), "invalid-field legs");
        codes.put(hold("h", A, "1.00", "expires_in", -1L), "invalid-field legs/1/expires_in");
        codes.put(hold("h", A, "1.001"), "amount-scale legs");
        codes.put(capture("h", A, AMOUNT, "0.0"), "amount-not-positive legs");
        codes.put(capture("h", A, TO, A), "same-account legs");
        codes.forEach((leg, code) -> assertEquals(
                code,
                one.call(
                        "POST /v1/transfers/group",
                        "transaction_id",
                        "g",
                        "legs",
                        List.of(transfer(A, B, "1.00"), leg))));
    }

    private String phases(String id) {
        return wallet.call(
                "GET /v1/transfers/{transaction_id}/phases", Map.of("transaction_id", id, "from_account", A));
    }
}
