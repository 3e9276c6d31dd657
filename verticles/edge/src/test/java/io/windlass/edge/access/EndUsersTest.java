package io.windlass.edge.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class EndUsersTest {
    private long nanos;
    private int buckets;
    private final EndUsers users = new EndUsers(KeyLog.NONE, () -> {
        buckets++;
        return new TokenBucket(1, 1, () -> nanos);
    });

    @Test
    void aCrowdEvictsIdleUsersButForgivesNoDebt() {
        users.of(0, "greedy").owe(100);
        users.of(0, "idle").owe(1);
        nanos += 2_000_000_000L;
        for (int i = 0; i < 25_000; i++) {
            users.of(0, "u" + i).owe(1);
        }
        int before = buckets;

        assertTrue(users.of(0, "greedy").take() > 0);
        assertEquals(0, users.of(0, "idle").take());
        assertEquals(before + 1, buckets);
    }
}
