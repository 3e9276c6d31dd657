package io.windlass.features.friends;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.friends.state.Precision;
import io.windlass.features.friends.state.Sighting;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;

/** Clients receive the locations of moving friends. */
class LiveFriendsTest {
    private static final double RADIUS = 1_000;

    private final Town town = new Town(3, 2, LiveRules.USUAL);
    private final List<Boolean> answers = new ArrayList<>();
    private final Phone anna = new Phone();
    private final Phone ben = new Phone();

    @Test
    void aFriendIsSeenComingAndGoing() {
        town.befriend("anna", "ben");
        LiveSession annas = open(0, "anna", anna);
        LiveSession bens = open(1, "ben", ben);
        move(0, annas, 0, 0);
        move(1, bens, 400, 300);
        move(1, bens, 300, 400);
        move(1, bens, 900, 900);
        move(1, bens, 20_000, 0);
        move(1, bens, 0, 100);
        assertEquals(List.of("snapshot", "moved ben 500", "moved ben 500", "left ben far", "moved ben 100"), anna.told);
        assertEquals(Map.of("anna", 1_000L), ben.screen);
    }

    @Test
    void aQueryFailsRatherThanOmitTheFriendsOfAPartitionWithoutALeader() {
        move(0, open(0, "anna", anna), 0, 0);
        town.leaderless.add((town.home("anna") + 1) % 3);
        List<Answer> results = new ArrayList<>();

        town.desks.get(0).ask(0, "anna", RADIUS, town.nowNanos, results::add);
        town.pass(6_000);
        assertInstanceOf(Unavailable.class, results.get(0));

        town.desks.get(0).ask(0, "anna", RADIUS, town.nowNanos, results::add);
        town.pass(1_500);
        town.leaderless.clear();
        town.pass(4_000);
        assertInstanceOf(Answer.Accepted.class, results.get(1));
    }

    @Test
    void aPhoneHearsOfALocationThatIsDroppedBeforeALeaderHasIt() {
        Phone tablet = new Phone();
        LiveSession annas = open(0, "anna", anna);
        move(0, open(0, "anna", tablet), 0, 0);
        town.pass(1_000);
        town.isLost = () -> true;

        for (int i = 0; i <= 32_000 / 3; i++) {
            town.desks.get(0).moved(annas, town.at("anna", 0, 0), 0);
        }

        assertEquals(List.of("snapshot", "error outcome-unknown"), anna.told);
        assertEquals(List.of("snapshot"), tablet.told);
    }

    @Test
    void locationsGoOnInAFullPoolAndCountUntilTheyEnd() {
        town.memory.hold(town.memory.free());
        LongSupplier counted = () -> town.memory.pool().used() - town.memory.used();
        town.befriend("anna", "ben");
        LiveSession bens = open(1, "ben", ben);
        move(1, bens, 0, 100);
        move(0, open(0, "anna", anna), 0, 0);
        assertEquals(Map.of("ben", 1_000L), anna.screen);
        assertTrue(counted.getAsLong() > 0);

        town.delete("anna");
        town.pass(601_000);
        assertEquals(0, counted.getAsLong());

        move(1, bens, 0, 0);
        List.of(0, 1, 2).forEach(town::failOver);
        assertEquals(0, counted.getAsLong());
    }

    @Test
    void theOldestLocationsLeaveWhenTheyOutgrowTheReserve() {
        town.memory.hold(town.memory.free());
        for (int user = 0; user < 50; user++) {
            move(0, open(0, "u" + user, new Phone()), 0, 0);
        }
        town.pass(100);
        assertEquals(Town.RESERVE_BYTES - 100.0, (double) (town.memory.pool().used() - town.memory.used()), 100);
    }

    @Test
    void aClientThatMovesItselfSeesWhoIsNearThen() {
        town.befriend("anna", "ben");
        LiveSession annas = open(0, "anna", anna);
        LiveSession bens = open(1, "ben", ben);
        move(1, bens, 5_000, 0);
        move(0, annas, 0, 0);
        assertEquals(List.of("snapshot"), anna.told);
        move(0, annas, 4_500, 0);
        move(0, annas, 4_600, 0);
        move(0, annas, 0, 0);
        assertEquals(List.of("snapshot", "moved ben 500", "left ben far"), anna.told);
    }

