package io.windlass.features.users;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.UserTable;
import io.windlass.kernel.feature.contract.GoldenEvents;
import io.windlass.kernel.feature.contract.LiveRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class UsersTest {
    private final LiveRun<Users> live = new LiveRun<>(new UsersFeature());

    @Test
    void eventsInLogsAreReadAsTheyWere() throws IOException {
        GoldenEvents.check(live.feature(), Path.of("src/test/resources/golden/users/events.txt"));
    }

    @Test
    void theOldestSignOutLeavesMemoryAndThenHoldsForItsTenant() {
        Users.UserKey first = Users.UserKey.of(1, "first");
        live.submit(new UserCommand.SignOut(first));
        live.commitAll();
        UserTable before = (UserTable) live.shared();
        live.pass(1_000_000_000);
        for (int i = 0; i < Users.KEPT; i++) {
            live.submit(new UserCommand.SignOut(Users.UserKey.of(2, "u" + i)));
            live.commitAll();
        }

        live.pass(1);
        live.commitAll();

        UserTable after = (UserTable) live.shared();
        assertEquals(Optional.empty(), after.find(first.hash()));
        assertEquals(
                before.find(first.hash()).orElseThrow().validSinceMillis(),
                after.validSinceMillis(Users.UserKey.of(1, UserTable.EVERYONE).hash()));
    }

    @Test
    void aRateBeyondTheLimitIsRefusedUntilAnotherIsReset() {
        for (int i = 0; i < UserCommand.RATES_MAX; i++) {
            assertTrue(setsRate("u" + i, 5));
        }

        assertFalse(setsRate("late", 5));
        assertTrue(setsRate("u0", 6) && setsRate("u0", 0) && setsRate("late", 5));
    }

    private boolean setsRate(String user, int rate) {
        live.commitAll();
        return live.submit(new UserCommand.SetUserRate(Users.UserKey.of(0, user), rate)) instanceof Answer.Accepted;
    }
}
