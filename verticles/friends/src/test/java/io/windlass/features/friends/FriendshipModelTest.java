package io.windlass.features.friends;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.base.wire.Timestamps;
import io.windlass.features.friends.state.FriendCount;
import io.windlass.features.friends.state.Friends;
import io.windlass.features.friends.state.Pair;
import io.windlass.features.friends.state.UserId;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Errand;
import io.windlass.kernel.feature.contract.CalledGroup;
import io.windlass.kernel.feature.contract.JsonText;
import io.windlass.kernel.feature.contract.LiveRun;
import io.windlass.kernel.feature.contract.Members;
import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.query.Question;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An application changes the friendships of users in three partitions, against a model. */
class FriendshipModelTest {
    private static final String USER = " /v1/users/{user_id}";
    private static final String FRIEND = USER + "/friends/{friend_id}";
    private static final List<String> USERS = List.of("ann", "ben", "cy", "dora");
    private static final long NEVER = Long.MAX_VALUE;
    private static final long HOUR = Duration.ofHours(1).toNanos();

    private final FriendsFeature feature = new FriendsFeature();
    private final CalledGroup<Friends> group = CalledGroup.of(feature, 3);
    private final Map<List<String>, Side> sides = new HashMap<>();

    /** The end of each friendship, which is temporary if its first PUT has an expiry. */
    private final Map<Set<String>, Long> ends = new HashMap<>();

    /** The time of the partitions, but for the milliseconds that their events take. */
    private long now = 1_800_000_000_000_000_000L;

    /**
     * @param end empty if the user has set no expiry
     */
    private record Side(String precision, Optional<Long> end) {}

    @Seeds(30)
    void eachSideKeepsItsOwnPrecisionAndExpiry(long seed) {
        Random random = new Random(seed);
        for (int step = 0; step < 60; step++) {
            List<String> users = new ArrayList<>(USERS);
            Collections.shuffle(users, random);
            String user = users.get(0);
            int dice = random.nextInt(20);
            if (dice == 0) {
                group.call("DELETE" + USER, "user_id", user);
                sides.keySet().removeIf(pair -> pair.contains(user));
            } else if (dice < 5) {
                group.partitions().forEach(run -> run.pass(HOUR));
                // A turn hides one user of a friendship.
                group.partitions().forEach(run -> run.pass(1));
                now += HOUR;
                expire();
            } else {
                put(user, users.get(1), random);
            }
            carry();
            USERS.forEach(one -> USERS.forEach(other -> check(one, other)));
        }
    }

    @Test
    void aDeletedUserWithMoreFriendsThanOneStepEndsLeavesOnlyAHash() {
        group.call("PUT" + USER, "user_id", "max", "name", "Max");
        for (int i = 0; i < 450; i++) {
            String friend = (i % 3 == 0 ? "z" : i % 3 == 1 ? "a" : "y") + i;
            group.call("PUT" + FRIEND, "user_id", "max", "friend_id", friend, "expires_at", FieldType.NULL);
        }

        Answer answer = group.call("DELETE" + USER, "user_id", "max");

        assertEquals(Map.of("user_id", "max"), Members.of(((Answer.Accepted) answer).document()));
        carry();
        group.partitions().forEach(run -> run.pass(HOUR));
        for (int round = 0; round < 5; round++) {
            group.partitions().forEach(run -> run.pass(1));
            carry();
        }
        Map<String, Long> rows = new HashMap<>();
        for (LiveRun<Friends> run : group.partitions()) {
            feature.tables()
                    .forEach(table -> rows.merge(
                            table.name(), run.tables().committed().rows(table).count(), Long::sum));
        }
        rows.values().removeIf(count -> count == 0);
        assertEquals(Map.of("erased-locations", 1L), rows);
    }

