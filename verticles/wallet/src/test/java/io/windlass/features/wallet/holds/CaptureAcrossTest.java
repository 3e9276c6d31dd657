package io.windlass.features.wallet.holds;

import static io.windlass.features.wallet.PartitionedWallet.has;
import static io.windlass.features.wallet.PartitionedWallet.in;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.features.wallet.PartitionedWallet;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Captures of a hold without a receiver, to accounts in other partitions. */
class CaptureAcrossTest {
    private static final String A = in(1);
    private static final String B = in(2);
    private static final String C = in(3);

    private final PartitionedWallet wallet = new PartitionedWallet().funded();

    @BeforeEach
    void placeAHold() {
        wallet.hold("h", A, "", "7.00", "expires_in", 60L);
    }

    @AfterEach
    void nothingStaysOpen() {
        wallet.checkRest();
    }

    @Test
    void aHoldPaysSeveralPartitionsInParts() {
        has(pay("c-1", B, "4.00"), "PENDING", "'hold_id':'h','amount':'4.00','remaining':'3.00'");
        wallet.carryAll();
        String first = pay("c-1", B, "4.00");
        pay("c-2", C, "1.00", "final", true);
        wallet.carryAll();

        has(first, "DONE", "'from_balance':'6.00','to_balance':'14.00','hold_id':'h'");
        has(pay("c-2", C, "1.00", "final", true), "DONE", "'remaining':'0.00'");
        assertEquals(first, pay("c-1", B, "4.0"));
        wallet.stands(A, "5.00", "0.00", "0.00");
        wallet.stands(C, "11.00", "0.00", "0.00");
        has(wallet.findHold("h", A), "'status':'CAPTURED'", "'captured':'5.00'");
        has(wallet.read(B, "/statement"), "'transaction_id':'c-1','counterparty':'" + A + "'");
    }

    @Test
    void aRefusedCaptureLeavesTheHoldAsItWas() {
        wallet.act(B, "freeze", "direction", "credit");
        pay("c-1", B, "4.00", "final", true);
        wallet.carryAll();
        wallet.act(B, "unfreeze");

        has(pay("c-1", B, "4.00", "final", true), "destination-frozen", "'remaining':'7.00'");
        has(pay("c-2", B, "7.01"), "capture-exceeds-hold");
        has(pay("c-3", B, "0.001"), "amount-scale");
        has(wallet.findHold("h", A), "'status':'HELD'", "'captured':'0.00','remaining':'7.00'");
        wallet.stands(A, "10.00", "7.00", "0.00");
        wallet.stands(B, "10.00", "0.00", "0.00");
    }

    @Test
    void aCaptureThatWaitsIsListedAndOutlivesTheExpiry() {
        String pending = pay("c-1", B, "4.00");

        assertEquals(pending, pay("c-1", B, "4.00"));
        has(pay("c-1", "bank", "4.00"), "'differs':['to_account']");
        has(wallet.onHold("void", "h", A, "c-1"), "'differs':['operation']");
        has(wallet.onHold("void", "h", A, "v"), "OVERLOADED");
        has(wallet.call("GET /v1/audit/in-transit", Map.of()), "'total':1", "'to_account':'" + B + "','amount':'4.00'");
        wallet.pass(Duration.ofHours(1));
        wallet.carryAll();
        wallet.pass(Duration.ZERO);

        wallet.stands(A, "6.00", "0.00", "0.00");
        wallet.stands(B, "14.00", "0.00", "0.00");
    }

    private String pay(String id, String to, String amount, Object... more) {
        Object[] fields = Stream.concat(Stream.of("to_account", to, "amount", amount), Stream.of(more))
                .toArray();
        return wallet.onHold("capture", "h", A, id, fields);
    }
}
