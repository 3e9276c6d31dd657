package io.windlass.features.users;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.feature.contract.GoldenEvents;
import io.windlass.kernel.feature.contract.LiveRun;
import io.windlass.kernel.record.UserTable;
import io.windlass.kernel.rule.Deadlines;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class UsersTest {
    private final UsersFeature feature = new UsersFeature();
    private final LiveRun<Users> live = new LiveRun<>(feature);
    private final Users committed = feature.state(live.tables().committed());

    @Test
    void eventsInLogsAreReadAsTheyWere() throws IOException {
        GoldenEvents.check(live.feature(), Path.of("src/test/resources/golden/users/events.txt"));
    }

    @Test
    void theOldestSignOutLeavesMemoryAfterADayAndThenHoldsForItsTenant() {
        Users.UserKey first = Users.UserKey.of(1, "first");
        live.submit(new UserCommand.SignOut(first));
        live.commitAll();
        UserTable before = (UserTable) live.shared();
        live.pass(1_000_000_000);
        for (int i = 0; i < Users.KEPT; i++) {
            live.submit(new UserCommand.SignOut(Users.UserKey.of(2, "u" + i)));
            live.commitAll();
        }

        live.pass(Duration.ofHours(23).toNanos());
        live.commitAll();
        assertEquals(before.find(first.hash()), ((UserTable) live.shared()).find(first.hash()));
        assertEquals(
                1, feature.evictions(committed, Deadlines.at(0), tenant -> true).size());
        live.pass(Duration.ofHours(1).toNanos());
        live.commitAll();

        UserTable after = (UserTable) live.shared();
        assertEquals(Optional.empty(), after.find(first.hash()));
        assertEquals(
                before.find(first.hash()).orElseThrow().validSinceMillis(),
                after.validSinceMillis(Users.UserKey.of(1, UserTable.EVERYONE).hash()));
    }

    @Test
    void aLaterSignOutDoesNotShortenOneThatReachesAhead() {
        Users.UserKey ann = Users.UserKey.of(1, "ann");
        long aheadMillis = 4_000_000_000_000L;

        live.submit(new UserCommand.SignOutAhead(ann, aheadMillis));
        live.submit(new UserCommand.SignOut(ann));
        live.commitAll();

        assertTrue(committed.get(ann).validSinceMillis() > aheadMillis);
    }

    @Test
    void aLogThatIsAheadDoesNotDateASignOut() {
        Users.UserKey ann = Users.UserKey.of(1, "ann");
        live.submit(new UserCommand.SignOut(Users.UserKey.of(1, "bob")));
        long clockMillis = live.log().get(0).moment().timeNanos() / Users.NANOS_PER_MILLI;
        live.pass(Duration.ofHours(8).toNanos());

        live.submit(new UserCommand.SignOutAhead(ann, clockMillis));
        live.commitAll();

        assertEquals(clockMillis + 1, committed.get(ann).validSinceMillis());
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