    /** The model has the users who have said yes to another, and those who block one. */
    @Seeds(30)
    void onlyUsersWhoHaveBothSaidYesSeeEachOther(long seed) {
        Random random = new Random(seed);
        Set<List<String>> yes = new HashSet<>();
        Set<List<String>> blocks = new HashSet<>();
        for (int step = 0; step < 300; step++) {
            List<String> users = new ArrayList<>(USERS);
            Collections.shuffle(users, random);
            List<String> own = List.of(users.get(0), users.get(1));
            List<String> back = List.of(users.get(1), users.get(0));
            String verb = List.of("invite", "invite", "accept", "decline", "share", "block", "unblock", "unblock")
                    .get(random.nextInt(8));
            group.call("POST" + FRIEND + "/" + verb, "user_id", own.get(0), "friend_id", own.get(1));
            carry();
            if (verb.equals("block")) {
                blocks.add(own);
            } else if (verb.equals("unblock")) {
                blocks.remove(own);
            } else if (verb.equals("invite") || (verb.equals("accept") && yes.contains(back))) {
                yes.add(own);
            } else if (verb.equals("decline") && !yes.contains(own)) {
                yes.remove(back);
            }
            if (blocks.contains(own) || blocks.contains(back)) {
                yes.removeAll(List.of(own, back));
            }
            String state = List.of("none", "invited", "friends")
                    .get((yes.contains(own) ? 1 : 0) + (yes.contains(back) ? 1 : 0));
            for (List<String> side : List.of(own, back)) {
                checkState(side.get(0), side.get(1), blocks.contains(side) ? "blocked" : state);
            }
        }
    }

    @Test
    void aLateRequestToHideDoesNotRevealTheUserWhoHasJustLeft() {
        group.call("PUT" + FRIEND, "user_id", "dan", "friend_id", "eve");
        group.call("DELETE" + FRIEND, "user_id", "eve", "friend_id", "dan");
        group.call("PUT" + FRIEND, "user_id", "dan", "friend_id", "eve", "precision", "off");
        group.call("PUT" + FRIEND, "user_id", "eve", "friend_id", "dan", "expires_at", FieldType.NULL);
        carry();

        checkState("eve", "dan", "invited");
    }

    @Test
    void removingABlockedFriendKeepsTheBlock() {
        group.call("POST" + FRIEND + "/block", "user_id", "ben", "friend_id", "cy");
        group.call("DELETE" + FRIEND, "user_id", "ben", "friend_id", "cy");
        carry();

        checkState("ben", "cy", "blocked");
    }

    @Test
    void usersWhoBothShareForAnHourStayFriends() {
        String end = Timestamps.format(now + HOUR);
        group.call("POST" + FRIEND + "/invite", "user_id", "ann", "friend_id", "ben", "expires_at", end);
        group.call("POST" + FRIEND + "/accept", "user_id", "ben", "friend_id", "ann", "expires_at", end);

        for (int turn = 0; turn < 2; turn++) {
            group.partitions().forEach(run -> run.pass(2 * HOUR));
            carry();
        }

        checkState("ben", "ann", "friends");
        assertEquals("off null", members(group.call("GET" + FRIEND, "user_id", "ann", "friend_id", "ben")));
        assertEquals("off null", members(group.call("GET" + FRIEND, "user_id", "ben", "friend_id", "ann")));
    }

    @ParameterizedTest
    @CsvSource({"ann, ben, 9, exact", "ben, ann, 9, off", "ann, ben, , off", "ben, ann, , exact"})
    void aKeyShortensATemporaryFriendshipWhateverAUserHasChosen(
            String courier, String customer, Integer hours, String precision) {
        setExpiry("PUT" + FRIEND, courier, customer, 5);
        group.call("PUT" + FRIEND, "user_id", customer, "friend_id", courier, "precision", precision);
        setExpiry("POST" + FRIEND + "/share", courier, customer, hours);

        setExpiry("PUT" + FRIEND, courier, customer, 1);

        passTwoHours();
        checkState(customer, courier, "none");
    }

    @Test
    void aKeyShortensATemporaryFriendshipToTheExpiryOfItsUser() {
        setExpiry("PUT" + FRIEND, "ann", "ben", 5);
        setExpiry("POST" + FRIEND + "/share", "ann", "ben", 1);

        setExpiry("PUT" + FRIEND, "ann", "ben", 1);

        passTwoHours();
        checkState("ben", "ann", "none");
    }

