package io.windlass.edge.access;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.auth.JWTOptions;
import io.vertx.ext.auth.PubSecKeyOptions;
import io.vertx.ext.auth.authentication.TokenCredentials;
import io.vertx.ext.auth.impl.jose.JWK;
import io.vertx.ext.auth.jwt.JWTAuth;
import io.vertx.ext.auth.jwt.JWTAuthOptions;
import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.endpoint.Grant;
import io.windlass.kernel.endpoint.Principal;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Verifies JWTs with one set of public keys. Any thread. */
record JwtVerifier(JwtSettings settings, JWTAuth auth) {
    /** The tolerated difference between the clocks, for the start of a token. */
    private static final int LEEWAY_SECONDS = 30;

    private static final List<Grant> GRANTS = List.of(Grant.of(Scope.READ), Grant.of(Scope.WRITE));

    /** Reads {@code keys}, a JWKS or a key in PEM. Blocks. */
    static JwtVerifier of(Vertx vertx, JwtSettings settings, String keys) throws IOException {
        JWTAuthOptions options =
                new JWTAuthOptions()
                        .setJWTOptions(
                                new JWTOptions()
                                        .setIssuer(settings.issuer())
                                        .setLeeway(LEEWAY_SECONDS));
        if (keys.startsWith("{")) {
            options.setJwks(signingKeys(new JsonObject(keys)));
        } else {
            options.addPubSecKey(pem(keys));
        }
        return new JwtVerifier(settings, JWTAuth.create(vertx, options));
    }

    /** The keys of a JWKS (RFC 7517). Without any, the library would accept unsigned tokens. */
    private static List<JsonObject> signingKeys(JsonObject set) throws IOException {
        List<JsonObject> found =
                set.getJsonArray("keys", new JsonArray()).stream()
                        .map(JsonObject.class::cast)
                        .filter(key -> key.getString("use", "sig").equals("sig"))
                        .filter(
                                key ->
                                        List.of("RSA", "EC", "OKP")
                                                .contains(key.getString("kty", "")))
                        .toList();
        if (found.isEmpty()) {
            throw new IOException("the JWKS has no public key for signatures");
        }
        return found;
    }

    /** An RSA or P-256 key, alone or in a certificate. */
    private static PubSecKeyOptions pem(String text) throws IOException {
        return Stream.of("RS256", "ES256")
                .map(
                        algorithm ->
                                new PubSecKeyOptions()
                                        .setAlgorithm(algorithm)
                                        .setBuffer(text.replace("\r", "")))
                .filter(JwtVerifier::fits)
                .findFirst()
                .orElseThrow(
                        () ->
                                new IOException(
                                        "it is neither a JWKS nor a public RSA or EC key in PEM"));
    }

    /** The names of both kinds of key begin with the letter of their signatures. */
    private static boolean fits(PubSecKeyOptions key) {
        try {
            return new JWK(key).publicKey().getAlgorithm().charAt(0)
                    == key.getAlgorithm().charAt(0);
        } catch (RuntimeException otherKind) {
            return false;
        }
    }

    /** The end user of a JWT whose signature, issuer and audience are right. */
    Optional<Principal> user(String token) {
        String[] parts = token.split("\\.", -1);
        try {
            // The library verifies on the calling thread, and returns a completed future.
            if (parts.length != 3
                    || parts[2].isEmpty()
                    || !auth.authenticate(new TokenCredentials(token)).succeeded()) {
                return Optional.empty();
            }
            JsonObject claims =
                    new JsonObject(Buffer.buffer(Base64.getUrlDecoder().decode(parts[1])));
            Object audience = claims.getValue("aud");
            boolean isOurs =
                    settings.audience().equals(audience)
                            || (audience instanceof JsonArray several
                                    && several.contains(settings.audience()));
            Object name = claims.getValue(settings.claim());
            if (!isOurs
                    || !(claims.getValue("exp") instanceof Number end)
                    || !(name instanceof String || name instanceof Number)
                    || name.toString().isEmpty()) {
                return Optional.empty();
            }
            return Optional.of(
                    new Principal(
                            Principal.Kind.TOKEN,
                            settings.tenant(),
                            "",
                            GRANTS,
                            Optional.of(name.toString()),
                            TimeUnit.SECONDS.toMillis(end.longValue())));
        } catch (RuntimeException malformed) {
            return Optional.empty();
        }
    }
}
