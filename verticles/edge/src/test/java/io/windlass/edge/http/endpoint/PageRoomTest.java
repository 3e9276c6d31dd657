package io.windlass.edge.http.endpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.edge.listener.LargeReply;
import io.windlass.kernel.ports.MemoryPool;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PageRoomTest {
    private static final int LARGE = 4 * LargeReply.SMALL_BYTES;

    private final MemoryPool pool = new MemoryPool("replies", 2L * LARGE);
    private final List<Runnable> timers = new ArrayList<>();
    private final List<String> seen = new ArrayList<>();

    @Test
    void aStreamOfSmallPagesGoesOnInAFullPool() {
        room("stalled").writing(2L * LARGE);
        PageRoom room = room("reader");

        room.writing(LargeReply.SMALL_BYTES);
        room.written(() -> seen.add("next"));

        assertEquals(List.of("next"), seen);
    }

    @Test
    void aReaderOfLargePagesWaitsUntilAStalledOneIsClosed() {
        PageRoom stalled = room("stalled");
        stalled.writing(2L * LARGE);
        PageRoom reader = room("reader");
        reader.writing(LARGE);
        reader.written(() -> seen.add("next"));
        assertEquals(List.of(), seen);

        fireTimers();
        assertEquals(List.of("stalled is closed"), seen);
        stalled.close();
        fireTimers();

        assertEquals(List.of("stalled is closed", "next"), seen);
        assertEquals(0, pool.used());
    }

    @Test
    void aStalledReaderStaysUntilThePoolIsFull() {
        room("stalled").writing(LARGE);
        fireTimers();
        assertEquals(List.of(), seen);

        pool.acquire(LARGE);
        fireTimers();

        assertEquals(List.of("stalled is closed"), seen);
    }

    @Test
    void manyStreamsThatWaitForAPageLeaveHalfOfThePool() {
        for (int i = 0; i < 1_000; i++) {
            room("new").tryLongPage();
        }

        assertTrue(pool.used() <= pool.limit() / 2, pool.used() + " bytes are reserved");
    }

    private PageRoom room(String name) {
        return new PageRoom(pool, (millis, task) -> timers.add(task), () -> seen.add(name + " is closed"));
    }

    private void fireTimers() {
        List<Runnable> due = List.copyOf(timers);
        timers.clear();
        due.forEach(Runnable::run);
    }
}