    @Test
    void aUserCannotPostponeTheEndOfATemporaryFriendship() {
        setExpiry("PUT" + FRIEND, "ann", "ben", 1);
        setExpiry("POST" + FRIEND + "/share", "ann", "ben", null);

        passTwoHours();
        checkState("ben", "ann", "none");
    }

    @ParameterizedTest
    @CsvSource({"PUT, '', off", "POST, /share, exact"})
    void theExpiryOfAKeysPutHidesBothLastingFriendsAndThatOfShareOne(String method, String verb, String other) {
        group.call("PUT" + FRIEND, "user_id", "ann", "friend_id", "ben");
        setExpiry(method + FRIEND + verb, "ann", "ben", 1);

        passTwoHours();
        passTwoHours();
        checkState("ben", "ann", "friends");
        assertEquals("off null", members(group.call("GET" + FRIEND, "user_id", "ann", "friend_id", "ben")));
        assertEquals(other + " null", members(group.call("GET" + FRIEND, "user_id", "ben", "friend_id", "ann")));
    }

    @Test
    void aHiddenUserCanSetTheExpiryBeforeThePrecision() {
        String share = "POST" + FRIEND + "/share";
        String end = Timestamps.format(now + HOUR);
        group.call("PUT" + FRIEND, "user_id", "ann", "friend_id", "ben", "precision", "off");

        Answer hidden = group.call(share, "user_id", "ann", "friend_id", "ben", "expires_at", end);
        assertEquals("off " + end, members(hidden));

        Answer shown = group.call(share, "user_id", "ann", "friend_id", "ben", "precision", "exact");
        assertEquals("exact " + end, members(shown));
    }

    @Test
    void aBlockedUserCannotEndTheBlock() {
        group.call("POST" + FRIEND + "/block", "user_id", "ben", "friend_id", "cy");
        group.call("DELETE" + FRIEND, "user_id", "cy", "friend_id", "ben");
        group.call("DELETE" + USER, "user_id", "cy");
        carry();

        assertEquals("blocked", members(group.call("PUT" + FRIEND, "user_id", "cy", "friend_id", "ben")));
    }

    @Test
    void invitationsOfStrangersDoNotUseUpAUsersFriends() {
        for (int i = 0; i < FriendCount.MAX; i++) {
            group.call("POST" + FRIEND + "/invite", "user_id", "s" + i, "friend_id", "ben");
        }

        assertEquals(
                "too-many-friends",
                members(group.call("POST" + FRIEND + "/invite", "user_id", "z", "friend_id", "ben")));
        assertEquals("exact null", members(group.call("PUT" + FRIEND, "user_id", "ben", "friend_id", "cy")));
    }

    @Test
    void anInvitationOfFormat3HidesBothUsersAfterTheUpgrade() {
        for (String friend : USERS) {
            Pair pair = Pair.of(0, "al", friend);
            group.submit(new Verb.Intent<>(
                    pair.toFirst(), new Share(new Befriend(pair, true, Optional.empty(), NEVER), true, false)));
            carry();
            group.partitions().forEach(run -> run.pass(HOUR));
            carry();

            checkState("al", friend, "invited");
            checkState(friend, "al", "invited");
            assertEquals(
                    "exact null",
                    members(group.call("POST" + FRIEND + "/accept", "user_id", friend, "friend_id", "al")));
        }
    }

    private void setExpiry(String route, String user, String friend, Integer hours) {
        Object end = hours == null ? FieldType.NULL : Timestamps.format(now + hours * HOUR);
        group.call(route, "user_id", user, "friend_id", friend, "expires_at", end);
        carry();
    }

    private void passTwoHours() {
        for (int turn = 0; turn < 2; turn++) {
            group.partitions().forEach(run -> run.pass(HOUR + 1));
            carry();
        }
    }

