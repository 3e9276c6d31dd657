package io.windlass.server.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class LeaderNewsTest {
    private static final Optional<String> NOTHING = Optional.empty();

    private final LeaderNews news = new LeaderNews(3);

    @Test
    void anotherLeaderIsToldAndTheSameOneIsNot() {
        assertEquals(Optional.of("partition 3 is led by node b"), news.leads("b"));
        assertEquals(NOTHING, news.look(false));
        assertEquals(NOTHING, news.leads("b"));
        assertEquals(Optional.of("partition 3 is led by node c"), news.leads("c"));
    }

    @Test
    void aPartitionWithoutALeaderIsToldOnceAfterFiveSeconds() {
        news.leads("b");
        for (int second = 1; second < 5; second++) {
            assertEquals(NOTHING, news.look(false));
        }
        assertEquals(
                Optional.of("partition 3 has no leader: its writes wait until a quorum of" + " nodes is connected"),
                news.look(false));
        assertEquals(NOTHING, news.look(false));
        assertEquals(Optional.of("partition 3 is led by node b"), news.leads("b"));
    }
}
