package io.windlass.features.keys;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.endpoint.Grant;
import io.windlass.kernel.endpoint.KeyRing;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.endpoint.SampleGrants;
import io.windlass.kernel.feature.contract.CalledFeature;
import io.windlass.kernel.feature.contract.GoldenEvents;
import io.windlass.kernel.feature.contract.Plans;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.ports.Sealing;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.rule.Moment;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KeysTest {
    private static final long DAY_MILLIS = 86_400_000;

    private int drawn;
    private final KeysFeature feature = new KeysFeature(
            () -> {
                drawn++;
                return new KeysFeature.Drawn("%016x".formatted(drawn), "secret-" + drawn, "%064x".formatted(drawn));
            },
            SampleGrants.SYSTEMS);
    private final CalledFeature<Keys> called = new CalledFeature<>(feature);

    @Test
    void eventsAreReadAsTheyWereEverWritten() throws IOException {
        GoldenEvents.check(feature, Path.of("src/test/resources/golden/keys/events.txt"));
    }

    @Test
    void theSecretIsInTheFirstAnswerAndNowhereElse() {
        assertTrue(create().contains("\"key\":\"secret-1\""));

        assertFalse(called.call("GET /v1/keys").contains("secret"));
        assertFalse(
                called.live().log().stream().anyMatch(entry -> new String(entry.bytes(), UTF_8).contains("secret")));
    }

    @Test
    void aKeyPassesOnOnlyItsOwnRightsTenantAndLifetime() {
        Principal maker = new Principal(
                Principal.Kind.KEY,
                2,
                "m",
                List.of(new Grant("keys", Scope.WRITE, ""), new Grant("queue", Scope.WRITE, "logs-")),
                Optional.empty(),
                5_000);
        Optional<Long> inTime = Optional.of(5_000_000_000L);

        assertEquals("", refused(maker, "queue:write:logs-eu", inTime, Optional.empty()));
        assertEquals("grants/0", refused(maker, "queue:write", inTime, Optional.empty()));
        assertEquals("grants/0", refused(maker, "operate", inTime, Optional.empty()));
        assertEquals("tenant", refused(maker, "queue:write:logs-", inTime, Optional.of(0L)));
        assertEquals("expires_at", refused(maker, "queue:write:logs-", Optional.empty(), Optional.of(2L)));
    }

    private static String refused(Principal maker, String grant, Optional<Long> end, Optional<Long> tenant) {
        Read<StoredKey> row = new NewKey("k", List.of(grant), end, tenant)
                .row(maker, new KeysFeature.Drawn("i", "t", "h"), SampleGrants.SYSTEMS);
        return row instanceof Read.Bad<StoredKey> bad ? bad.why().field() : "";
    }

    @Test
    void anExpiryMovesForwardAndNeverBack() {
        create();
        String id = "%016x".formatted(1);
        String expire = "POST /v1/keys/{key_id}/expire";

        assertTrue(called.call(expire, "key_id", id, "expires_at", "2100-01-01T00:00:00Z")
                .contains("2100-01-01"));
        assertTrue(called.call(expire, "key_id", id, "expires_at", "2101-01-01T00:00:00Z")
                .contains("expiry-extended"));
        assertFalse(called.call(expire, "key_id", id).contains("2100-01-01"));
    }

    @Test
    void aRevokedKeyIsListedButKnownToNoNode() {
        create();

        called.call("POST /v1/keys/{key_id}/expire", "key_id", "%016x".formatted(1));

        assertEquals(List.of(), ((KeyRing) called.live().shared()).keys());
        assertTrue(called.call("GET /v1/keys").contains("grafana"));
    }

    @Test
    void anExpiryThatOnlyTheLogHasPassedKeepsItsDate() {
        create();
        String id = "%016x".formatted(1);
        long hourNanos = Duration.ofHours(1).toNanos();
        long expiryNanos = called.live().log().get(0).moment().timeNanos() + hourNanos;
        called.pass(Duration.ofHours(8));

        called.live().submit(new KeysCommand.ExpireKey(id, Keys.EVERY_TENANT, expiryNanos));

        assertEquals(
                expiryNanos, called.live().decided().keys.find(id).orElseThrow().expiresAtNanos());
    }

    @Test
    void aTenantHasAThousandKeysAndADeletionMakesRoom() {
        for (int i = 0; i < Keys.COUNT_MAX; i++) {
            create();
        }

        assertTrue(create().contains("too-many-keys"));
        called.call("DELETE /v1/keys/{key_id}", "key_id", "%016x".formatted(7));
        assertTrue(create().contains("\"key\""));
        assertTrue(called.call("GET /v1/keys", "cursor", "%016x".formatted(6), "limit", "1")
                .endsWith("\"next_cursor\":\"%016x\"}".formatted(8)));
    }

    @Test
    void theFirstTokenSecretStays() {
        called.live().submit(new KeysCommand.SetTokenSecret("first"));
        called.live().submit(new KeysCommand.SetTokenSecret("second"));
        assertEquals("first", called.live().decided().head().secret());
    }

    @Test
    void theTokenSecretRotatesEachDayAndTheOldOneLastsAsLongAsItsTokens() {
        KeyRing first = renewed(0, 0);
        assertEquals(first, renewed(0, DAY_MILLIS - 120_000));

        KeyRing second = renewed(0, DAY_MILLIS);

        long switchMillis = second.secretSinceMillis();
        assertEquals(first.secret(), second.signing(DAY_MILLIS), "other nodes may not know the new one yet");
        assertNotEquals(first.secret(), second.signing(switchMillis));
        assertEquals(
                List.of(second.secret(), first.secret()),
                second.accepted(switchMillis + 3_600_000).toList());
        assertEquals(
                List.of(second.secret()),
                second.accepted(switchMillis + KeyRing.LIFE_MILLIS).toList());
    }

    @Test
    void aRestoredCopySignsWithASecretOfItsOwnAtOnce() {
        KeyRing source = renewed(0, 0);

        KeyRing copy = renewed(7, 1);

        assertNotEquals(source.secret(), copy.signing(1));
        assertTrue(copy.accepted(1).anyMatch(source.secret()::equals));
        assertEquals(copy, renewed(7, 2));
    }

    @Test
    void aCopyThatBeganWithItsClockAheadNeverSignsWithTheSecretOfItsSource() {
        KeyRing source = renewed(0, 0);
        KeyRing copy = renewed(7, 7_200_000);

        assertEquals(copy.secret(), copy.signing(1));
        assertEquals(copy.secret(), renewed(7, 1).signing(7_100_000));
        assertTrue(ring().accepted(1).anyMatch(source.secret()::equals));
    }

    @Test
    void aClockThatWasAheadNeitherEndsTokensNorStopsTheRotation() {
        KeyRing first = renewed(0, 0);
        renewed(0, 30 * DAY_MILLIS);

        KeyRing corrected = renewed(0, 8_000);

        assertTrue(corrected.accepted(8_000).anyMatch(first.secret()::equals));
        assertNotEquals(first.secret(), corrected.signing(120_000));
    }

    @Test
    void ofTwoNodesThatRotateTheSameSecretOnlyTheFirstDoes() {
        called.live().submit(new KeysCommand.ReplaceTokenSecret("", "first", 1, "", 0));
        called.live().submit(new KeysCommand.ReplaceTokenSecret("", "second", 1, "", 0));
        assertEquals("first", ring().secret());
    }

    private KeyRing renewed(int incarnation, long nowMillis) {
        feature.renewingTokenSecret(ring(), Sealing.NONE, "", incarnation, nowMillis)
                .ifPresent(plan -> Plans.run(plan, List.of(called.live())));
        return ring();
    }

    private KeyRing ring() {
        List<KeyRing> found = new ArrayList<>();
        called.live().commitAll();
        called.live().ask((Keys committed, Moment now) -> {
            found.add(committed.ring());
            return new Finding.Found<>(KeysEvent.NOTHING);
        });
        return found.get(0);
    }

    @Test
    void theAuditTrailListsTheNewestActionFirst() {
        called.live().submit(new KeysCommand.RecordAction(0, "k", "PUT /older", 201));
        called.live().submit(new KeysCommand.RecordAction(0, "k", "PUT /newer", 200));
        called.live().commitAll();
        String trail = called.call("GET /v1/audit/actions");
        assertTrue(trail.matches(".*/newer.*/older.*"), trail);
    }

    private String create() {
        return called.call("POST /v1/keys", "name", "grafana", "grants", List.of("metrics:read"));
    }

    @Test
    void onlyTheLastExpiredKeysStay() {
        create();
        for (int i = 0; i < Keys.EXPIRED_KEPT + 5; i++) {
            create();
            called.call("POST /v1/keys/{key_id}/expire", "key_id", "%016x".formatted(drawn));
            called.pass(Duration.ofSeconds(1));
        }

        assertEquals(1 + Keys.EXPIRED_KEPT, called.live().decided().keys.count());
        assertEquals(
                List.of(1, 7),
                Stream.of(1, 2, 6, 7)
                        .filter(id -> called.live().decided().keys.contains("%016x".formatted(id)))
                        .toList());
    }
}
