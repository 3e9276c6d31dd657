package io.windlass.edge.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.windlass.base.wire.Hmac;
import io.windlass.kernel.endpoint.Principal;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tokens are signed here with the JDK, as a provider signs them. */
class JwtVerifierTest {
    private static final JwtSettings SETTINGS = new JwtSettings("keys", "https://id.example", "windlass", "sub", 3);
    private static final String RS256 = "{\"alg\":\"RS256\",\"kid\":\"k1\"}";

    private static Vertx vertx;
    private static KeyPair rsa;
    private static JwtVerifier verifier;

    @BeforeAll
    static void start() throws Exception {
        vertx = Vertx.vertx();
        rsa = pair("RSA", 2_048);
        RSAPublicKey key = (RSAPublicKey) rsa.getPublic();
        JsonObject jwk = JsonObject.of(
                "kty",
                "RSA",
                "kid",
                "k1",
                "e",
                "AQAB",
                "n",
                encode(key.getModulus().toByteArray()));
        JsonObject forEncryption =
                jwk.copy().put("use", "enc").put("alg", "RSA-OAEP").put("kid", "k2");
        verifier = JwtVerifier.of(
                vertx,
                SETTINGS,
                JsonObject.of("keys", JsonArray.of(forEncryption, jwk)).encode());
    }

    @AfterAll
    static void stop() {
        vertx.close().await();
    }

    @Test
    void aTokenOfTheProviderStandsForItsSubjectUntilItExpires() throws Exception {
        Principal user =
                verifier.user(token(RS256, claims(), "SHA256withRSA", rsa)).orElseThrow();

        assertEquals(Optional.of("ann"), user.user());
        assertEquals(3, user.tenant());
        assertEquals(4_000_000_000_000L, user.expiresAtMillis());
        JsonObject several = claims().put("aud", JsonArray.of("shop", "windlass"));
        assertTrue(verifier.user(token(RS256, several, "SHA256withRSA", rsa)).isPresent());
    }

    @Test
    void aTokenWithAWrongOrMissingClaimIsRefused() throws Exception {
        List<JsonObject> wrong = new ArrayList<>(List.of(
                claims().put("iss", "https://other.example"),
                claims().put("aud", "shop"),
                claims().put("exp", 1_000),
                claims().put("nbf", 3_999_999_999L),
                claims().put("sub", "")));
        for (String name : claims().fieldNames()) {
            wrong.add(claims());
            wrong.get(wrong.size() - 1).remove(name);
        }
        for (JsonObject claims : wrong) {
            assertEquals(Optional.empty(), verifier.user(token(RS256, claims, "SHA256withRSA", rsa)), claims.encode());
            String changed = Stream.of("iss", "aud", "exp", "nbf", "sub")
                    .filter(name -> !Objects.equals(claims.getValue(name), claims().getValue(name)))
                    .findFirst()
                    .orElseThrow();
            String why =
                    verifier.refusal(token(RS256, claims, "SHA256withRSA", rsa)).orElseThrow();
            assertTrue(why.startsWith("the JWT's " + changed), why);
        }
    }

    @Test
    void aTokenThatTheProviderHasNotSignedIsRefused() throws Exception {
        String unsigned = encode("{\"alg\":\"none\"}") + "." + encode(claims().encode());
        String symmetric = encode("{\"alg\":\"HS256\"}") + "." + encode(claims().encode());
        for (String token : List.of(
                token(RS256, claims(), "SHA256withRSA", pair("RSA", 1_024)),
                unsigned,
                unsigned + ".",
                unsigned + ".AA",
                symmetric + "." + encode(Hmac.of(rsa.getPublic().getEncoded(), symmetric)),
                "a.b.c",
                "")) {
            assertEquals(Optional.empty(), verifier.user(token), token);
        }
    }

    @Test
    void aKeyInPemVerifiesAlsoWithTheLineEndsOfWindows() throws Exception {
        KeyPair curve = pair("EC", 256);

        assertTrue(JwtVerifier.of(vertx, SETTINGS, pem(rsa))
                .user(token(RS256, claims(), "SHA256withRSA", rsa))
                .isPresent());
        assertTrue(JwtVerifier.of(vertx, SETTINGS, pem(curve))
                .user(token("{\"alg\":\"ES256\"}", claims(), "SHA256withECDSAinP1363Format", curve))
                .isPresent());
    }

    @Test
    void aFileWithoutAPublicKeyIsRefused() {
        for (String text : List.of("{}", "{\"keys\":[{\"kty\":\"oct\",\"k\":\"AAAA\"}]}", "<html>", "")) {
            assertThrows(IOException.class, () -> JwtVerifier.of(vertx, SETTINGS, text), text);
        }
    }

    @Test
    void aKeyWithoutAlgVerifiesEveryAlgorithmOfItsType() throws Exception {
        for (int bits : List.of(256, 384, 512)) {
            int size = bits == 512 ? 521 : bits;
            KeyPair curve = pair("EC", size);
            var point = ((ECPublicKey) curve.getPublic()).getW();
            JsonObject jwk = JsonObject.of("kty", "EC", "kid", "k1", "crv", "P-" + size)
                    .put("x", encode(point.getAffineX().toByteArray()))
                    .put("y", encode(point.getAffineY().toByteArray()));
            JwtVerifier ofCurve = JwtVerifier.of(
                    vertx, SETTINGS, JsonObject.of("keys", JsonArray.of(jwk)).encode());

            String signed = token(
                    RS256.replace("RS256", "ES" + bits), claims(), "SHA" + bits + "withECDSAinP1363Format", curve);
            assertTrue(ofCurve.user(signed).isPresent());
            assertTrue(JwtVerifier.of(vertx, SETTINGS, pem(curve)).user(signed).isPresent());
            assertTrue(
                    verifier.user(token(RS256.replace("RS256", "RS" + bits), claims(), "SHA" + bits + "withRSA", rsa))
                            .isPresent());
        }
    }

    private static JsonObject claims() {
        return JsonObject.of("iss", "https://id.example", "aud", "windlass", "sub", "ann", "exp", 4_000_000_000L);
    }

    private static KeyPair pair(String algorithm, int bits) throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
        generator.initialize(bits);
        return generator.generateKeyPair();
    }

    private static String pem(KeyPair pair) {
        return "-----BEGIN PUBLIC KEY-----\r\n"
                + Base64.getMimeEncoder().encodeToString(pair.getPublic().getEncoded())
                + "\r\n-----END PUBLIC KEY-----";
    }

    private static String token(String header, JsonObject claims, String algorithm, KeyPair pair)
            throws GeneralSecurityException {
        String signed = encode(header) + "." + encode(claims.encode());
        Signature signature = Signature.getInstance(algorithm);
        signature.initSign(pair.getPrivate());
        signature.update(signed.getBytes(UTF_8));
        return signed + "." + encode(signature.sign());
    }

    private static String encode(String text) {
        return encode(text.getBytes(UTF_8));
    }

    private static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
