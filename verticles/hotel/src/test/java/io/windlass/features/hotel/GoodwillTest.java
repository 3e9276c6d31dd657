package io.windlass.features.hotel;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.feature.contract.JsonText;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Money that a guest gets outside a stay of 300.00 counts towards its refunds. */
class GoodwillTest {
    private final Inn inn = new Inn(0);

    private static void has(Answer answer, String... parts) {
        House.has(JsonText.of(answer), parts);
    }

    private void book(int refundPercent) {
        inn.policy(Map.of(2, refundPercent));
        inn.draft(5, 8, 1);
        inn.pay("account_id", "ann");
    }

    private Answer reverse(String original, String payer, String id, String amount) {
        return reverse(original, payer, id, amount, false);
    }

    private Answer reverse(String original, String payer, String id, String amount, boolean isForced) {
        return inn.client.call(
                "POST /v1/transfers/{transfer_id}/reverse",
                original,
                "from_account",
                payer,
                "transaction_id",
                id,
                "amount",
                amount,
                "force",
                isForced);
    }

    private Answer giveBack(String id, String amount) {
        return reverse(inn.id + "-1", "ann", id, amount);
    }

    private void assertSpent(long cents) {
        assertEquals(cents, Inn.MONEY - inn.posted("ann"));
        assertEquals(false, inn.isStuck());
    }

    @ParameterizedTest
    @CsvSource({"100, 10.00, 270.00, 0", "100, 280.00, 0.00, 0", "50, 10.00, 120.00, 15000", "50, 180.00, 0.00, 10000"})
    void aCancellationRefundsWhatReversalsHaveLeft(int percent, String second, String refund, long spent) {
        inn.commission(10);
        book(percent);
        has(giveBack("r-1", "20.00"), "SUCCEEDED");
        has(giveBack("r-2", second), "SUCCEEDED");

        has(inn.act("cancel"), "'refund':'" + refund + "'");

        assertSpent(spent);
        assertEquals(spent / 10, inn.posted("hotel:commission:USD"));
        inn.act("cancel", "by", "hotel");
        assertSpent(0);
        has(inn.show(), "'balance':'0.00'");
    }

    @Test
    void aReversalTakesOnlyWhatRefundsHaveLeft() {
        book(50);
        giveBack("r-1", "20.00");
        inn.act("cancel");

        has(giveBack("r-2", "150.01"), "reversal-exceeds-original");
        has(giveBack("r-3", "150.00"), "SUCCEEDED");
        inn.act("cancel", "by", "hotel");
        assertSpent(0);
    }

    @Test
    void aReversalOfFormat4CountsOnceAndUntilItIsReversed() {
        inn.client.node.format = 4;
        book(100);
        giveBack("r-1", "20.00");
        inn.client.node.raiseFormat();
        inn.act("change", "change_id", "a", "check_out", Inn.day(7));
        assertSpent(18_000);
        has(reverse("r-1", "hotel:h1", "r-2", "15.00", true), "SUCCEEDED");
        inn.client.node.split();
        inn.act("cancel");

        assertSpent(0);
    }

    @Test
    void inFormat5AReversalThatARefundHasDeductedStaysWithTheGuest() {
        inn.client.node.format = 5;
        book(50);
        giveBack("r-1", "100.00");
        has(reverse("r-1", "hotel:h1", "u-1", "10.00"), "SUCCEEDED");
        inn.act("cancel");
        giveBack("r-2", "30.00");

        has(reverse("r-1", "hotel:h1", "u-2", "90.00"), "invalid-field force");
        has(reverse("r-2", "hotel:h1", "u-3", "30.00"), "SUCCEEDED");
        has(reverse("r-1", "hotel:h1", "u-1", "10.00"), "SUCCEEDED");
        assertSpent(15_000);
    }

    @Test
    void aReversalOfFormat5SwallowsNoCredit() {
        inn.client.node.format = 5;
        book(100);
        giveBack("r-1", "40.00");
        inn.client.node.raiseFormat();

        inn.act("credits", "credit_id", "noise", "amount", "50.00", "reason", "noise");
        assertSpent(21_000);
    }

    @Test
    void aRefundThatWaitsCountsAReversalMeanwhile() {
        book(50);
        inn.ok("POST /v1/accounts/{account_id}/freeze", "ann", "direction", "both");
        inn.act("cancel");
        inn.ok("POST /v1/accounts/{account_id}/unfreeze", "ann", "direction", "both");
        has(giveBack("r-1", "150.00"), "SUCCEEDED");

        inn.client.node.pass(Duration.ofHours(1));

        assertSpent(15_000);
    }

    @Test
    void aChangeNamesThePartOfItsDifferenceThatAWaiverCovers() {
        String payment = inn.draft(5, 8, 1) + "-1";
        inn.pay("return_url", Inn.URL);
        inn.charge(payment);
        inn.simulate(payment, "dispute_opens", "amount", "130.00");
        inn.simulate(payment, "dispute_lost");
        Inn.members(inn.act("end-debt", "reason", "agreed"));

        has(inn.act("change/simulate", "check_out", Inn.day(7)), "'not_refunded':'100.00'");
        has(inn.act("change", "change_id", "a", "check_out", Inn.day(7)), "'not_refunded':'100.00'");
        has(inn.act("change", "change_id", "b", "check_out", Inn.day(6)), "'not_refunded':'30.00'");
        has(inn.act("change", "change_id", "a", "check_out", Inn.day(7)), "'not_refunded':'100.00'");
    }
}
