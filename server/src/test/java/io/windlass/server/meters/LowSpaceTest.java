package io.windlass.server.meters;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class LowSpaceTest {
    private static final long GIGABYTE = 1_000_000_000;

    private final LowSpace disk = new LowSpace("/data");

    @Test
    void aDiskThatFillsAndIsClearedIsToldTwice() {
        assertEquals(Optional.empty(), look(6));
        assertEquals(
                Optional.of("the disk of /data is nearly full: 4.0 of 100.0 GB are free. Writes are"
                        + " refused when it is full"),
                look(4));
        assertEquals(Optional.empty(), look(3));
        assertEquals(Optional.empty(), look(6));
        assertEquals(Optional.of("the disk of /data has space again: 8.0 of 100.0 GB are free"), look(8));
        assertEquals(Optional.empty(), look(6));
    }

    private Optional<String> look(long free) {
        return disk.look(free * GIGABYTE, 100 * GIGABYTE);
    }
}