    @Test
    void aFriendWhoIsSilentForTenMinutesIsGoneThen() {
        town.befriend("anna", "ben");
        move(0, open(0, "anna", anna), 0, 0);
        move(1, open(1, "ben", ben), 100, 0);
        town.pass(TimeUnit.MINUTES.toMillis(10) - 200);
        assertEquals(1, anna.screen.size());
        town.pass(200);
        assertEquals(List.of("snapshot", "moved ben 100", "left ben inactive"), anna.told);
    }

    @Test
    void whoHidesIsGoneAndWhoIsCoarseIsSomewhereNear() {
        town.befriend("anna", "ben");
        move(0, open(0, "anna", anna), 0, 0);
        LiveSession bens = open(1, "ben", ben);
        move(1, bens, 100, 0);
        town.show("ben", "anna", Precision.OFF);
        town.pass(100);
        move(1, bens, 200, 0);
        town.show("ben", "anna", Precision.EXACT);
        town.pass(100);
        town.hide("ben", "anna");
        town.pass(100);
        assertEquals(
                List.of("snapshot", "moved ben 100", "left ben ghost", "moved ben 200", "left ben ghost"), anna.told);
    }

    @Test
    void aLocationIsSentOnceHoweverOftenAPartitionRepeatsIt() {
        town.befriend("anna", "ben");
        LiveSession annas = open(0, "anna", anna);
        move(0, annas, 0, 0);
        move(1, open(1, "ben", ben), 100, 0);
        List<String> once = List.of("snapshot", "moved ben 100");
        town.show("ben", "anna", Precision.EXACT);
        town.pass(100);
        assertEquals(once, anna.told, "after a change of the friendship");
        town.desks.get(0).widen(annas, 2 * RADIUS);
        town.pass(100);
        assertEquals(once, anna.told, "after a change of the radius");
        failOver();
        assertEquals(once, anna.told, "after a change of the leader");
    }

    @Test
    void aSlowClientGetsTheNewestPlaceOnly() {
        town.befriend("anna", "ben");
        move(0, open(0, "anna", anna), 0, 0);
        LiveSession bens = open(1, "ben", ben);
        anna.isReady = false;
        for (int metres = 100; metres <= 900; metres += 100) {
            move(1, bens, metres, 0);
        }
        assertEquals(List.of("snapshot"), anna.told);
        anna.isReady = true;
        town.pass(100);
        assertEquals(List.of("snapshot", "moved ben 900"), anna.told);
    }

    @Test
    void afterAFailOverEverythingComesBack() {
        town.befriend("anna", "ben");
        LiveSession annas = open(0, "anna", anna);
        LiveSession bens = open(1, "ben", ben);
        move(0, annas, 0, 0);
        move(1, bens, 100, 0);
        failOver();
        move(1, bens, 200, 0);
        assertEquals(Map.of("ben", 2_000L), anna.screen);
        assertEquals(Set.of("anna"), ben.screen.keySet());
        assertEquals("moved ben 200", anna.told.get(anna.told.size() - 1));
        assertEquals(3, town.trails.steps.size(), "each location is in the history once");
    }

    @Test
    void friendsWithoutAConnectionDoNotLeaveWhenTheLeaderChanges() {
        Phone cy = new Phone();
        town.befriend("anna", "ben");
        town.befriend("anna", "dora");
        town.show("dora", "anna", Precision.COARSE);
        town.befriend("cy", "dora");
        move(0, town.desks.get(0).open(0, "anna", 10_000, anna), 0, 0);
        post(town.at("ben", 100, 0));
        post(town.at("dora", 200, 0));
        town.pass(6_000);
        Map<String, Long> before = Map.copyOf(anna.screen);

        failOver();

        assertEquals(Set.of("ben", "dora"), before.keySet());
        assertEquals(before, anna.screen);
        assertEquals(
                List.of(),
                anna.told.stream().filter(one -> one.startsWith("left")).toList());
        move(1, town.desks.get(1).open(0, "cy", 10_000, cy), 0, 0);
        assertEquals(Map.of(), cy.screen, "a coarse location is not shown as an exact one");
        post(town.at("ben", 90_000, 0));
        town.hide("dora", "anna");
        town.pass(100);
        assertEquals(
                List.of("left ben far", "left dora ghost"), anna.told.subList(anna.told.size() - 2, anna.told.size()));
    }

