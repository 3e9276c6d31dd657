package io.windlass.features.keys;

import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Grant;
import io.windlass.kernel.endpoint.GrantSystems;
import io.windlass.kernel.endpoint.KeyRing;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.RecordTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * An API key without its secret.
 *
 * @param hash of its id and secret, hexadecimal; empty once it is revoked, so that no clock brings it back
 * @param createdBy the id of the key that made it; empty on a node without keys
 */
record StoredKey(
        String keyId,
        int tenant,
        String name,
        List<String> grants,
        String hash,
        long expiresAtNanos,
        String createdBy,
        long createdAtNanos) {
    static final RecordTable<String, StoredKey> ROWS = RecordTable.of("api-keys", String.class, StoredKey.class);

    /** The expiry of a key that has none. */
    static final long NEVER = Long.MAX_VALUE;

    /** A key as clients see it. */
    record Shown(
            @Property(value = "The id of the key.", example = "5f1c0a9e3b7d2c46")
            String keyId,

            @Property(value = "The name of the key.", example = "grafana")
            String name,

            @Property(value = "The tenant of the key.", example = "0")
            long tenant,

            @Property(value = "The rights of the key.", example = "metrics:read")
            List<String> grants,

            @Property(value = "The end of the key; null for never.", example = "2030-01-01T00:00:00Z")
            Optional<Long> expiresAtNanos,

            @Property(value = "The time when it was made.", example = "2027-01-01T09:00:00Z")
            long createdAtNanos,

            @Property(value = "The key that made it.", example = "0d4b8e2a6c1f3975")
            Optional<String> createdBy)
            implements RecordDocument {}

    Shown shown() {
        return new Shown(
                keyId,
                name,
                Integer.toUnsignedLong(tenant),
                grants,
                Optional.of(expiresAtNanos).filter(nanos -> nanos != NEVER),
                createdAtNanos,
                Optional.of(createdBy).filter(id -> !id.isEmpty()));
    }

    StoredKey with(long newExpiresAtNanos, long newCreatedAtNanos) {
        return new StoredKey(keyId, tenant, name, grants, hash, newExpiresAtNanos, createdBy, newCreatedAtNanos);
    }

    StoredKey endingBy(long nanos) {
        return with(Math.min(nanos, expiresAtNanos), createdAtNanos);
    }

    StoredKey revoked() {
        return new StoredKey(keyId, tenant, name, grants, "", expiresAtNanos, createdBy, createdAtNanos);
    }

    boolean isRevoked() {
        return hash.isEmpty();
    }

    boolean mayBeEndedBy(Principal caller, GrantSystems systems) {
        return caller.maySome(Grant.KEYS, Endpoint.Scope.OPERATE)
                || published(systems).principal().grants().stream().allMatch(caller::has);
    }

    /** The key for the ports. A grant that this version does not know allows nothing. */
    KeyRing.Key published(GrantSystems systems) {
        List<Grant> known = new ArrayList<>();
        for (String text : grants) {
            if (systems.read("", text) instanceof Read.Good<Grant> good) {
                known.add(good.value());
            }
        }
        long millis = expiresAtNanos == NEVER ? Principal.NEVER : expiresAtNanos / Keys.NANOS_PER_MILLI;
        return new KeyRing.Key(
                new Principal(Principal.Kind.KEY, tenant, keyId, List.copyOf(known), Optional.empty(), millis), hash);
    }
}
