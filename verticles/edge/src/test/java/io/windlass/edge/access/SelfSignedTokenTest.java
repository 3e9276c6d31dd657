package io.windlass.edge.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.endpoint.SampleGrants;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The holder of a key knows its hash, and can sign tokens without asking a node. */
class SelfSignedTokenTest {
    private final KeySecret key = KeySecret.draw(new Random(1));
    private final long soon = Instant.now().getEpochSecond() + Callers.TOKEN_SECONDS_MAX;

    @Test
    void aTokenHasOnlyTheScopesOfItsKey() {
        String all = soon + " read+write+score+operate /v1";
        assertEquals(
                Set.of(Scope.SCORE), CallersTest.scopes(caller("score", all).orElseThrow()));
        assertEquals(Set.of(Scope.READ), CallersTest.scopes(caller("read", all).orElseThrow()));
        assertEquals(
                Set.of(),
                CallersTest.scopes(caller("read", soon + " operate /v1").orElseThrow()));
    }

    @Test
    void aTokenDoesNotGainTheOtherScopesOfItsKey() {
        Caller caller = caller("read+write+operate", soon + " read /v1").orElseThrow();
        assertEquals(Set.of(Scope.READ), CallersTest.scopes(caller));
    }

    @Test
    void aTokenThatClaimsALongerLifeThanANodeGivesIsRefused() {
        assertEquals(Optional.empty(), caller("read", (soon + Callers.TOKEN_SECONDS_MAX) + " read /v1"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "4000000000", "soon read /v1", "99999999999999999999 read /v1"})
    void aTokenWithMalformedClaimsIsRefused(String claims) {
        assertEquals(Optional.empty(), caller("read", claims));
    }

    @Test
    void dataThatThisVersionBeganTakesNoTokenThatAKeySigned() {
        assertEquals(Optional.empty(), caller("read", soon + " read /v1", false));
    }

    private Optional<Caller> caller(String keyScopes, String claims) {
        return caller(keyScopes, claims, true);
    }

    private Optional<Caller> caller(String keyScopes, String claims, boolean isLegacy) {
        Callers callers = CallersTest.of(
                List.of(key.key("1", keyScopes, SampleGrants.SYSTEMS).orElseThrow()), isLegacy);
        String signed = "page." + key.id() + "." + encode(claims.getBytes(StandardCharsets.UTF_8));
        return callers.ofToken(signed + "." + encode(key.hash().sign(signed)));
    }

    private static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