    @Test
    void aBacklogFillsTheHistoryAndMovesNobody() {
        town.befriend("anna", "ben");
        Sighting old = town.at("ben", 100, 0);
        town.pass(TimeUnit.MINUTES.toMillis(10));
        move(0, open(0, "anna", anna), 0, 0);

        post(old);
        town.pass(2_000);

        assertEquals(List.of("snapshot"), anna.told);
        assertEquals(2, town.trails.steps.size());
    }

    @Test
    void ofTwoDevicesTheNewerFixWins() {
        town.befriend("anna", "ben");
        Sighting older = town.at("ben", 900, 0);
        move(0, open(0, "anna", anna), 0, 0);
        move(1, open(1, "ben", new Phone()), 100, 0);

        town.desks.get(0).moved(open(0, "ben", ben), older, 5);
        failOver();

        assertEquals(Map.of("ben", 1_000L), anna.screen);
        assertEquals(Map.of("anna", 1_000L), ben.screen);
    }

    @Test
    void aDeletedUsersPlaceIsGoneAndNoConnectionBringsItBack() {
        town.befriend("anna", "ben");
        move(0, open(0, "anna", anna), 0, 0);
        move(1, open(1, "ben", ben), 100, 0);

        town.delete("ben");
        town.pass(100);
        failOver();

        assertEquals(List.of("snapshot", "moved ben 100", "left ben ghost"), anna.told);
    }

    @Test
    void aLocationIsAcceptedOnlyOnceALeaderHasIt() {
        town.isLost = () -> true;
        post(town.at("ben", 100, 0));
        assertEquals(List.of(), answers);

        town.isLost = () -> false;
        failOver();

        assertEquals(List.of(true), answers);
        assertEquals(1, town.trails.steps.size());
    }

    @Test
    void aRequestThatFindsNoLeaderFails() {
        town.isLost = () -> true;
        post(town.at("ben", 100, 0));
        town.pass(6_000);

        assertEquals(List.of(false), answers);
    }

    @Test
    void aNewLeaderGetsTheLastSecondsThatTheOldOneTookWithIt() {
        LiveSession annas = open(0, "anna", anna);
        move(0, annas, 0, 0);
        town.pass(6_000);
        move(0, annas, 10, 0);
        move(0, annas, 20, 0);
        post(town.at("ben", 100, 0));
        var recent = Set.copyOf(List.copyOf(town.trails.steps).subList(1, 4));
        town.trails.steps.clear();

        failOver();

        assertEquals(recent, Set.copyOf(town.trails.steps));
    }

    @Test
    void aLocationFromBeforeADeletionIsNotStored() {
        Sighting queued = town.at("ben", 100, 0);
        town.delete("ben");
        post(queued);

        assertEquals(Set.of(), town.trails.steps);
    }

    private void post(Sighting sighting) {
        var report = new LocationReport(
                Optional.of(sighting.user()), sighting.place(), Optional.of(sighting.timeNanos()), 5);
        town.desks
                .get(1)
                .report(0, List.of(report), town.nowNanos, answer -> answers.add(answer instanceof Answer.Accepted));
        town.pass(100);
    }

    private void failOver() {
        for (int partition = 0; partition < 3; partition++) {
            town.failOver(partition);
        }
        town.pass(2_000);
    }

    private LiveSession open(int desk, String user, Phone phone) {
        LiveSession session = town.desks.get(desk).open(0, user, RADIUS, phone);
        town.pass(100);
        return session;
    }

    private void move(int desk, LiveSession session, double north, double east) {
        Sighting sighting = town.at(session.user().name(), north, east);
        town.desks.get(desk).moved(session, sighting, 5);
        town.pass(100);
    }
}
