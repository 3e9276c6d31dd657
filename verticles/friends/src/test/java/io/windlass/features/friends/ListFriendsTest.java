package io.windlass.features.friends;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.friends.state.Friends;
import io.windlass.kernel.feature.contract.CalledFeature;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class ListFriendsTest {
    private static final String LIST = "GET /v1/users/{user_id}/friends";
    private static final String FRIEND = " /v1/users/{user_id}/friends/{friend_id}";
    private static final Pattern NAMED = Pattern.compile("(?:friend_id|precision|next_cursor)\\W+(\\w+)");

    private final CalledFeature<Friends> friends = new CalledFeature<>(new FriendsFeature());

    @Test
    void pagesListEachFriendOnceWithTheUsersOwnPrecision() {
        // given friends with lower and higher ids than the user's, and a former friend
        befriend("max", "zoe", "coarse");
        befriend("ann", "max", "off");
        befriend("max", "ben", "off");
        befriend("max", "eva", "exact");
        befriend("ann", "zoe", "exact");
        friends.call("DELETE" + FRIEND, "user_id", "eva", "friend_id", "max");
        // when
        String first = friends.call(LIST, "user_id", "max", "limit", "2");
        String last = friends.call(LIST, "user_id", "max", "limit", "1", "cursor", "ben");
        // then
        assertEquals(List.of("ann", "exact", "ben", "off", "ben"), named(first), first);
        assertEquals(List.of("zoe", "coarse", "null"), named(last), last);
    }

    @Test
    void onlyFriendsAndThoseWhoInviteAreListedByName() {
        List<String> users = List.of("friend", "inviter", "invited");
        users.forEach(user -> friends.call("PUT /v1/users/{user_id}", "user_id", user, "name", "Dr " + user));
        befriend("max", "friend", "off");
        friends.call("POST" + FRIEND + "/invite", "user_id", "inviter", "friend_id", "max");
        friends.call("POST" + FRIEND + "/invite", "user_id", "max", "friend_id", "invited");

        String list = friends.call(LIST, "user_id", "max");

        assertEquals(
                List.of("friend", "inviter"),
                users.stream().filter(user -> list.contains("Dr " + user)).toList());
    }

    @Test
    void anUnknownUserHasNoFriends() {
        String answer = friends.call(LIST, "user_id", "nobody");
        assertTrue(answer.contains("[]"), answer);
    }

    private void befriend(String user, String friend, String precision) {
        friends.call("PUT" + FRIEND, "user_id", user, "friend_id", friend, "precision", precision);
    }

    private static List<String> named(String answer) {
        return NAMED.matcher(answer).results().map(found -> found.group(1)).toList();
    }
}
