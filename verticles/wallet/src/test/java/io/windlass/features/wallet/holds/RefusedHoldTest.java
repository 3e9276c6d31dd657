package io.windlass.features.wallet.holds;

import static io.windlass.features.wallet.PartitionedWallet.has;
import static io.windlass.features.wallet.PartitionedWallet.in;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.features.wallet.PartitionedWallet;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A hold that either of its accounts refuses is announced. */
class RefusedHoldTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void aRefusedHoldSendsOneEventWithItsCause(int partitions) {
        PartitionedWallet wallet = new PartitionedWallet(partitions).funded();
        wallet.act(in(3), "freeze", "direction", "credit");
        wallet.hold("large", in(1), in(2), "99.00");
        wallet.hold("frozen", in(1), in(3), "1.00");
        wallet.hold("good", in(1), in(2), "1.00");
        wallet.checkRest();

        String events = wallet.call("GET /v1/events", Map.of("types", "hold.*", "account_id", in(1)));

        has(events, "'hold.rejected','data':{'hold_id':'large'", "insufficient-funds", "destination-frozen");
        assertEquals(2, events.split("REJECTED", -1).length - 1, events);
    }
}
