package io.windlass.server.it.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.json.JsonObject;
import io.windlass.base.client.Await;
import io.windlass.edge.access.KeySecret;
import io.windlass.server.LocalNode;
import io.windlass.server.config.Systems;
import io.windlass.server.it.harness.Client;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.Signature;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The users of an identity provider whose clock is ahead. */
@Tag("platform")
class JwtUserIT {
    private static final KeySecret OWNER = KeySecret.draw(new SecureRandom());

    @TempDir
    private static Path directory;

    private static KeyPair pair;
    private static LocalNode node;
    private static Client owner;

    @BeforeAll
    static void start() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        pair = generator.generateKeyPair();
        Path pem = Files.writeString(
                directory.resolve("provider.pem"),
                "-----BEGIN PUBLIC KEY-----\n%s\n-----END PUBLIC KEY-----\n"
                        .formatted(Base64.getEncoder()
                                .encodeToString(pair.getPublic().getEncoded())));
        String line = OWNER.key("0", "read+write+operate", Systems.IN_GRANTS)
                .orElseThrow()
                .line();
        node = new LocalNode(
                directory.resolve("data"),
                List.of("systems=wallet", "http.keys=" + line, "jwt.keys=" + pem, "jwt.issuer=id", "jwt.audience=app"));
        owner = as(OWNER.text());
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void aSignOutEndsTheJwtsThatAreDatedAhead() throws Exception {
        long ahead = signOut("nobody") + 25;
        Client used = jwt("ann", ahead);
        Client unused = jwt("ann", ahead - 1);
        used.get("/v1/whoami").expect(200);

        long end = signOut("ann");

        used.get("/v1/whoami").expect(401);
        unused.get("/v1/whoami").expect(401);
        jwt("ann", end + 1).get("/v1/whoami").expect(200);
        as(owner.post("/v1/tokens?user=ann", "").at("/token")).get("/v1/whoami").expect(200);
    }

    @Test
    void anErasureByJwtIsAudited() throws Exception {
        Client ben = jwt("ben", signOut("nobody") + 25);

        ben.post("/v1/users/ben/erase", "{}").expect(200);

        Await.untilAsserted(() -> owner.get("/v1/audit/actions").has("/actions/0/key_id", "jwt"));
        ben.get("/v1/whoami").expect(401);
    }

    /** Returns the second of the sign-out. */
    private static long signOut(String user) {
        String time =
                owner.post("/v1/users/" + user + "/sign-out", "{}").expect(200).at("/signed_out_at");
        return Instant.parse(time).getEpochSecond();
    }

    private static Client jwt(String user, long issuedAt) throws GeneralSecurityException {
        JsonObject claims =
                JsonObject.of("sub", user, "iss", "id", "aud", "app", "iat", issuedAt, "exp", 4_000_000_000L);
        String signed = encode("{\"alg\":\"ES256\"}".getBytes(UTF_8)) + "."
                + encode(claims.encode().getBytes(UTF_8));
        Signature signature = Signature.getInstance("SHA256withECDSAinP1363Format");
        signature.initSign(pair.getPrivate());
        signature.update(signed.getBytes(UTF_8));
        return as(signed + "." + encode(signature.sign()));
    }

    private static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private static Client as(String credentials) {
        return node.client().withKey(credentials);
    }
}
