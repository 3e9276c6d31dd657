package io.windlass.features.friends;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.friends.state.Erasure;
import io.windlass.features.friends.state.FriendCount;
import io.windlass.features.friends.state.Friends;
import io.windlass.features.friends.state.Pair;
import io.windlass.features.friends.state.UserId;
import io.windlass.features.friends.state.UserProfile;
import io.windlass.kernel.feature.contract.LiveRun;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.ports.memory.Holder;
import io.windlass.kernel.rule.Command;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FriendsMemoryTest {
    private static final UserId ANN = new UserId(7, "ann");
    private static final Pair PAIR = Pair.of(7, "ann", "ben");

    private final FriendsFeature feature = new FriendsFeature();
    private final LiveRun<Friends> run = new LiveRun<>(feature);

    private void pass(int days) {
        run.commitAll();
        run.pass(Duration.ofDays(days).toNanos());
    }

    @Test
    void knownUsersAndRelationsAreNoNewItems() {
        List<Command<Friends>> commands = List.of(
                new PutUser(new UserProfile(ANN, Optional.empty(), List.of())),
                Relate.of(Relate.Move.PUT, PAIR, true),
                Relate.of(Relate.Move.BLOCK, PAIR, false));
        commands.forEach(command -> assertEquals(Growth.NEW_ITEM, command.growth(run.decided())));
        commands.subList(0, 2).forEach(run::submit);
        assertEquals(
                List.of(Growth.CHANGE, Growth.NONE, Growth.NONE),
                commands.stream().map(command -> command.growth(run.decided())).toList());
    }

    @Test
    void theCountOfFriendsIsHeldByTheTenant() {
        run.submit(new Befriend(PAIR, true, Optional.empty(), Long.MAX_VALUE));
        run.commitAll();
        Friends committed = feature.state(run.tables().committed());
        assertEquals(Optional.of(Holder.of(7)), feature.holder(committed, new FriendCount(ANN.key(), 1)));
    }

    @Test
    void theTombstoneOfAHistoryLeavesAfterTheRetention() {
        run.submit(new UserDeletion.DeleteUser(ANN));
        pass(31);
        assertTrue(run.decided().isErased(ANN.key(), 0));
        pass(2);
        assertFalse(run.decided().isErased(ANN.key(), 0));
    }

    @Test
    void aLaterErasureKeepsItsTombstone() {
        run.submit(new EraseLocations(ANN));
        Erasure first = new Erasure(ANN.key(), run.log().get(0).moment().timeNanos());
        pass(1);
        run.submit(new EraseLocations(ANN));
        run.submit(new ForgetErasure(first));
        assertTrue(run.decided().isErased(ANN.key(), 0));
    }
}
