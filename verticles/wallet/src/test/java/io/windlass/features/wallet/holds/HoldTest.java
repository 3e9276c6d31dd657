package io.windlass.features.wallet.holds;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.wallet.PartitionedWallet;
import io.windlass.features.wallet.WalletFixture;
import io.windlass.features.wallet.ledger.Note;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.money.Currency;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HoldTest {
    private static final String AMOUNT = "amount";
    private static final String CAPTURE = "capture";
    private static final String VOID = "void";
    private static final long HOUR = 3_600;

    private final WalletFixture wallet = new WalletFixture();

    @BeforeEach
    void open() {
        wallet.withCustomers("10.00", "alice");
        wallet.openCustomer("shop");
    }

    @Test
    void aDepositIsHeldForYears() {
        PartitionedWallet one = new PartitionedWallet(1).funded();
        String payer = PartitionedWallet.in(1);
        one.hold("h", payer, "", "3.00", "expires_in", Duration.ofDays(3_650).toSeconds());

        one.pass(Duration.ofDays(3_649));
        one.stands(payer, "10.00", "3.00", "0.00");
        one.pass(Duration.ofDays(1));
        one.stands(payer, "10.00", "0.00", "0.00");
    }

    @Test
    void heldMoneyCannotBeSpentAndIsNotYetReceived() {
        String held = wallet.hold("h-1", "alice", "shop", "7.00", HOUR);
        assertStarts("CREATED {\"hold_id\":\"h-1\",\"status\":\"HELD\"", held);
        has(held, "\"remaining\":\"7.00\",\"expires_at\":\"2027-01-15T09:00:00");
        stands("alice", "10.00", "7.00", "0.00", "3.00");
        stands("shop", "0.00", "0.00", "7.00", "0.00");
        assertStarts("insufficient-funds", wallet.transfer("t-1", "alice", "bank", "3.01"));
        assertStarts("insufficient-funds", wallet.hold("h-2", "alice", "shop", "3.01", HOUR));
        assertStarts("insufficient-funds", wallet.transfer("t-2", "shop", "bank", "0.01"));
    }

    @Test
    void aHoldPaysInPartsUntilTheLastOne() {
        wallet.hold("h-1", "alice", "shop", "7.00", HOUR);
        String first = wallet.onHold(CAPTURE, "h-1", "alice", "c-1", AMOUNT, "4.00");
        assertStarts("DONE {\"status\":\"SUCCEEDED\",\"transaction_id\":\"c-1\"", first);
        has(first, "\"from_balance\":\"6.00\",\"to_balance\":\"4.00\"");
        has(first, "\"remaining\":\"3.00\"");
        stands("alice", "6.00", "3.00", "0.00", "3.00");
        stands("shop", "4.00", "0.00", "3.00", "4.00");
        wallet.onHold(CAPTURE, "h-1", "alice", "c-2", AMOUNT, "1.00", "final", true);
        stands("alice", "5.00", "0.00", "0.00", "5.00");
        stands("shop", "5.00", "0.00", "0.00", "5.00");
        String found = wallet.findHold("h-1", "alice");
        has(found, "\"status\":\"CAPTURED\"");
        has(found, "\"captured\":\"5.00\",\"remaining\":\"0.00\"");
        assertStarts("hold-already-captured", wallet.onHold(VOID, "h-1", "alice", "v-1"));
    }

    @Test
    void aCaptureWithoutAnAmountTakesTheRest() {
        wallet.hold("h-1", "alice", "", "7.00", HOUR);
        stands("shop", "0.00", "0.00", "0.00", "0.00");
        assertStarts("invalid-field", wallet.onHold(CAPTURE, "h-1", "alice", "c-1"));
        assertStarts("DONE", wallet.onHold(CAPTURE, "h-1", "alice", "c-1", "to_account", "shop"));
        stands("shop", "7.00", "0.00", "0.00", "7.00");
        has(wallet.findHold("h-1", "alice"), "\"status\":\"CAPTURED\"");
    }

    @Test
    void moreThanIsLeftCannotBeCaptured() {
        wallet.hold("h-1", "alice", "shop", "7.00", HOUR);
        wallet.onHold(CAPTURE, "h-1", "alice", "c-1", AMOUNT, "4.00");
        String more = wallet.onHold(CAPTURE, "h-1", "alice", "c-2", AMOUNT, "3.01");
        assertStarts("capture-exceeds-hold {\"instance\":\"/v1/holds/h-1?", more);
        has(more, "\"transaction_id\":\"c-2\",\"remaining\":\"3.00\"");
        stands("alice", "6.00", "3.00", "0.00", "3.00");
    }

    @Test
    void onlyTheReceiverOfAHoldGetsTheMoney() {
        wallet.openCustomer("other");
        wallet.hold("h-1", "alice", "shop", "7.00", HOUR);
        assertStarts("hold-for-another-account", wallet.onHold(CAPTURE, "h-1", "alice", "c-1", "to_account", "other"));
    }

    /** T14: a freeze does not stop the capture of a hold. */
    @Test
    void aFreezeBetweenHoldAndCaptureStopsNeitherCaptureNorVoid() {
        wallet.hold("h-1", "alice", "shop", "5.00", HOUR);
        wallet.hold("h-2", "alice", "shop", "5.00", HOUR);
        wallet.act("alice", "freeze", "direction", "both");
        wallet.act("shop", "freeze", "direction", "both");
        assertStarts("DONE", wallet.onHold(CAPTURE, "h-1", "alice", "c-1"));
        assertStarts("DONE", wallet.onHold(VOID, "h-2", "alice", "v-1"));
        stands("alice", "5.00", "0.00", "0.00", "5.00");
    }

    @Test
    void anAccountWithHeldOrIncomingMoneyCannotBeClosed() {
        wallet.hold("h-1", "alice", "shop", "10.00", HOUR);
        assertStarts("account-not-empty", wallet.act("shop", "close"));
        wallet.onHold(CAPTURE, "h-1", "alice", "c-1", AMOUNT, "9.00");
        assertStarts("account-not-empty", wallet.act("alice", "close"));
    }

    @Test
    void aVoidedHoldIsFreeAndStaysVoided() {
        wallet.hold("h-1", "alice", "shop", "7.00", HOUR);
        String gone = wallet.onHold(VOID, "h-1", "alice", "v-1");
        has(gone, "\"status\":\"VOIDED\"");
        assertEquals(gone, wallet.onHold(VOID, "h-1", "alice", "v-1"));
        stands("alice", "10.00", "0.00", "0.00", "10.00");
        stands("shop", "0.00", "0.00", "0.00", "0.00");
        assertStarts("hold-already-voided", wallet.onHold(VOID, "h-1", "alice", "v-2"));
        assertStarts("hold-already-voided", wallet.onHold(CAPTURE, "h-1", "alice", "c-1"));
        assertStarts("hold-not-found", wallet.onHold(CAPTURE, "h-9", "alice", "c-1"));
    }

    /** T43: exactly at, and one nanosecond before. */
    @Test
    void aDeadlineBelongsToWhatComesBehindIt() {
        Transfer order = Transfer.of(id("h-1"), 0, "alice", "shop", 1, 1);
        Hold hold = Hold.of(order, 1, new Moment(1, 1, 5));
        assertTrue(!hold.isOver(new Moment(1, 2, 1_000_000_004)));
        assertTrue(hold.isOver(new Moment(1, 2, 1_000_000_005)));
    }

    /** T43: a capture and the expiry agree on the nanosecond, also after a change of leader. */
    @Test
    void aCaptureAndTheExpiryNeverBothSucceed() {
        wallet.hold("h-1", "alice", "shop", "7.00", 1);
        HoldCommand.Target target = new HoldCommand.Target(0, "alice", id("h-1"));
        long end = Holds.of(wallet.state()).find(target.key()).orElseThrow().expiresAtNanos();
        HoldCommand capture = new HoldCommand.CaptureHold(target, id("c"), "", "", false, false, Note.NONE);
        for (long time = end - 1; time <= end + 1; time++) {
            Moment now = new Moment(1, wallet.logged() + 1L, time);
            assertEquals(time < end, capture.decide(wallet.state(), now) instanceof Outcome.Logged);
            assertEquals(
                    time >= end, new ExpireHold(target.key()).decide(wallet.state(), now) instanceof Outcome.Logged);
        }

        wallet.live().pass(Duration.ofSeconds(1).toNanos());
        wallet.live().drop();

        stands("alice", "10.00", "7.00", "0.00", "3.00");
        assertStarts("hold-expired", wallet.onHold(CAPTURE, "h-1", "alice", "c-1"));
        wallet.pass(Duration.ZERO);
        stands("alice", "10.00", "0.00", "0.00", "10.00");
    }

    @Test
    void anExpiredHoldPaysNothingAndItsMoneyIsFree() {
        wallet.hold("h-1", "alice", "shop", "7.00", 2);
        wallet.hold("h-2", "alice", "shop", "1.00", 0);
        wallet.onHold(CAPTURE, "h-1", "alice", "c-1", AMOUNT, "2.00");
        wallet.pass(Duration.ofSeconds(3));
        stands("alice", "8.00", "1.00", "0.00", "7.00");
        stands("shop", "2.00", "0.00", "1.00", "2.00");
        assertStarts("hold-expired", wallet.onHold(CAPTURE, "h-1", "alice", "c-2"));
        has(wallet.findHold("h-1", "alice"), "\"status\":\"EXPIRED\"");
        has(wallet.findHold("h-2", "alice"), "\"expires_at\":null");
    }

    /** T46. */
    @Test
    void anIdHasOneOutcomeHoweverTheAccountStandsLater() {
        // given a refusal, then money
        String refused = wallet.hold("h-1", "alice", "shop", "11.00", HOUR);
        assertStarts("insufficient-funds {\"instance\":\"/v1/holds/h-1?", refused);
        wallet.transfer("more", "bank", "alice", "5.00");
        // then it stays refused, and another body is told apart
        assertEquals(refused, wallet.hold("h-1", "alice", "shop", "11.00", HOUR));
        String other = wallet.hold("h-1", "alice", "shop", "12.00", 60);
        has(other, "\"differs\":[\"amount\",\"expires_in\"]");
        has(wallet.findHold("h-1", "alice"), "\"code\":\"insufficient-funds\"");
        // and the id of a hold is none of a transfer, or the other way round
        has(wallet.transfer("h-1", "alice", "shop", "11.00"), "\"differs\":[\"operation\"]");
        wallet.transfer("t-1", "alice", "shop", "1.00");
        has(wallet.hold("t-1", "alice", "shop", "1.00", HOUR), "\"differs\":[\"operation\"]");
        assertStarts("hold-not-found", wallet.findHold("t-1", "alice"));
    }

    @Test
    void theIdOfACaptureCountsForItsHold() {
        wallet.hold("h-1", "alice", "shop", "5.00", HOUR);
        wallet.hold("h-2", "alice", "shop", "5.00", HOUR);
        String first = wallet.onHold(CAPTURE, "h-1", "alice", "c-1", AMOUNT, "1.00");
        assertEquals(first, wallet.onHold(CAPTURE, "h-1", "alice", "c-1", AMOUNT, "1.0"));
        has(wallet.onHold(CAPTURE, "h-1", "alice", "c-1", AMOUNT, "2.00"), "\"differs\":[\"amount\"]");
        has(wallet.onHold(VOID, "h-1", "alice", "c-1"), "\"differs\":[\"operation\"]");
        assertStarts("DONE", wallet.onHold(CAPTURE, "h-2", "alice", "c-1", AMOUNT, "2.00"));
        stands("shop", "3.00", "0.00", "7.00", "3.00");
    }

    @Test
    void aHoldForAnotherPartitionIsAnnouncedThereAndPaysThere() {
        HoldAcross across = across("h-1", "7.00");
        assertStarts("PENDING", wallet.submit(across));
        has(wallet.findHold("h-1", "alice"), "\"status\":\"PENDING\"");
        wallet.carry();
        assertStarts("CREATED {\"hold_id\":\"h-1\",\"status\":\"HELD\"", wallet.submit(across));
        stands("alice", "10.00", "7.00", "0.00", "3.00");
        stands("shop", "0.00", "0.00", "7.00", "0.00");
        wallet.act("shop", "freeze", "direction", "both");
        wallet.onHold(CAPTURE, "h-1", "alice", "c-1", AMOUNT, "4.00");
        wallet.carry();
        stands("shop", "4.00", "0.00", "3.00", "4.00");
        wallet.onHold(CAPTURE, "h-1", "alice", "c-2", AMOUNT, "1.00", "final", true);
        wallet.carry();
        stands("alice", "5.00", "0.00", "0.00", "5.00");
        stands("shop", "5.00", "0.00", "0.00", "5.00");
        has(wallet.call("GET /v1/audit/trial-balance"), "\"balanced\":true");
    }

    @Test
    void aHoldThatAnotherPartitionRefusesKeepsNothing() {
        wallet.act("shop", "freeze", "direction", "credit");
        HoldAcross across = across("h-1", "7.00");
        wallet.submit(across);
        wallet.carry();
        stands("alice", "10.00", "0.00", "0.00", "10.00");
        assertStarts("destination-frozen", wallet.submit(across));
        has(wallet.findHold("h-1", "alice"), "\"status\":\"REJECTED\"");
        has(wallet.findHold("h-1", "alice"), "\"remaining\":\"0.00\"");
    }

    @Test
    void aHoldThatAnotherPartitionHasNotHeardOfPaysLater() {
        wallet.submit(across("h-1", "7.00"));
        has(wallet.call("GET /v1/audit/in-transit"), "\"transaction_id\":\"h-1\"");
        assertEquals("OVERLOADED", wallet.onHold(CAPTURE, "h-1", "alice", "c-1"));
        wallet.carry();
        has(wallet.call("GET /v1/audit/in-transit"), "\"total\":0");
        assertStarts("DONE", wallet.onHold(CAPTURE, "h-1", "alice", "c-1"));
        wallet.carry();
        stands("shop", "7.00", "0.00", "0.00", "7.00");
    }

    /** However long the other partition takes to answer. */
    @Test
    void theTimeOfAHoldCountsFromTheRequest() {
        String first = wallet.submit(across("h-1", "7.00"));
        wallet.submit(across("h-2", "1.00"));
        wallet.pass(Duration.ofMinutes(59));
        wallet.carry();
        String end = first.substring(first.indexOf("\"expires_at\""), first.indexOf("\"position"));
        has(wallet.findHold("h-1", "alice"), end);
        assertStarts("DONE", wallet.onHold(CAPTURE, "h-1", "alice", "c-1"));
        wallet.pass(Duration.ofMinutes(1));
        assertStarts("hold-expired", wallet.onHold(CAPTURE, "h-2", "alice", "c-1"));
        wallet.carry();
        stands("alice", "3.00", "0.00", "0.00", "3.00");
        stands("shop", "7.00", "0.00", "0.00", "7.00");
    }

    @Test
    void aStatementNamesTheCaptureThatHasPaid() {
        wallet.hold("h-1", "alice", "shop", "5.00", HOUR);
        wallet.onHold(CAPTURE, "h-1", "alice", "c-1", AMOUNT, "1.00");
        wallet.submit(across("h-2", "2.00"));
        wallet.carry();
        wallet.onHold(CAPTURE, "h-2", "alice", "c-2");
        wallet.carry();
        String shop = wallet.call("GET /v1/accounts/{account_id}/statement", "account_id", "shop");
        has(shop, "\"transaction_id\":\"c-1\",\"counterparty\":\"alice\",\"amount\":\"1.00\"");
        has(shop, "\"transaction_id\":\"c-2\",\"counterparty\":\"alice\",\"amount\":\"2.00\"");
    }

    @Test
    void whatIsLeftOfAHoldForAnotherPartitionIsFreeOnBothSides() {
        wallet.submit(across("h-1", "7.00"));
        wallet.carry();
        wallet.onHold(VOID, "h-1", "alice", "v-1");
        wallet.carry();
        stands("alice", "10.00", "0.00", "0.00", "10.00");
        stands("shop", "0.00", "0.00", "0.00", "0.00");
    }

    /** A hold as if the shop lived in another partition. */
    private HoldAcross across(String id, String amount) {
        Currency dollar = wallet.state().findCurrency("USD").orElseThrow();
        long units = Long.parseLong(amount.replace(".", ""));
        Transfer order = Transfer.of(id(id), 0, "alice", "shop", units, dollar.number());
        return new HoldAcross(new PlaceHold(order, HOUR), 1, true);
    }

    private static CommandId id(String words) {
        return CommandId.of(words);
    }

    private void stands(String account, String posted, String held, String incoming, String available) {
        String found = wallet.account(account);
        has(found, "\"posted\":\"" + posted + "\",\"held\":\"" + held + "\"");
        has(found, "\"incoming\":\"" + incoming + "\",\"available\":\"" + available + "\"");
    }

    private static void assertStarts(String start, String answer) {
        assertTrue(answer.startsWith(start), () -> answer + " instead of " + start);
    }

    private static void has(String answer, String part) {
        assertTrue(answer.contains(part), () -> answer + " lacks " + part);
    }
}
