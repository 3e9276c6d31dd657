package io.windlass.features.wallet.holds;

import static io.windlass.features.wallet.PartitionedWallet.has;
import static io.windlass.features.wallet.PartitionedWallet.in;
import static io.windlass.features.wallet.holds.LegSamples.hold;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.features.wallet.PartitionedWallet;
import io.windlass.kernel.rule.CommandId;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Reservations at the limits of amounts and ids. */
class ReservationLimitsTest {
    private static final String MAX = "92233720368547758.07";
    private static final String RICH = in(1) + ":rich";
    private static final String POOR = in(1) + ":poor";
    private static final String NEAR = in(1) + ":near";
    private static final String FAR = in(2) + ":far";

    private final PartitionedWallet wallet = new PartitionedWallet();

    /** Accounts without a floor can reserve more than their balance says. */
    @BeforeEach
    void open() {
        for (String account : List.of(RICH, POOR, NEAR, FAR)) {
            wallet.open(account, "external", "affinity", true);
        }
        wallet.transfer("fill", POOR, RICH, MAX);
    }

    @Test
    void heldMoneyDoesNotOverflow() {
        has(wallet.hold("h", RICH, "", MAX), "CREATED");

        has(wallet.hold("local", RICH, NEAR, "0.01"), "balance-overflow");
        has(wallet.hold("across", RICH, FAR, "0.01"), "balance-overflow");
        has(wallet.transfer("saga", RICH, FAR, "0.01"), "balance-overflow");
        has(wallet.transfer("tcc", RICH, FAR, "0.01", "strategy", "tcc"), "balance-overflow");
        has(wallet.group("g", hold("a", RICH, "0.01"), hold("b", NEAR, "1")), "balance-overflow");
        has(wallet.transfer("plain", RICH, NEAR, "0.01"), "DONE");
    }

    @Test
    void incomingMoneyDoesNotOverflow() {
        has(wallet.hold("h", RICH, POOR, MAX), "CREATED");

        has(wallet.hold("local", NEAR, POOR, "0.01"), "balance-overflow");
        wallet.hold("across", FAR, POOR, "0.01");
        wallet.carryAll();
        has(wallet.hold("across", FAR, POOR, "0.01"), "balance-overflow");
    }

    /** A client can write any 128 bits as a UUID. */
    @Test
    void aCaptureCannotTakeTheIdThatMarksTheEndOfItsHold() {
        wallet.hold("h", RICH, NEAR, "2.00");
        String marker =
                CommandId.of(Hold.Id.of(0, RICH, CommandId.of("h")).scope()).words();

        String refused = wallet.onHold("capture", "h", RICH, marker, "amount", "1.00");

        has(wallet.onHold("void", "h", RICH, "v"), "VOIDED");
        has(wallet.findHold("h", RICH), "VOIDED");
        assertEquals("invalid-field transaction_id", refused);
    }
}