    private void checkState(String user, String friend, String state) {
        Answer read = group.call("GET" + FRIEND, "user_id", user, "friend_id", friend);
        assertEquals(
                state,
                read instanceof Answer.Accepted found
                        ? Members.of(found.document()).get("state")
                        : "none");
        assertEquals(
                !state.equals("none"),
                JsonText.of(group.call("GET" + USER + "/friends", "user_id", user, "state", state))
                        .contains('"' + friend + '"'));
        UserId id = new UserId(0, user);
        List<Boolean> isShown = new ArrayList<>();
        group.partitions().get(id.home(3, 0)).ask((Question<Friends>) (rows, moment) -> Lookup.done(
                isShown::add,
                rows.graph().find(id.key(), new UserId(0, friend).key()).isPresent()));
        assertEquals(List.of(state.equals("friends")), isShown);
    }

    private void put(String user, String friend, Random random) {
        List<Object> fields = new ArrayList<>(List.of("user_id", user, "friend_id", friend));
        Side fresh = new Side("exact", Optional.empty());
        boolean isNew = sides.putIfAbsent(List.of(friend, user), fresh) == null;
        Set<String> both = Set.of(user, friend);
        if (isNew) {
            ends.put(both, NEVER);
        }
        Side side = sides.getOrDefault(List.of(user, friend), fresh);
        if (random.nextBoolean()) {
            side = new Side(List.of("exact", "coarse", "off").get(random.nextInt(isNew ? 2 : 3)), side.end());
            fields.addAll(List.of("precision", side.precision()));
        }
        if (random.nextBoolean()) {
            int hours = random.nextInt(4);
            long end = hours == 0 ? NEVER : now + hours * HOUR - HOUR / 2;
            Side other = sides.get(List.of(friend, user));
            Optional<Long> chosen = other.end().filter(nanos -> !nanos.equals(ends.get(both)));
            if (isNew || ends.get(both) != NEVER) {
                ends.put(both, end);
            } else {
                chosen = Optional.of(end).filter(nanos -> nanos != NEVER);
            }
            sides.put(List.of(friend, user), new Side(other.precision(), chosen));
            side = new Side(side.precision(), Optional.of(end));
            fields.addAll(List.of("expires_at", hours == 0 ? FieldType.NULL : Timestamps.format(end)));
        }
        sides.put(List.of(user, friend), side);
        assertEquals(expected(user, friend), members(group.call("PUT" + FRIEND, fields.toArray())));
    }

    private void expire() {
        sides.keySet().removeIf(pair -> ends.get(Set.copyOf(pair)) <= now);
        sides.replaceAll((pair, side) -> side.end().orElse(NEVER) <= now ? new Side("off", Optional.empty()) : side);
    }

    private long end(String user, String friend) {
        return Math.min(sides.get(List.of(user, friend)).end().orElse(NEVER), ends.get(Set.of(user, friend)));
    }

    private String expected(String user, String friend) {
        if (!sides.containsKey(List.of(user, friend))) {
            return "not-friends";
        }
        long end = end(user, friend);
        return sides.get(List.of(user, friend)).precision() + " " + (end == NEVER ? null : Timestamps.format(end));
    }

    private void check(String user, String friend) {
        assertEquals(
                expected(user, friend),
                members(group.call("GET" + FRIEND, "user_id", user, "friend_id", friend)),
                user + " to " + friend);
    }

    private static String members(Answer answer) {
        if (answer instanceof Answer.Accepted accepted) {
            Map<String, Object> members = Members.of(accepted.document());
            return members.get("precision") + " " + members.get("expires_at");
        }
        return JsonText.of(answer).split(" ", 2)[0];
    }

    private void carry() {
        for (LiveRun<Friends> run : group.partitions()) {
            run.commitAll();
            List<Errand<Friends>> errands = new ArrayList<>();
            run.ask((Question<Friends>) (rows, moment) -> Lookup.done(errands::addAll, feature.errands(rows)));
            for (Errand<Friends> errand : errands) {
                group.submit(new Verb.Intent<>(errand.to(), errand.command()));
                group.submit(new Verb.Intent<>(errand.from(), errand.then()));
            }
        }
    }
}
