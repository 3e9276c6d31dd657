package io.windlass.features.wallet.tcc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.wallet.WalletFixture;
import io.windlass.features.wallet.ledger.Crossings;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.channel.Arrival;
import io.windlass.kernel.channel.ChannelAddress;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.CommandId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Groups of transfers, and transfers that are tried and then confirmed or cancelled. */
class GroupTest {
    /** The partition of the fixture: what goes there from there takes every step all the same. */
    private static final int HERE = 1;

    private static final int SELF = ChannelAddress.of(HERE, Crossings.SYSTEM);

    private final WalletFixture wallet = new WalletFixture();
    private int dollar;

    @BeforeEach
    void open() {
        wallet.withCustomers("10.00", "alice");
        wallet.openCustomer("shop");
        wallet.openCustomer("taxes");
        dollar = wallet.state().findCurrency("USD").orElseThrow().number();
    }

    @Test
    void aGroupMovesAllOfItsMoneyAndLaterLegsSeeTheEarlierOnes() {
        GroupTransfer group = group(0, leg("alice", "shop", 1_000), leg("shop", "taxes", 190));
        String first = wallet.submit(group);
        assertStarts("DONE {\"status\":\"SUCCEEDED\",\"transaction_id\":\"g-1\"", first);
        posted("alice", "0.00");
        posted("shop", "8.10");
        posted("taxes", "1.90");
        assertEquals(first, wallet.submit(group));
        has(wallet.submit(group(0, leg("alice", "shop", 1_000), leg("shop", "taxes", 191))), "\"differs\":[\"legs\"]");
        has(wallet.transfer("g-1", "alice", "shop", "10.00"), "\"differs\":[\"operation\"]");
    }

    /** T39: wherever the leg stands that fails, nothing has happened. */
    @Test
    void aGroupWithALegThatFailsDoesNothingAndNamesTheLeg() {
        Leg sound = leg("alice", "shop", 100);
        Leg broken = leg("taxes", "shop", 100);
        for (int partition : List.of(0, HERE)) {
            for (int failing = 0; failing < 3; failing++) {
                List<Leg> legs = new ArrayList<>(List.of(sound, sound));
                legs.add(failing, broken);
                String id = "g-" + partition + "-" + failing;
                String refused = run(group(id, partition, legs));
                assertStarts("insufficient-funds {\"instance\":\"/v1/transfers/group/", refused);
                has(refused, "\"leg\":" + failing);
                assertEquals(refused, run(group(id, partition, legs)));
            }
        }
        rest("alice", "10.00");
        rest("shop", "0.00");
    }

    @Test
    void theIdOfAGroupCountsForItsFirstPayerAlone() {
        // given another payer of the group that has used the same id
        wallet.transfer("fund", "bank", "shop", "5.00");
        wallet.transfer("g-1", "shop", "taxes", "1.00");
        // then the group is made all the same
        assertStarts("DONE", wallet.submit(group(0, leg("alice", "shop", 100), leg("shop", "taxes", 50))));
        posted("taxes", "1.50");
    }

    @Test
    void aLegIsRefusedForTheReasonThatATransferWouldBeRefusedFor() {
        Leg[] legs = {leg("alice", "shop", 100), leg("taxes", "ghost", 100)};
        assertStarts("destination-not-found", wallet.submit(group(0, legs)));
    }

    /** A refusal reports the amount that the earlier legs have left, wherever the receivers are. */
    @Test
    void aLegThatFindsTooLittleIsToldWhatIsLeft() {
        for (int partition : List.of(0, HERE)) {
            List<Leg> legs = List.of(leg("alice", "shop", 600), leg("alice", "taxes", 600));
            String refused = wallet.submit(group("g-" + partition, partition, legs));
            has(refused, "\"available\":\"4.00\",\"requested\":\"6.00\"");
        }
    }

    @Test
    void theStepsOfAGroupCanBeWatched() {
        wallet.submit(group(HERE, leg("alice", "shop", 100), leg("alice", "taxes", 100)));
        has(phases("g-1"), "\"phase\":\"try\",\"state\":\"PENDING\"");
        step();
        step();
        has(phases("g-1"), "\"phase\":\"confirm\",\"state\":\"PENDING\"");
        wallet.carry();
        String over = phases("g-1");
        assertTrue(!over.contains("PENDING"), over);
        assertEquals(3, over.split("\"CONFIRMED\"", -1).length);
    }

    private String phases(String id) {
        return wallet.call("GET /v1/transfers/{transaction_id}/phases", "transaction_id", id, "from_account", "alice");
    }

    @Test
    void aStatementNamesTheGroupAndTheOtherAccount() {
        wallet.submit(group(0, leg("alice", "shop", 100), leg("alice", "taxes", 100)));
        wallet.submit(single("t-1", "alice", "shop", 400));
        wallet.carry();
        String shop = statement("shop");
        has(shop, "\"transaction_id\":\"g-1\",\"counterparty\":\"alice\",\"amount\":\"1.00\"");
        has(shop, "\"transaction_id\":\"t-1\",\"counterparty\":\"alice\",\"amount\":\"4.00\"");
        has(statement("alice"), "\"transaction_id\":\"g-1\",\"counterparty\":null");
    }

    private String statement(String account) {
        return wallet.call("GET /v1/accounts/{account_id}/statement", "account_id", account);
    }

