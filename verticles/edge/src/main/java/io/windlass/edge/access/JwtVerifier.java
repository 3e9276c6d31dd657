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
import java.time.Instant;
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
        JWTAuthOptions options = new JWTAuthOptions()
                .setJWTOptions(new JWTOptions().setIssuer(settings.issuer()).setLeeway(LEEWAY_SECONDS));
        if (keys.startsWith("{")) {
            options.setJwks(signingKeys(new JsonObject(keys)));
        } else {
            options.setPubSecKeys(pem(keys));
        }
        return new JwtVerifier(settings, JWTAuth.create(vertx, options));
    }

    /** The keys of a JWKS (RFC 7517). Without any, the library would accept unsigned tokens. */
    private static List<JsonObject> signingKeys(JsonObject set) throws IOException {
        List<JsonObject> found = set.getJsonArray("keys", new JsonArray()).stream()
                .map(JsonObject.class::cast)
                .filter(key -> key.getString("use", "sig").equals("sig"))
                .filter(key -> List.of("RSA", "EC", "OKP").contains(key.getString("kty", "")))
                .flatMap(key -> algorithms(key).map(name -> key.copy().put("alg", name)))
                .toList();
        if (found.isEmpty()) {
            throw new IOException("the JWKS has no public key for signatures");
        }
        return found;
    }

    /** A key without {@code alg} verifies every algorithm of its type (RFC 7518, section 3.1). */
    private static Stream<String> algorithms(JsonObject key) {
        if (key.getString("alg") != null) {
            return Stream.of(key.getString("alg"));
        }
        return switch (key.getString("crv", key.getString("kty"))) {
            case "RSA" -> Stream.of("RS256", "RS384", "RS512", "PS256", "PS384", "PS512");
            case "P-256" -> Stream.of("ES256");
            case "P-384" -> Stream.of("ES384");
            case "P-521" -> Stream.of("ES512");
            case "Ed25519", "Ed448" -> Stream.of("EdDSA");
            default -> Stream.empty();
        };
    }

    /** An RSA or EC key, alone or in a certificate. */
    private static List<PubSecKeyOptions> pem(String text) throws IOException {
        List<PubSecKeyOptions> found = Stream.of("RS256", "RS384", "RS512", "ES256", "ES384", "ES512")
                .map(algorithm -> new PubSecKeyOptions().setAlgorithm(algorithm).setBuffer(text.replace("\r", "")))
                .filter(JwtVerifier::fits)
                .toList();
        if (found.isEmpty()) {
            throw new IOException("it is neither a JWKS nor a public RSA or EC key in PEM");
        }
        return found;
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

    /** The end user of a JWT whose signature and claims are right. */
    Optional<Principal> user(String token) {
        return claims(token)
                .filter(claims -> wrongClaim(claims).isEmpty())
                .filter(any -> isSigned(token))
                .map(claims -> new Principal(
                        Principal.Kind.TOKEN,
                        settings.tenant(),
                        "",
                        GRANTS,
                        Optional.of(claims.getValue(settings.claim()).toString()),
                        TimeUnit.SECONDS.toMillis(claims.getNumber("exp").longValue())));
    }

    /** The claim {@code iat} of a verified JWT; 0 if it has none. */
    static long issuedAtMillis(String token) {
        return claims(token).orElseThrow().getValue("iat") instanceof Number time
                ? (long) (time.doubleValue() * 1_000)
                : 0;
    }

    private boolean isSigned(String token) {
        try {
            // The library verifies on the calling thread, and returns a completed future.
            return auth.authenticate(new TokenCredentials(token)).succeeded();
        } catch (RuntimeException malformed) {
            return false;
        }
    }

    /** Says why {@link #user} has refused {@code token}; empty if it is no JWT. */
    Optional<String> refusal(String token) {
        return claims(token)
                .map(claims -> wrongClaim(claims).orElse("no key of jwt.keys verifies the JWT's signature"));
    }

    /** The claims of a signed JWT, not verified. */
    private static Optional<JsonObject> claims(String token) {
        String[] parts = token.split("\\.", -1);
        try {
            return parts.length != 3 || parts[2].isEmpty()
                    ? Optional.empty()
                    : Optional.of(
                            new JsonObject(Buffer.buffer(Base64.getUrlDecoder().decode(parts[1]))));
        } catch (RuntimeException malformed) {
            return Optional.empty();
        }
    }

    private Optional<String> wrongClaim(JsonObject claims) {
        long now = Instant.now().getEpochSecond();
        Object audience = claims.getValue("aud");
        Object name = claims.getValue(settings.claim());
        if (!settings.issuer().equals(claims.getValue("iss"))) {
            return Optional.of("the JWT's iss is not jwt.issuer");
        }
        if (!settings.audience().equals(audience)
                && !(audience instanceof JsonArray several && several.contains(settings.audience()))) {
            return Optional.of("the JWT's aud does not have jwt.audience");
        }
        if (!(claims.getValue("exp") instanceof Number end) || end.longValue() <= now) {
            return Optional.of("the JWT's exp is missing or has passed");
        }
        for (String start : List.of("nbf", "iat")) {
            if (claims.getValue(start) instanceof Number time && time.longValue() > now + LEEWAY_SECONDS) {
                return Optional.of("the JWT's " + start + " is in the future");
            }
        }
        return (name instanceof String text && !text.isEmpty()) || name instanceof Number
                ? Optional.empty()
                : Optional.of("the JWT's " + settings.claim() + " does not name a user");
    }
}
