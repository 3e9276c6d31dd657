package io.windlass.edge.overload;

import static io.windlass.edge.overload.AdaptiveLimit.BYTES_MIN;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class AdaptiveLimitTest {
    private static final int TENANT = 1;
    private static final int OTHER = 2;

    private final AtomicLong now = new AtomicLong();
    private final AdaptiveLimit limit = new AdaptiveLimit(now::get);

    @Test
    void aClientThatGivesUpHalvesTheLimitOfItsTenantAloneAndForAWhile() {
        limit.add(TENANT, 8 * BYTES_MIN);
        limit.add(OTHER, 8 * BYTES_MIN);
        assertTrue(limit.admits(TENANT));

        limit.abandoned(TENANT);
        limit.add(TENANT, -4 * BYTES_MIN);
        assertFalse(limit.admits(TENANT));
        assertTrue(limit.admits(OTHER));
        limit.add(TENANT, -1);
        assertTrue(limit.admits(TENANT));

        limit.add(TENANT, 8 * BYTES_MIN);
        now.addAndGet(AdaptiveLimit.LASTS_NANOS + 1);
        assertTrue(limit.admits(TENANT));
    }

    @Test
    void someRequestsRunHoweverManyClientsGiveUp() {
        limit.add(TENANT, BYTES_MIN - 1);
        for (int client = 0; client < 100; client++) {
            limit.abandoned(TENANT);
        }
        assertTrue(limit.admits(TENANT));
        limit.add(TENANT, 1);
        assertFalse(limit.admits(TENANT));
    }
}
