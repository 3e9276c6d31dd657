package io.windlass.kernel.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;

/** A founder is cut off before its first entry and removed, and then its node is wanted again. */
public class RemovedFounderTest {
    @Test
    void itLearnsOfItsRemovalAndItsNodeJoinsAnew() {
        assertEquals(Optional.empty(), new Scenario().apply(1));
    }

    /** The run and its failure, also for a planted bug. It is the same for every seed. */
    public static final class Scenario implements LongFunction<Optional<String>> {
        @Override
        public Optional<String> apply(long seed) {
            // given
            GroupRun group = new GroupRun(20, "n1", "n2", "n3");
            group.place(true, "n1", "n2", "n3");
            group.startAll();
            assertTrue(group.time().until(() -> group.isFounded("n3"), 5_000));
            group.cut("n3");
            group.commit();
            group.place(false, "n1", "n2");
            group.time().pass(5_000);
            MemberRun founder = group.member("n3");
            assertFalse(founder.hasFailed());

            // when
            group.place(false, "n1", "n2", "n3");
            group.heal();

            // then
            if (!group.time().until(founder::hasFailed, 10_000)) {
                return Optional.of("the removed founder still waits: " + founder);
            }
            assertTrue(founder.told().contains("failed " + new ReplicaRemovedException()), founder.toString());
            group.kill("n3", false);
            group.wipe("n3");
            group.start("n3");
            group.converge();
            return Optional.empty();
        }
    }
}
