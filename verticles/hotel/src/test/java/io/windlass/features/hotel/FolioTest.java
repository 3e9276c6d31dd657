package io.windlass.features.hotel;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.feature.contract.JsonText;
import io.windlass.kernel.feature.contract.Seeds;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The lines and the payments of a stay of three nights at 100.00, with a fee of 15 %. */
class FolioTest {
    private Inn inn;

    private static void has(Answer answer, String... parts) {
        House.has(JsonText.of(answer), parts);
    }

    private void book(boolean isByCard, int refundPercent) {
        inn = new Inn(0);
        inn.commission(15);
        inn.policy(Map.of(2, refundPercent));
        inn.draft(5, 8, 1);
        pay(isByCard, inn::pay);
    }

    private void pay(boolean isByCard, Function<Object[], Answer> request) {
        Object[] payer = isByCard ? new Object[] {"return_url", Inn.URL} : new Object[] {"account_id", "ann"};
        Optional.ofNullable((String) Inn.members(request.apply(payer)).get("payment_id"))
                .ifPresent(inn::charge);
    }

    private void leaveOn(boolean isByCard, String id, int day) {
        pay(isByCard, payer -> inn.act("change", Inn.before(payer, "change_id", id, "check_out", Inn.day(day))));
    }

    private Answer credit(String id, String amount) {
        return inn.act("credits", "credit_id", id, "amount", amount, "reason", "noise");
    }

    private Answer voidCredit(String id) {
        return inn.client.call("POST /v1/reservations/{reservation_id}/credits/{credit_id}/void", inn.id, id);
    }

    private Answer reverse(String original, String payer, String id, String amount) {
        return inn.client.call(
                "POST /v1/transfers/{transfer_id}/reverse",
                original,
                "from_account",
                payer,
                "transaction_id",
                id,
                "amount",
                amount);
    }

    /** The money of the guest, the hotel and the platform once the stay is over. */
    private List<Long> parties() {
        inn.client.node.pass(Duration.ofDays(30));
        assertEquals(0, inn.folioSum());
        long commission =
                inn.client.call("GET /v1/accounts/{account_id}", "hotel:commission:USD") instanceof Answer.Accepted
                        ? inn.posted("hotel:commission:USD")
                        : 0;
        return List.of(
                inn.posted("ann") - Inn.MONEY + inn.posted("payments:provider:USD"),
                inn.posted("hotel:h1") + inn.posted("payments:payable:hotel:h1"),
                commission + inn.posted("payments:fees:USD"));
    }

    @Seeds(20)
    void theSameStoryByCardAndByWalletLeavesEachPartyTheSameMoney(long seed) {
        assertEquals(story(seed, true), story(seed, false));
    }

