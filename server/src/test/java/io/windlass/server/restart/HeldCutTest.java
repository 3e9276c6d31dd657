package io.windlass.server.restart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.partition.node.Limits;
import io.windlass.kernel.simulation.SimulatedDisk;
import io.windlass.kernel.table.Cut;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Transfers change all accounts while slow readers hold their old rows. */
class HeldCutTest {
    private static final int ACCOUNTS = 2_000;
    private static final int BATCH = 100;

    @Test
    void transfersWaitWhileCutsFillTheMemoryAndNoneIsRefused() {
        Limits.State limits = new Limits.State(1L << 40, 1L << 40, 8 << 20);
        Machine machine = new Machine(new SimulatedDisk(new Random(1)::nextLong), limits).boot();
        machine.open("bank", "external");
        for (int account = 0; account < ACCOUNTS; account++) {
            machine.open("a" + account, "customer");
        }
        List<Cut> cuts = new ArrayList<>();
        List<Reply> replies = new ArrayList<>();
        int sent = 0;
        while (replies.size() == sent) {
            assertTrue(cuts.size() < 100, "the cuts hold several times the memory");
            cuts.add(machine.partition().cut());
            for (int i = 0; i < BATCH; i++, sent++) {
                machine.begin(
                        replies::add,
                        "POST /v1/transfers",
                        Machine.transferFields("t" + sent, "bank", "a" + sent % ACCOUNTS));
            }
            pass(machine);
        }
        assertTrue(cuts.size() > 10, "the transfers have waited although there was room");

        cuts.forEach(Cut::release);
        pass(machine);

        assertEquals(sent, replies.stream().filter(Reply::isAccepted).count());
    }

    private static void pass(Machine machine) {
        List<Boolean> over = new ArrayList<>();
        machine.time().schedule(() -> over.add(true), 20_000_000);
        machine.time().until(() -> !over.isEmpty());
    }
}
