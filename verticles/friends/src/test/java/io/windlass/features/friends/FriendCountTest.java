package io.windlass.features.friends;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.friends.state.FriendCount;
import io.windlass.features.friends.state.Friends;
import io.windlass.kernel.feature.contract.CalledFeature;
import org.junit.jupiter.api.Test;

class FriendCountTest {
    private static final String FRIEND = "/v1/users/{user_id}/friends/{friend_id}";

    private final CalledFeature<Friends> friends = new CalledFeature<>(new FriendsFeature());

    @Test
    void nobodyHasMoreThanFiveThousandFriends() {
        // given
        for (int i = 0; i < FriendCount.MAX; i++) {
            assertTrue(befriend("m", (i % 2 == 0 ? "a" : "z") + i).contains("exact"));
        }
        // when
        String refused = befriend("new", "m");
        // then
        assertTrue(refused.startsWith("too-many-friends"), refused);
        String changed = befriend("m", "z1");
        assertTrue(changed.contains("exact"), changed);
        // when
        call("DELETE", "m", "a0");
        // then
        String accepted = befriend("new", "m");
        assertTrue(accepted.contains("exact"), accepted);
        assertTrue(befriend("other", "m").startsWith("too-many-friends"));
    }

    private String befriend(String user, String friend) {
        return call("PUT", user, friend);
    }

    private String call(String method, String user, String friend) {
        return friends.call(method + " " + FRIEND, "user_id", user, "friend_id", friend);
    }
}
