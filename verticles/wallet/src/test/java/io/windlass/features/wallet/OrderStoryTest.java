package io.windlass.features.wallet;

import static io.windlass.features.wallet.PartitionedWallet.has;
import static io.windlass.features.wallet.PartitionedWallet.in;
import static io.windlass.features.wallet.holds.LegSamples.capture;
import static io.windlass.features.wallet.holds.LegSamples.hold;
import static io.windlass.features.wallet.holds.LegSamples.transfer;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.windlass.features.wallet.holds.HoldGroup;
import io.windlass.features.wallet.holds.HoldLeg;
import io.windlass.features.wallet.ledger.Note;
import io.windlass.features.wallet.ledger.NotedTransfer;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.saga.TransferAcross;
import io.windlass.kernel.rule.Command;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One reference finds the holds, captures and refunds of an order, and what is left of each. */
class OrderStoryTest {
    private static final String BUYER = in(1);
    private static final String SELLER = in(2);
    private static final String FEES = in(3);

    private PartitionedWallet wallet;

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void capturesAndRefundsInheritTheReferenceOfTheirHold(int partitions) {
        wallet = new PartitionedWallet(partitions).funded();
        has(ended(() -> wallet.hold("h", BUYER, SELLER, "9.00", "reference", "o")), "'reference':'o'");
        has(wallet.hold("h", BUYER, SELLER, "9.00", "reference", "p"), "'differs':['reference']");
        has(ended(() -> wallet.onHold("capture", "h", BUYER, "c", "amount", "4.00")), "SUCCEEDED");
        has(wallet.finish("g", capture("h", BUYER, "amount", "2.00"), transfer(SELLER, FEES, "0.20")), "SUCCEEDED");
        wallet.onHold("capture", "h", BUYER, "own", "amount", "0.50", "reference", "p");
        refund("c", "r", "amount", "1.00");
        refund("g", "s");

        assertEquals(List.of("h HELD 2.50"), holds());
        has(wallet.onHold("void", "h", BUYER, "v"), "'reference':'o'");
        wallet.checkRest();
        wallet.age();

        has(wallet.onHold("capture", "h", BUYER, "c", "amount", "4.00"), "SUCCEEDED");
        assertEquals(List.of("h VOIDED 0.00"), holds());
        assertEquals(
                List.of("c 4.00 1.00", "g 0.20 0.20", "g 2.00 2.00", "r 1.00 0.00", "s 0.20 0.00", "s 2.00 0.00"),
                payments());
        has(wallet.call("GET /v1/transfers", Map.of("reference", "o", "account_id", FEES)), "'holds':[]");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void theStoryGoesOnAfterASplit(int partitions) {
        wallet = new PartitionedWallet(partitions).funded();
        for (int payer = 1; payer <= 4; payer++) {
            wallet.transfer("t" + payer, in(payer), in(payer % 4 + 1), "1.00", "reference", "o");
        }
        has(ended(this::placeInAGroup), "SUCCEEDED");
        wallet.hold("large", BUYER, SELLER, "99.00", "reference", "o");
        wallet.split();
        has(ended(() -> wallet.onHold("capture", "h", SELLER, "c", "to_account", FEES)), "SUCCEEDED");
        List<String> expected = new ArrayList<>(List.of("c 3.00 0.00", "g 1.00 0.00"));
        for (int payer = 1; payer <= 4; payer++) {
            refund("t" + payer, "r" + payer, "from_account", in(payer), "amount", "0.25");
            expected.addAll(List.of("t" + payer + " 1.00 0.25", "r" + payer + " 0.25 0.00"));
        }

        assertEquals(expected.stream().sorted().toList(), payments());
        assertEquals(List.of("h CAPTURED 0.00", "large REJECTED 0.00"), holds());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void requestsOfFormat4KeepTheirAnswersAndCountInTheStory(int partitions) {
        wallet = new PartitionedWallet(partitions).funded();
        wallet.sendAs(OrderStoryTest::inFormat4);
        String placed = ended(this::placeInAGroup);
        String refunded = refund("g", "r", "amount", "0.40");
        wallet.sendAs(UnaryOperator.identity());

        assertEquals(placed, placeInAGroup());
        assertEquals(refunded, refund("g", "r", "amount", "0.40"));
        assertEquals(List.of("g 1.00 0.40"), payments());
        assertEquals(List.of("h HELD 3.00"), holds());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void aGroupLosesNoReferenceOfItsHolds(int partitions) {
        wallet = new PartitionedWallet(partitions).funded();
        ended(() -> wallet.hold("old", BUYER, "", "2.00", "reference", "o"));
        ended(() -> wallet.hold("other", BUYER, SELLER, "1.00", "reference", "p"));
        ended(() -> wallet.hold("plain", BUYER, SELLER, "1.00"));
        Map<String, Object> end = Map.of("op", "void", "hold_id", "old", "from_account", BUYER);
        has(wallet.finish("replace", end, hold("new", BUYER, "3.00")), "SUCCEEDED");

        var order = capture("new", BUYER, "to_account", SELLER);
        has(wallet.finish("both", order, capture("other", BUYER)), "invalid-field reference");
        has(wallet.finish("g", order, capture("plain", BUYER)), "SUCCEEDED");
        assertEquals(List.of("new CAPTURED 0.00", "old VOIDED 0.00"), holds());
        assertEquals(List.of("g 1.00 0.00", "g 3.00 0.00"), payments());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void anOrderFindsItsOwnLegsOfACartAndTheirRefunds(int partitions) {
        wallet = new PartitionedWallet(partitions).funded();
        ended(() -> wallet.hold("a", BUYER, SELLER, "2.00", "reference", "o"));
        ended(() -> wallet.hold("b", BUYER, FEES, "1.00", "reference", "p"));
        List<Object> legs = List.of(capture("b", BUYER), capture("a", BUYER), hold("next", BUYER, "1.00"));
        Map<String, Object> cart = Map.of("transaction_id", "g", "reference", "cart", "legs", legs);
        has(ended(() -> wallet.call("POST /v1/transfers/group", cart)), "SUCCEEDED");

        has(refund("g", "r", "leg", 1L, "amount", "0.50"), "SUCCEEDED");
        has(refund("g", "s"), "SUCCEEDED");
        wallet.checkRest();
        wallet.split();

        assertEquals(List.of("g 2.00 2.00", "r 0.50 0.00", "s 1.50 0.00"), payments());
        assertEquals(List.of("a CAPTURED 0.00"), holds());
        assertEquals(
                5,
                PartitionParityProperties.all(wallet, "GET /v1/transfers", "transfers", Map.of("reference", "cart"))
                        .size());
    }

    /** Format 4 gave no reference to the holds of a group, or to a refund. */
    private static Command<Wallets> inFormat4(Command<Wallets> command) {
        if (command instanceof HoldGroup group) {
            List<HoldLeg> legs = group.legs().stream()
                    .map(leg -> leg.op() == HoldLeg.Op.HOLD ? leg.with(Note.NONE) : leg)
                    .toList();
            return new HoldGroup(group.id(), group.tenant(), legs, group.isAwaited());
        }
        if (command instanceof TransferAcross across) {
            return new TransferAcross(unreferenced(across.transfer()), across.partition(), across.isAwaited());
        }
        return command instanceof NotedTransfer noted ? new NotedTransfer(unreferenced(noted.transfer())) : command;
    }

    private static Transfer unreferenced(Transfer refund) {
        Note note = refund.note();
        var details = note.details().map(one -> new Note.Details(one.valueDate(), one.holdId(), Optional.empty()));
        return refund.with(new Note(
                note.description(), note.metadata(), note.original(), details, note.marks(), note.own(), note.owner()));
    }

    private String placeInAGroup() {
        List<Object> legs = List.of(transfer(BUYER, FEES, "1.00"), hold("h", SELLER, "3.00"));
        return wallet.call("POST /v1/transfers/group", Map.of("transaction_id", "g", "reference", "o", "legs", legs));
    }

    private String refund(String original, String id, Object... more) {
        return ended(() -> wallet.call(
                "POST /v1/transfers/{transfer_id}/reverse",
                Map.of("transfer_id", original, "from_account", BUYER, "transaction_id", id),
                more));
    }

    private String ended(Supplier<String> request) {
        assertFalse(request.get().isEmpty());
        wallet.carryAll();
        return request.get();
    }

    private List<String> payments() {
        return story("transfers", "transaction_id", "amount", "reversed");
    }

    private List<String> holds() {
        return story("holds", "hold_id", "status", "remaining");
    }

    private List<String> story(String list, String id, String second, String third) {
        return PartitionParityProperties.all(wallet, "GET /v1/transfers", list, Map.of("reference", "o")).stream()
                .map(row -> row.get(id) + " " + row.get(second) + " " + row.get(third))
                .sorted()
                .toList();
    }
}
