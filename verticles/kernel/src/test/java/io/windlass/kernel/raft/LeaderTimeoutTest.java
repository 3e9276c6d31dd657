package io.windlass.kernel.raft;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

class LeaderTimeoutTest {
    @Test
    void aSilentLeaderIsReplacedAfterTheTimeoutAndNoSooner() {
        for (int millis : List.of(300, 550, 3_000)) {
            GroupRun group = new GroupRun(100, "a", "b", "c");
            group.setTimeout(millis);
            group.startAll();
            group.commit();
            List<String> followers = group.followers();
            BooleanSupplier isReplaced =
                    () -> followers.stream().anyMatch(name -> group.member(name).decides());

            group.cut(group.leader().name());

            assertFalse(group.time().until(isReplaced, millis - 150));
            assertTrue(group.time().until(isReplaced, millis + 500));
        }
    }
}
