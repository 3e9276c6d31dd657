package io.windlass.edge.access;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Id128;
import io.windlass.kernel.record.UserTable;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Applies the records of end users to their tokens and JWTs. Any thread. */
final class EndUsers {
    /** Unused buckets leave once there are this many, or twice as many as the last sweep has left. */
    private static final int SWEEP_MIN = 20_000;

    private final KeyLog log;
    private final Supplier<Quota> usual;
    private final Map<Bucket, Quota> buckets = new ConcurrentHashMap<>();
    private volatile int sweepAbove = SWEEP_MIN;

    private record Bucket(Id128 user, int rate) {}

    EndUsers(KeyLog log, Supplier<Quota> usual) {
        this.log = log;
        this.usual = usual;
    }

    /** One user. It reads the record at each use, so open connections follow a change. */
    final class Person implements Quota {
        private final Id128 key;
        private final Id128 everyone;

        Person(int tenant, String name) {
            key = Hashes.ofTenantText(tenant, name);
            everyone = Hashes.ofTenantText(tenant, UserTable.EVERYONE);
        }

        long validSinceMillis() {
            UserTable all = log.users();
            return Math.max(all.validSinceMillis(key), all.validSinceMillis(everyone));
        }

        /** A node that has not read its log yet may lack the sign-out. */
        boolean isSignedIn(long issuedAtMillis) {
            if (log.ring().isEmpty()) {
                return false;
            }
            long since = validSinceMillis();
            return since == 0 || issuedAtMillis >= since;
        }

        @Override
        public long take() {
            return bucket().take();
        }

        @Override
        public void owe(int count) {
            bucket().owe(count);
        }

        private Quota bucket() {
            if (buckets.size() > sweepAbove) {
                buckets.values().removeIf(Quota::isUnused);
                sweepAbove = Math.max(SWEEP_MIN, 2 * buckets.size());
            }
            int rate = log.users().find(key).map(UserTable.User::rate).orElse(0);
            return buckets.computeIfAbsent(
                    new Bucket(key, rate),
                    any -> rate == 0 ? usual.get() : new TokenBucket(rate, rate, System::nanoTime));
        }
    }

    Person of(int tenant, String name) {
        return new Person(tenant, name);
    }
}
