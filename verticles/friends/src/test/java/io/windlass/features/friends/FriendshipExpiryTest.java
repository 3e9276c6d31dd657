package io.windlass.features.friends;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.wire.Sink;
import io.windlass.features.friends.state.Friends;
import io.windlass.kernel.feature.contract.CalledFeature;
import io.windlass.kernel.feature.contract.OptionalParts;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    @Test
    void aPostponementOfFormat5LeavesWithItsFriendship() {
        befriendUntil("2030-01-01T00:00:00Z");
        friends.live().rules = command -> new Postponing(command instanceof Relate put ? put.terms() : (Share) command);
        befriendUntil("2040-01-01T00:00:00Z");
        friends.live().rules = UnaryOperator.identity();
        assertEquals(1, friends.live().decided().postponements.count());

        assertTrue(canUnfriend());

        assertEquals(0, friends.live().decided().postponements.count());
    }

    @ParameterizedTest
    @CsvSource({"PUT, '', 2040", "POST, /share, 2030"})
    void aKeyPostponesItsOwnExpiryButNotAnEqualOneOfTheFriend(String method, String verb, String year) {
        String end = "2030-01-01T00:00:00Z";
        friends.call("PUT" + FRIEND, "user_id", "ann", "friend_id", "ben");
        befriendUntil(end);
        friends.call(method + FRIEND + verb, "user_id", "ben", "friend_id", "ann", "expires_at", end);

        befriendUntil("2040-01-01T00:00:00Z");

        String ofFriend = friends.call("GET" + FRIEND, "user_id", "ben", "friend_id", "ann");
        assertTrue(ofFriend.contains(year + "-01-01"), ofFriend);
    }

    private record Postponing(Share share) implements Command<Friends> {
        @Override
        public int type() {
            return share.type();
        }

        @Override
        public void write(Sink sink) {
            share.write(sink);
        }

        @Override
        public Outcome<Friends> decide(Friends state, Moment moment) {
            return new Outcome.Logged<>(Stream.concat(
                            Stream.of(new Expiry.PostponementSet(share, true)),
                            share.logged(state, false, moment).events().stream())
                    .toList());
        }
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