    private List<Long> story(long seed, boolean isByCard) {
        SplittableRandom random = new SplittableRandom(seed);
        book(isByCard, 25 * random.nextInt(5));
        for (int step = 0; step < 5; step++) {
            switch (random.nextInt(7)) {
                case 0, 1 -> credit("c" + step, Inn.text(1L + random.nextInt(9_999)));
                case 2, 3, 4 -> leaveOn(isByCard, "c" + step, 6 + random.nextInt(5));
                case 5 -> inn.commission(random.nextInt(30));
                default -> inn.rate("double", 5_000L + random.nextInt(9_999));
            }
        }
        if (random.nextBoolean()) {
            inn.act("cancel");
        }
        return parties();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCreditOutlastsANightThatIsAddedAndDropped(boolean isByCard) {
        book(isByCard, 100);
        credit("noise", "40.00");
        credit("noise", "40.00");
        leaveOn(isByCard, "a", 9);
        leaveOn(isByCard, "b", 8);

        has(inn.show(), "'balance':'0.00'", "'credit_id':'noise'");
        assertEquals(List.of(-26_000L, 22_100L, 3_900L), parties());
    }

    @ParameterizedTest
    @CsvSource({"100, 260.00, 0", "50, 110.00, -15000", "0, 0.00, -26000"})
    void aCreditCountsTowardsTheRefundOfACancellation(int percent, String refund, long spent) {
        book(false, percent);
        credit("noise", "40.00");

        has(inn.act("cancel", "dry_run", "true"), "'refund':'" + refund + "'");
        has(inn.act("cancel"), "'refund':'" + refund + "'");
        assertEquals(spent, parties().get(0));
    }

    @Test
    void creditsNeverExceedThePrice() {
        book(false, 100);
        credit("a", "299.00");

        has(credit("b", "1.01"), "invalid-field amount");
        has(credit("a", "1.00"), "idempotency-mismatch");
        has(voidCredit("b"), "credit-not-found");
    }

    @Test
    void aRefundInTheDashboardIsACreditThatTheDeskCanVoid() {
        book(true, 100);
        inn.simulate(inn.id + "-1", "dashboard_refund", "amount", "40.00");
        has(inn.show(), "'balance':'0.00'", "'kind':'refund'");

        voidCredit("refund-1");
        has(inn.show(), "'balance':'40.00'");
        inn.pay("account_id", "ann");
        assertEquals(-30_000, parties().get(0));
    }

    @Test
    void aReversalIsACreditAtOnceAndTheFeeFollows() {
        book(false, 100);
        reverse(inn.id + "-1", "ann", "sorry", "100.00");

        has(inn.show(), "'balance':'0.00'", "'credit_id':'sorry'");
        assertEquals(List.of(-20_000L, 17_000L, 3_000L), parties());
    }

    @Test
    void aReversalThatIsUndoneAfterACancellationIsRefundedInstead() {
        book(false, 100);
        reverse(inn.id + "-1", "ann", "sorry", "100.00");
        inn.ok(
                "POST /v1/transfers",
                "from_account",
                "bank",
                "to_account",
                "hotel:h1",
                "amount",
                "9.00",
                "currency",
                "USD",
                "transaction_id",
                "own");
        inn.act("cancel");

        has(reverse("sorry", "hotel:h1", "undo", "100.00"), "SUCCEEDED");
        assertEquals(List.of(0L, 900L, 0L), parties());
    }

    @Test
    void aFreeUpgradeToACheaperTypeMovesNoMoney() {
        book(false, 100);
        inn.rate("suite", 8_000);

        has(
                inn.act("change", "change_id", "a", "room_type", "suite", "by", "hotel", "free_upgrade", true),
                "'difference':'0.00'");
    }

    @Test
    void aHotelAccountBelowZeroIsStuck() {
        book(false, 100);
        inn.ok(
                "POST /v1/transfers",
                "from_account",
                "hotel:h1",
                "to_account",
                "bank",
                "amount",
                "255.00",
                "currency",
                "USD",
                "transaction_id",
                "out");
        inn.act("cancel");

        has(inn.client.call("GET /v1/payments/stuck"), "'amount':'255.00'", "'account_id':'hotel:h1'");
    }

    @Test
    void withOlderTermsAccountsPayNoFee() {
        book(true, 100);
        inn.ok("POST /v1/sellers/{seller_id}/terms", "hotel:h1", "terms", "0.4.0");
        inn.ok("POST /v1/sellers/{seller_id}/close", "hotel:h1");
        leaveOn(false, "a", 9);

        assertEquals(10_000, inn.posted("hotel:h1"));
    }

    @Test
    void aForcedReversalOfTheFeeIsAnOpenEntryThatCanOnlyBeAccepted() {
        book(false, 100);
        has(reverse(inn.id + "-f1", "hotel:h1", "undo", "45.00"), "invalid-field force");
        inn.ok(
                "POST /v1/transfers/{transfer_id}/reverse",
                inn.id + "-f1",
                "from_account",
                "hotel:h1",
                "transaction_id",
                "undo",
                "force",
                true);

        Map<?, ?> entry = (Map<?, ?>)
                ((List<?>) inn.ok("GET /v1/psp/entries", "status", "OPEN").get("entries")).get(0);
        Object[] request = {"entry_id", entry.get("entry_id"), "reason", "agreed"};
        has(
                inn.client.call("POST /v1/psp/entries/assign", Inn.before(request, "seller_id", "hotel:h1")),
                "entry-without-money");
        has(inn.client.call("POST /v1/psp/entries/assign", Inn.before(request, "accept", true)), "ASSIGNED");
    }

    @Test
    void aMistakenRefundThroughPaymentsThatFailsCanBeWaived() {
        book(true, 100);
        String payment = inn.id + "-1";
        inn.ok(
                "POST /v1/payments/{payment_id}/refunds",
                payment,
                "refund_id",
                "oops",
                "order_id",
                payment,
                "amount",
                "300.00");
        inn.simulate(payment, "refund_fails", "refund_id", "oops");

        inn.ok("POST /v1/payments/{payment_id}/end-debt", payment, "resolution", "waived", "reason", "a mistake");
        assertEquals(List.of(-30_000L, 25_500L, 4_500L), parties());
    }

    @Test
    void voidingACreditStopsItsRefundThatWaits() {
        book(false, 100);
        inn.ok("POST /v1/accounts/{account_id}/freeze", "ann", "direction", "credit");
        credit("typo", "40.00");

        has(voidCredit("typo"), "'status':'PAID'");
        inn.ok("POST /v1/accounts/{account_id}/unfreeze", "ann");
        assertEquals(List.of(-30_000L, 25_500L, 4_500L), parties());
    }

    @ParameterizedTest
    @CsvSource({"refunds_fail, refunds_succeed", "dispute_opens, dispute_won"})
    void voidingACreditStopsItsRefundToACard(String obstacle, String end) {
        book(true, 100);
        inn.simulate(inn.id + "-1", obstacle);
        credit("typo", "40.00");

        voidCredit("typo");
        inn.simulate(inn.id + "-1", end);
        has(inn.client.call("GET /v1/reservations/{reservation_id}/folio", inn.id), "'balance':'0.00'");
        assertEquals(List.of(-30_000L, 25_500L, 4_500L), parties());
    }

    @Test
    void theSellersStatementHasTheOpenHoldsOfBothAccountsInAnyPeriod() {
        book(false, 100);
        for (String account : List.of("hotel:h1", "payments:payable:hotel:h1")) {
            inn.ok(
                    "POST /v1/holds",
                    "transaction_id",
                    "reserve",
                    "from_account",
                    account,
                    "amount",
                    "7.00",
                    "currency",
                    "USD");
        }

        String time = "2027-01-01T00:00:00Z";
        String line = "'lines':[{'transaction_id':'reserve','kind':'hold','amount':'-7.00','counterparty':null";
        has(
                inn.client.call("GET /v1/sellers/{seller_id}/statement", "hotel:h1", "from", time, "to", time),
                "'account_id':'hotel:h1'," + line,
                "'account_id':'payments:payable:hotel:h1'," + line);
    }
}
