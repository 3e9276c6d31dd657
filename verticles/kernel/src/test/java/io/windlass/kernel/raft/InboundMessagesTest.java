package io.windlass.kernel.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class InboundMessagesTest {
    @Test
    void aLoopThatHangsGathersALimitedAmountAndGetsMoreOnceItRuns() {
        List<Runnable> waiting = new ArrayList<>();
        List<byte[]> taken = new ArrayList<>();
        InboundMessages messages = new InboundMessages(waiting::add, taken::add);
        byte[] large = new byte[1 << 20];
        long fitting = InboundMessages.BYTES_MAX / large.length;

        for (int i = 0; i < 2 * fitting; i++) {
            messages.received("a", large);
        }
        assertEquals(fitting, waiting.size());

        waiting.forEach(Runnable::run);
        messages.received("a", large);
        assertEquals(fitting, taken.size());
        assertEquals(fitting + 1, waiting.size());
    }
}
