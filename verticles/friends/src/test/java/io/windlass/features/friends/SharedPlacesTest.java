package io.windlass.features.friends;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Towns that share an engine outside see the same users. */
class SharedPlacesTest {
    private static final double RADIUS = 1_000;

    private final SharedPlaces places = new SharedPlaces();
    private final Town town = new Town(3, 1, LiveRules.USUAL, places);
    private final Phone anna = new Phone();

    @Test
    void aFriendInAnotherTownIsSeenComingAndGoing() {
        Town other = new Town(2, 1, LiveRules.USUAL, places);
        town.befriend("anna", "ben");
        open(town, "anna", anna);
        LiveSession bens = open(other, "ben", new Phone());
        for (int metres : List.of(300, 400, 5_000)) {
            move(other, bens, metres);
            town.pass(200);
        }
        assertEquals(List.of("snapshot", "moved ben 300", "moved ben 400", "left ben far"), anna.told);
    }

    @Test
    void afterAFailOverTheEngineKnowsWhereSilentFriendsAre() {
        town.befriend("anna", "ben");
        move(town, open(town, "ben", new Phone()), 200);
        for (int partition = 0; partition < 3; partition++) {
            town.failOver(partition);
        }
        open(town, "anna", anna);
        assertEquals(Set.of("ben"), anna.screen.keySet());
    }

    @Test
    void aDeletedUserLeavesTheEngine() {
        move(town, open(town, "ben", new Phone()), 200);

        town.delete("ben");
        town.pass(100);

        Town other = new Town(2, 1, LiveRules.USUAL, places);
        other.befriend("anna", "ben");
        move(other, open(other, "anna", anna), 0);
        other.pass(300);
        assertEquals(List.of("snapshot"), anna.told);
    }

    @Test
    void whoOnlyListensIsWhereTheEngineSays() {
        Town other = new Town(2, 1, LiveRules.USUAL, places);
        move(other, open(other, "anna", new Phone()), 0);
        move(other, open(other, "ben", new Phone()), 200);
        town.befriend("anna", "ben");
        town.desks.get(0).open(0, "anna", RADIUS, anna);
        town.pass(300);
        assertEquals(Set.of("ben"), anna.screen.keySet());
    }

    @Test
    void aNewFriendIsLookedFor() {
        Town other = new Town(2, 1, LiveRules.USUAL, places);
        move(other, open(other, "ben", new Phone()), 500);
        open(town, "anna", anna);
        town.befriend("anna", "ben");
        town.pass(200);
        assertEquals(Map.of("ben", 5_000L), anna.screen);
    }

    @Test
    void usersWhomNobodyWantsAnyMoreAreNotFollowed() {
        town.befriend("anna", "ben");
        LiveSession annas = open(town, "anna", anna);
        assertEquals(2, places.followed());
        town.desks.get(0).close(annas);
        town.pass(200);
        assertEquals(0, places.followed());
    }

    /** Opens a client in the middle of a town. */
    private static LiveSession open(Town town, String user, Phone phone) {
        LiveSession session = town.desks.get(0).open(0, user, RADIUS, phone);
        move(town, session, 0);
        return session;
    }

    private static void move(Town town, LiveSession session, double north) {
        town.desks.get(0).moved(session, town.at(session.user().name(), north, 0), 5);
        town.pass(200);
    }
}