    @Test
    void aTransferThatIsTriedFirstMovesTheMoneyWhenBothHaveReservedIt() {
        GroupTransfer tcc = single("t-1", "alice", "shop", 400);
        assertStarts("PENDING", wallet.submit(tcc));
        has(wallet.call("GET /v1/audit/in-transit"), "\"transaction_id\":\"t-1\"");
        has(wallet.account("alice"), "\"posted\":\"10.00\",\"held\":\"4.00\"");
        step();
        has(wallet.account("shop"), "\"posted\":\"0.00\",\"held\":\"0.00\",\"incoming\":\"4.00\"");
        step();
        rest("alice", "6.00");
        wallet.carry();
        rest("shop", "4.00");
        String done = wallet.submit(tcc);
        has(done, "\"from_balance\":\"6.00\",\"to_balance\":\"4.00\"");
        // and the strategy is not part of the request
        assertEquals(done, wallet.transfer("t-1", "alice", "shop", "4.00"));
        String phases = phases("t-1");
        has(phases, "\"protocol\":\"tcc\"");
        assertEquals(3, phases.split("\"CONFIRMED\"", -1).length);
        has(wallet.call("GET /v1/audit/trial-balance"), "\"balanced\":true");
    }

    /** T14: what both sides have reserved is a right. */
    @Test
    void aFreezeAfterTheTryDoesNotStopTheMoney() {
        wallet.submit(single("t-1", "alice", "shop", 400));
        step();
        wallet.act("shop", "freeze", "direction", "both");
        wallet.act("alice", "freeze", "direction", "both");
        wallet.carry();
        rest("shop", "4.00");
    }

    @Test
    void aTryThatIsRefusedSetsTheMoneyFree() {
        wallet.act("shop", "freeze", "direction", "credit");
        GroupTransfer tcc = single("t-1", "alice", "shop", 400);
        wallet.submit(tcc);
        wallet.carry();
        rest("alice", "10.00");
        assertStarts("destination-frozen", wallet.submit(tcc));
        wallet.act("shop", "unfreeze");
        assertStarts("destination-frozen", wallet.submit(tcc));
        has(wallet.call("GET /v1/audit/in-transit"), "\"total\":0");
    }

    /** T1, T2, T21: a message that comes twice counts once, also from an old leader. */
    @Test
    void stepsThatArriveTwiceHaveOneEffect() {
        wallet.submit(single("t-1", "alice", "shop", 400));
        List<Command<Wallets>> sent = new ArrayList<>();
        List<Command<Wallets>> next = wallet.mail();
        while (!next.isEmpty()) {
            sent.addAll(next);
            next.forEach(wallet::submit);
            sent.forEach(wallet::submit);
            next = wallet.mail();
        }
        rest("alice", "6.00");
        rest("shop", "4.00");
    }

    /** T4, T5. */
    @Test
    void aCancelThatComesBeforeItsTryIsRemembered() {
        OpenGroup.Id id =
                new OpenGroup.Id(Wallets.name(0, "alice"), CommandId.of("x").value());
        wallet.submit(new EndBranch(new Arrival(SELF, 1), id, 0, false));
        Share share = Share.taken(0, leg("alice", "shop", 400).transfer(), Leg.HERE);
        wallet.submit(new TryBranch(new Arrival(SELF, 2), id, 0, List.of(share)));
        BranchTried late = (BranchTried) wallet.lastEvent();
        assertEquals(
                WalletRejection.TRANSFER_CANCELLED,
                late.failure().orElseThrow().denial().why());
        rest("shop", "0.00");
    }

    /** T6. */
    @Test
    void aConfirmWithoutATryMovesNothing() {
        OpenGroup.Id id =
                new OpenGroup.Id(Wallets.name(0, "alice"), CommandId.of("x").value());
        int logged = wallet.logged();
        String answer = wallet.submit(new EndBranch(new Arrival(SELF, 1), id, 0, true));
        assertEquals("OVERLOADED", answer);
        assertEquals(logged, wallet.logged());
    }

    private String run(GroupTransfer group) {
        String answer = wallet.submit(group);
        wallet.carry();
        return answer.startsWith("PENDING") ? wallet.submit(group) : answer;
    }

    /** Takes the messages that wait now, and not their answers. */
    private void step() {
        wallet.mail().forEach(wallet::submit);
    }

    private GroupTransfer group(int partition, Leg... legs) {
        return group("g-1", partition, List.of(legs));
    }

    /** A group whose destinations are in a partition. */
    private static GroupTransfer group(String id, int partition, List<Leg> legs) {
        // The first source is that of the coordinator, which the id counts for.
        return new GroupTransfer(
                legs.stream()
                        .map(leg -> new Leg(named(id, leg.transfer()), 0, partition))
                        .toList(),
                true,
                false);
    }

    private static Transfer named(String id, Transfer leg) {
        return new Transfer(CommandId.of(id), 0, leg.from(), leg.to(), leg.amount(), leg.currency());
    }

    private Leg leg(String from, String to, long amount) {
        return new Leg(Transfer.of(CommandId.of("g-1"), 0, from, to, amount, dollar), 0, 0);
    }

    private GroupTransfer single(String id, String from, String to, long amount) {
        Transfer transfer = Transfer.of(CommandId.of(id), 0, from, to, amount, dollar);
        return GroupTransfer.single(transfer, HERE, true);
    }

    private void posted(String account, String amount) {
        has(wallet.account(account), "\"posted\":\"" + amount + "\"");
    }

    /** Fails if anything is reserved, or another sum is there. */
    private void rest(String account, String amount) {
        has(wallet.account(account), "\"posted\":\"" + amount + "\",\"held\":\"0.00\",\"incoming\":\"0.00\"");
    }

    private static void assertStarts(String start, String answer) {
        assertTrue(answer.startsWith(start), () -> answer + " instead of " + start);
    }

    private static void has(String answer, String part) {
        assertTrue(answer.contains(part), () -> answer + " lacks " + part);
    }
}
