package io.windlass.features.wallet.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.wallet.WalletFixture;
import io.windlass.features.wallet.saga.TransferAcross;
import io.windlass.kernel.rule.CommandId;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReversalTest {
    /** The partition of the fixture: what goes there from there takes every step all the same. */
    private static final int HERE = 1;

    private final WalletFixture wallet = new WalletFixture();

    @BeforeEach
    void pay() {
        wallet.withCustomers("10.00", "alice");
        wallet.openCustomer("shop");
        wallet.transfer("t-1", "alice", "shop", "8.00");
    }

    @Test
    void aTransferIsGivenBackInPartsUpToWhatItHasMoved() {
        String first = wallet.reverse("t-1", "alice", "r-1", "5.00");
        has(first, "\"from_balance\":\"3.00\",\"to_balance\":\"7.00\"");
        wallet.transfer("more", "bank", "shop", "8.00");
        assertStarts("reversal-exceeds-original", wallet.reverse("t-1", "alice", "r-2", "3.01"));
        assertStarts("DONE", wallet.reverse("t-1", "alice", "r-3"));
        has(wallet.account("shop"), "\"posted\":\"8.00\"");
        assertStarts("reversal-exceeds-original", wallet.reverse("t-1", "alice", "r-4"));
        // and both sides name each other
        String original = wallet.findTransfer("t-1", "alice");
        has(original, "\"reversed\":\"8.00\"");
        has(original, "\"reversals\":[{\"transaction_id\":\"r-1\",\"amount\":\"5.00\"}");
        has(wallet.findTransfer("r-1", "shop"), "\"reverses\":\"t-1\"");
    }

    @Test
    void theReceiverMustStillHaveTheMoney() {
        wallet.transfer("t-2", "shop", "bank", "4.00");
        String refused = wallet.reverse("t-1", "alice", "r-1");
        assertStarts("insufficient-funds", refused);
        has(refused, "\"requested\":\"8.00\"");
        wallet.transfer("more", "bank", "shop", "8.00");
        assertEquals(refused, wallet.reverse("t-1", "alice", "r-1"));
        has(wallet.findTransfer("t-1", "alice"), "\"reversed\":\"0.00\"");
    }

    @Test
    void theSameReversalAgainGivesNothingBack() {
        String first = wallet.reverse("t-1", "alice", "r-1", "2.00");
        assertEquals(first, wallet.reverse("t-1", "alice", "r-1", "2.00"));
        has(wallet.reverse("t-1", "alice", "r-1", "3.00"), "\"differs\":[\"amount\"]");
        wallet.transfer("t-2", "alice", "shop", "2.00");
        has(wallet.reverse("t-2", "alice", "r-1", "2.00"), "\"differs\":[\"transfer_id\"]");
        has(wallet.transfer("r-1", "shop", "alice", "2.00"), "\"differs\":[\"transfer_id\"]");
        has(wallet.findTransfer("t-1", "alice"), "\"reversed\":\"2.00\"");
    }

    @Test
    void onlyWhatHasMovedMoneyCanBeReversed() {
        wallet.transfer("t-2", "alice", "shop", "100.00");
        assertStarts("transfer-not-settled", wallet.reverse("t-2", "alice", "r-1"));
        assertStarts("transfer-not-found", wallet.reverse("t-9", "alice", "r-1"));
        wallet.hold("h-1", "alice", "shop", "1.00", 60);
        assertStarts("transfer-not-found", wallet.reverse("h-1", "alice", "r-1"));
    }

    @Test
    void aReversalOfAllIsNoneOfAPart() {
        String first = wallet.reverse("t-1", "alice", "r-1", "2.00");
        assertStarts("DONE", first);
        has(wallet.reverse("t-1", "alice", "r-1"), "\"differs\":[\"amount\"]");
        String rest = wallet.reverse("t-1", "alice", "r-2");
        assertEquals(rest, wallet.reverse("t-1", "alice", "r-2"));
        has(wallet.account("shop"), "\"posted\":\"0.00\"");
    }

    @Test
    void whatIsOnItsWayCanBeReversedWhenItHasArrived() {
        int dollar = wallet.state().findCurrency("USD").orElseThrow().number();
        Transfer transfer = Transfer.of(CommandId.of("t-2"), 0, "alice", "shop", 100, dollar);
        wallet.submit(new TransferAcross(transfer, HERE, true));
        assertStarts("transfer-not-settled", wallet.reverse("t-2", "alice", "r-1"));
        wallet.carry();
        assertStarts("DONE", wallet.reverse("t-2", "alice", "r-1"));
    }

    @Test
    void aReversalToAnotherPartitionIsRefusedWithTheAmountThatItWasFor() {
        wallet.transfer("t-2", "shop", "bank", "4.00");
        has(wallet.submit(across("r-1")), "\"available\":\"4.00\",\"requested\":\"8.00\"");
    }

    @Test
    void whatAnotherPartitionRefusesToTakeBackCanBeReversedAgain() {
        wallet.act("alice", "freeze", "direction", "credit");
        wallet.submit(across("r-1"));
        has(wallet.account("shop"), "\"held\":\"8.00\"");
        assertStarts("reversal-exceeds-original", wallet.submit(across("r-2")));
        wallet.carry();
        has(wallet.account("shop"), "\"available\":\"8.00\"");
        wallet.act("alice", "unfreeze");
        wallet.submit(across("r-3"));
        wallet.carry();
        has(wallet.account("alice"), "\"posted\":\"10.00\"");
        has(wallet.findTransfer("t-1", "alice"), "\"reversals\":[{\"transaction_id\":\"r-3\",\"amount\":\"8.00\"}]");
    }

    @Test
    void aTransferKeepsWhatTheClientSaysAboutIt() {
        Map<String, String> metadata = Map.of("invoice", "17");
        String first = rent("rent of June", metadata);
        assertStarts("DONE", first);
        assertEquals(first, rent("rent of June", metadata));
        has(rent("rent of July", Map.of()), "\"differs\":[\"description\",\"metadata\"]");
        has(wallet.findTransfer("t-2", "alice"), "\"description\":\"rent of June\",\"metadata\":{\"invoice\":\"17\"}");
        has(wallet.transfer("t-2", "alice", "shop", "1.00"), "\"description\"");
    }

    @Test
    void anAccountGetsOtherMetadata() {
        String changed = wallet.act("alice", "metadata", "metadata", Map.of("team", "red"));
        has(changed, "\"metadata\":{\"team\":\"red\"}");
        int logged = wallet.logged();
        assertEquals(changed, wallet.act("alice", "metadata", "metadata", Map.of("team", "red")));
        assertEquals(logged, wallet.logged());
        wallet.act("alice", "metadata", "metadata", Map.of());
        has(wallet.account("alice"), "\"metadata\":{}");
    }

    private String rent(String description, Map<String, String> metadata) {
        return wallet.call(
                "POST /v1/transfers",
                "from_account",
                "alice",
                "to_account",
                "shop",
                "amount",
                "1.00",
                "currency",
                "USD",
                "transaction_id",
                "t-2",
                "description",
                description,
                "metadata",
                metadata);
    }

    /** Gives all back as if the two accounts lived in two partitions. */
    private TransferAcross across(String id) {
        int dollar = wallet.state().findCurrency("USD").orElseThrow().number();
        Note.Original original = new Note.Original(CommandId.of("t-1"), 800, true);
        Transfer transfer = Transfer.of(CommandId.of(id), 0, "shop", "alice", 0, dollar)
                .with(new Note("", Metadata.NONE, Optional.of(original)));
        return new TransferAcross(transfer, HERE, true);
    }

    private static void assertStarts(String start, String answer) {
        assertTrue(answer.startsWith(start), () -> answer + " instead of " + start);
    }

    private static void has(String answer, String part) {
        assertTrue(answer.contains(part), () -> answer + " lacks " + part);
    }
}
