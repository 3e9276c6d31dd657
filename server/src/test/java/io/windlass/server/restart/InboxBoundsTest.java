package io.windlass.server.restart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.partition.node.Limits;
import io.windlass.kernel.simulation.SimulatedDisk;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A command that finds the inbox full is refused and has no effect. */
class InboxBoundsTest {
    private static final String OPEN = "PUT /v1/accounts/{account_id}";
    private static final int EXCESS = 50;

    private final Machine machine = new Machine(new SimulatedDisk(() -> 0), Limits.State.DEFAULT).boot();
    private final List<Reply> replies = new ArrayList<>();

    @Test
    void moreCommandsThanTheInboxHoldsAreOverload() {
        int most = machine.limits().inboxCommands();
        expectExactly(most, Map.of());
    }

    @Test
    void moreBytesThanTheInboxHoldsAreOverload() {
        Limits limits = machine.limits();
        int most = (int) (limits.inboxBytes() / 8_192);
        assertTrue(most < limits.inboxCommands());
        expectExactly(most, Map.of("note", "x"));
    }

    @Test
    void aBatchIsAdmittedOrRefusedWhole() {
        int count = machine.limits().inboxCommands() + EXCESS;
        for (String batch : List.of("a", "b")) {
            openAll(batch, count);
        }
        machine.time().until(() -> replies.size() == 2 * count);

        assertTrue(replies.subList(0, count).stream().allMatch(InboxBoundsTest::isOverload));
        assertTrue(replies.subList(count, 2 * count).stream().allMatch(Reply::isAccepted));
    }

    @Test
    void singleCommandsHaveABoundedReserveBesideABatchThatFillsTheInbox() {
        int count = machine.limits().inboxCommands();
        int reserve = (int) (machine.limits().inboxBytes() / 8 / 8_192);
        openAll("a", count);

        for (int i = 0; i < reserve + EXCESS; i++) {
            open("single" + i, Map.of("note", "x"));
        }
        machine.time().until(() -> replies.size() == count + reserve + EXCESS);

        assertTrue(replies.subList(0, EXCESS).stream().allMatch(InboxBoundsTest::isOverload));
        assertTrue(replies.subList(EXCESS, replies.size()).stream().allMatch(Reply::isAccepted));
    }

    private void openAll(String prefix, int count) {
        machine.partition()
                .submitWhole(
                        count * 512, false, () -> IntStream.range(0, count).forEach(i -> open(prefix + i, Map.of())));
    }

    /** The loop does not run between the calls, so all commands stay in the inbox. */
    private void expectExactly(int most, Map<String, String> metadata) {
        long before = machine.partition().committed().sequence();
        for (int i = 0; i < most + EXCESS; i++) {
            open("a" + i, metadata);
        }
        assertEquals(EXCESS, replies.size());
        assertTrue(replies.stream().allMatch(InboxBoundsTest::isOverload), "" + replies);
        machine.time().until(() -> replies.size() == most + EXCESS);
        assertEquals(before + most, machine.partition().committed().sequence());
        assertTrue(replies.subList(EXCESS, replies.size()).stream()
                .allMatch(reply -> reply.answer() instanceof Answer.Accepted));
        open("a" + most, metadata);
        machine.time().until(() -> replies.size() == most + EXCESS + 1);
        assertEquals(before + most + 1, machine.partition().committed().sequence());
    }

    private void open(String account, Map<String, String> metadata) {
        machine.begin(
                replies::add, OPEN, "account_id", account, "kind", "customer", "currency", "USD", "metadata", metadata);
    }

    private static boolean isOverload(Reply reply) {
        return reply.answer() instanceof Unavailable refusal && refusal.reason() == Unavailable.Reason.OVERLOADED;
    }
}
