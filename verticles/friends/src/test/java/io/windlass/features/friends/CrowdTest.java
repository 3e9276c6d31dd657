package io.windlass.features.friends;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A desk pushes to a crowd in several steps, so that its event loop can read in between. */
class CrowdTest {
    private static final int USERS = 300;
    private static final double RADIUS = 1_000;

    @Test
    void aRoundReachesEveryClientInSeveralFlushes() {
        // given a crowd whose snapshots wait for slow connections
        Town town = new Town(1, 1, LiveRules.USUAL);
        LiveDesk desk = town.desks.get(0);
        List<Phone> phones = new ArrayList<>();
        for (int i = 0; i < USERS; i++) {
            Phone phone = new Phone();
            phone.isReady = false;
            phones.add(phone);
            desk.moved(desk.open(0, "u" + i, RADIUS, phone), town.at("u" + i, 0, 0), 0);
        }
        town.pass(200);
        // when all connections become ready at once
        phones.forEach(phone -> phone.isReady = true);
        desk.turn(town.nowNanos);
        int flushes = 1;
        while (desk.flush(town.nowNanos)) {
            flushes++;
        }
        // then
        assertTrue(flushes > 1, "one flush served the whole crowd");
        phones.forEach(phone -> assertEquals(List.of("snapshot"), phone.told));
    }
}
