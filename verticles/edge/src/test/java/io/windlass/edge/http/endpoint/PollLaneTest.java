package io.windlass.edge.http.endpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PollLaneTest {
    @Test
    void pollsBeyondTheLimitStartInOrderWhenOthersEnd() {
        PollLane lane = new PollLane(2, Runnable::run);
        List<String> started = new ArrayList<>();
        List<Runnable> ends = new ArrayList<>();

        for (String name : List.of("a", "b", "c", "d")) {
            lane.add(onEnd -> {
                started.add(name);
                ends.add(onEnd);
            });
        }
        assertEquals(List.of("a", "b"), started);

        ends.get(1).run();
        assertEquals(List.of("a", "b", "c"), started);
        ends.get(0).run();
        assertEquals(List.of("a", "b", "c", "d"), started);
    }
}
