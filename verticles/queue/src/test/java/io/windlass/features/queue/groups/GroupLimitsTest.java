package io.windlass.features.queue.groups;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.queue.Shop;
import io.windlass.features.queue.batch.Bytes;
import io.windlass.features.queue.state.ConsumerGroups;
import io.windlass.features.queue.state.QueueCommand;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.membership.GroupMember;
import io.windlass.kernel.answer.Answer;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class GroupLimitsTest {
    private static final Group.Id GROUP = new Group.Id(0, "shipping");

    private final Shop shop = new Shop();

    @Test
    void subscriptionsAndAssignmentsOfAnySizeAreKeptAndFreed() {
        int generation = 0;
        for (int size : new int[] {10, 65_531, 65_532, 900_000, 10, 900_000}) {
            byte[] content = new byte[size];
            new Random(size).nextBytes(content);
            Bytes bytes = new Bytes(ByteBuffer.wrap(content));

            submit(join("m", bytes));
            submit(new Assign(GROUP, "m", ++generation, List.of(new Assign.Share("m", bytes))));

            ConsumerGroups readers = shop.state().readers;
            GroupMember member = readers.member(readers.group(GROUP), "m").orElseThrow();
            assertEquals(bytes, member.metadata("range"));
            assertEquals(bytes, member.assignment());
        }
        long held = memoryBytes();
        submit(new Leave(GROUP, List.of("m"), /* isForSilence= */ false));
        // The last chunk of the byte store stays.
        assertTrue(held - memoryBytes() > 1_600_000);
    }

    private long memoryBytes() {
        return shop.live().tables().measure(/* changedOnly= */ false, (table, count) -> {});
    }

    private Answer submit(QueueCommand command) {
        Answer answer = shop.live().submit(command);
        shop.live().commitAll();
        return answer;
    }

    private static Join join(String member, Bytes subscription) {
        return new Join(
                GROUP,
                member,
                true,
                "",
                new GroupMember.Times(1, 1),
                "consumer",
                List.of(new GroupMember.Protocol("range", subscription)));
    }
}
