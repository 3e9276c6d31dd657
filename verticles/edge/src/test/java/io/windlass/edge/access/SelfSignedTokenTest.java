package io.windlass.edge.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.kernel.endpoint.Endpoint.Scope;
import java.nio.charset.StandardCharsets;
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

    @Test
    void aTokenHasOnlyTheScopesOfItsKey() {
        String all = "600 read+write+score+operate /v1";
        assertEquals(Set.of(Scope.SCORE), caller("score", all).orElseThrow().scopes());
        assertEquals(Set.of(Scope.READ), caller("read", all).orElseThrow().scopes());
        assertEquals(Set.of(), caller("read", "600 operate /v1").orElseThrow().scopes());
    }

    @Test
    void aTokenDoesNotGainTheOtherScopesOfItsKey() {
        Caller caller = caller("read+write+operate", "600 read /v1").orElseThrow();
        assertEquals(Set.of(Scope.READ), caller.scopes());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "600", "soon read /v1", "99999999999999999999 read /v1"})
    void aTokenWithMalformedClaimsIsRefused(String claims) {
        assertEquals(Optional.empty(), caller("read", claims));
    }

    private Optional<Caller> caller(String keyScopes, String claims) {
        Callers callers =
                new Callers(List.of(key.key("1", keyScopes).orElseThrow()), () -> Quota.UNLIMITED);
        String signed = "page." + key.id() + "." + encode(claims.getBytes(StandardCharsets.UTF_8));
        return callers.ofToken(signed + "." + encode(key.hash().sign(signed)), 0);
    }

    private static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
