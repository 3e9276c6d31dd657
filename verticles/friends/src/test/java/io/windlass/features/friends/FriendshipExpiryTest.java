package io.windlass.features.friends;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.friends.state.Friends;
import io.windlass.kernel.feature.contract.CalledFeature;
import io.windlass.kernel.feature.contract.OptionalParts;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class FriendshipExpiryTest {
    private static final String FRIEND = " /v1/users/{user_id}/friends/{friend_id}";

    private final CalledFeature<Friends> friends = new CalledFeature<>(new FriendsFeature());

    @Test
    void aFriendshipEndsAtItsDeadline() {
        befriendUntil("2030-01-01T00:00:00Z");
        friends.pass(Duration.ofDays(36_500));
        assertFalse(canUnfriend());
    }

    @Test
    void anExpiryThatArrivesAfterARenewalEndsNothing() {
        // given
        befriendUntil("2030-01-01T00:00:00Z");
        friends.live().commitAll();
        Friends committed = friends.feature().state(friends.live().tables().committed());
        List<Command<Friends>> due = OptionalParts.due(friends.feature(), committed, Deadlines.at(Long.MAX_VALUE - 1));
        assertFalse(due.isEmpty());
        // when
        befriendUntil("2040-01-01T00:00:00Z");
        due.forEach(friends.live()::submit);
        // then
        assertTrue(canUnfriend());
    }

    private void befriendUntil(String time) {
        String answer = friends.call("PUT" + FRIEND, "user_id", "ann", "friend_id", "ben", "expires_at", time);
        assertTrue(answer.contains("exact"), answer);
    }

    private boolean canUnfriend() {
        return !friends.call("DELETE" + FRIEND, "user_id", "ann", "friend_id", "ben")
                .startsWith("not-friends");
    }
}
