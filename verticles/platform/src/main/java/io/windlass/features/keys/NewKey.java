package io.windlass.features.keys;

import io.windlass.base.wire.Timestamps;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Grant;
import io.windlass.kernel.endpoint.GrantSystems;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.record.Property;
import java.util.List;
import java.util.Optional;

/** A request to make a key. A key passes on only the rights and the lifetime that it has. */
record NewKey(
        @Property(
                value = "A name for people, such as the service that uses the key.",
                example = "grafana",
                min = 1,
                max = 100)
        String name,

        @Property(value = "The rights: system:action[:prefix], or a scope.", example = "metrics:read", max = 64)
        List<String> grants,

        @Property(value = "The end of the key; by default never.", example = "2030-01-01T00:00:00Z")
        Optional<Long> expiresAtNanos,

        @Property(
                value = "The tenant; only the owner may name another than its own.",
                example = "0",
                max = 4_294_967_295L)
        Optional<Long> tenant) {
    /** The row of this key, or the reason why {@code maker} cannot have it. */
    Read<StoredKey> row(Principal maker, KeysFeature.Drawn drawn, GrantSystems systems) {
        int target = tenant.map(Long::intValue).orElse(maker.tenant());
        if (target != maker.tenant() && !maker.isOwner()) {
            return forbidden("tenant", "only a key of tenant 0 with the scope operate makes keys for other tenants");
        }
        if (grants.isEmpty()) {
            return Read.bad(FieldType.INVALID_FIELD, "grants", "grants must have at least one grant");
        }
        for (int i = 0; i < grants.size(); i++) {
            Read<Grant> read = systems.read("grants/" + i, grants.get(i));
            if (read instanceof Read.Bad<Grant> bad) {
                return new Read.Bad<>(bad.why());
            }
            if (target == maker.tenant() && !maker.has(((Read.Good<Grant>) read).value())) {
                return forbidden("grants/" + i, "the key cannot grant " + grants.get(i) + ", which it does not have");
            }
        }
        long end = expiresAtNanos.orElse(StoredKey.NEVER);
        if (maker.expiresAtMillis() != Principal.NEVER && end / Keys.NANOS_PER_MILLI > maker.expiresAtMillis()) {
            return forbidden(
                    "expires_at",
                    "the key expires, so expires_at must not be after "
                            + Timestamps.format(maker.expiresAtMillis() * Keys.NANOS_PER_MILLI));
        }
        return Read.good(new StoredKey(drawn.id(), target, name, grants, drawn.hash(), end, maker.keyId(), 0));
    }

    private static Read<StoredKey> forbidden(String field, String detail) {
        return Read.bad(Malformed.FORBIDDEN, field, detail);
    }
}
