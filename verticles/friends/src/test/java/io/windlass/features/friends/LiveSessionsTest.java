package io.windlass.features.friends;

import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.windlass.base.wire.Id128;
import org.junit.jupiter.api.Test;

class LiveSessionsTest {
    private static final int NUMBERS_OF_A_PLACE = 4_096;

    @Test
    void noClientHasTheNumberOfNobody() {
        LiveSession.User ann = new LiveSession.User(0, "ann", new Id128(1, 2), count -> 0);
        LiveSessions sessions = new LiveSessions();
        for (int i = 0; i <= NUMBERS_OF_A_PLACE; i++) {
            LiveSession session = sessions.add(number -> new LiveSession(number, ann, 1, new Phone()));
            assertNotEquals(0, session.number());
            sessions.remove(session);
        }
    }
}
