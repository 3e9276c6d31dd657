package io.windlass.edge.http.handler;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.idempotency.KeyNote;
import io.windlass.kernel.partition.Freshness;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.zip.DeflaterInputStream;
import java.util.zip.InflaterInputStream;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * An answer for the retries of its request. It may hold secrets, so the log gets it encrypted.
 *
 * <pre>
 *   AES-GCM of the deflated:  status u16 | a text for each of HEADERS | body
 * </pre>
 */
record KeptAnswer(int status, List<String> headers, Buffer body) {
    /** A larger body is not kept. */
    static final int BODY_BYTES_MAX = 4 << 20;

    private static final int DEFLATED_BYTES_MAX = 256 << 10;
    private static final int TAG_BITS = 128;
    private static final List<String> HEADERS = List.of("Content-Type", "ETag", Freshness.HEADER);

    /** A stored text has less than 64 KiB. */
    private static final Base64.Encoder LINES = Base64.getMimeEncoder(60_000, new byte[] {'\n'});

    static KeptAnswer of(HttpServerResponse response, Buffer body) {
        List<String> headers = HEADERS.stream()
                .map(name -> String.join(",", response.headers().getAll(name)))
                .toList();
        return new KeptAnswer(response.getStatusCode(), headers, body);
    }

    /** Reads the answer of a note; empty if it was too large, or had another secret. */
    static Optional<KeptAnswer> decrypt(KeyNote note, String secret) throws IOException, GeneralSecurityException {
        if (note.answer().isEmpty()) {
            return Optional.empty();
        }
        byte[] encrypted = Base64.getDecoder().decode(String.join("", note.answer()));
        Cipher cipher = cipher(Cipher.DECRYPT_MODE, note, secret);
        try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(cipher.doFinal(encrypted)))) {
            Source source = new Source(in.readAllBytes());
            return Optional.of(new KeptAnswer(
                    source.u16(),
                    source.list(HEADERS.size(), Source::text),
                    Buffer.buffer(source.raw(source.remaining()))));
        } catch (AEADBadTagException otherSecret) {
            return Optional.empty();
        }
    }

    /** The lines for the note that ends {@code claim}; none if the answer is too large. */
    List<String> encrypt(KeyNote claim, String secret) throws IOException, GeneralSecurityException {
        if (body.length() > BODY_BYTES_MAX) {
            return List.of();
        }
        Sink sink = new Sink(body.length() + Short.BYTES).u16(status);
        headers.forEach(sink::text);
        try (InputStream in = new DeflaterInputStream(
                new ByteArrayInputStream(sink.raw(body.getBytes()).toBytes()))) {
            byte[] encrypted = cipher(Cipher.ENCRYPT_MODE, claim, secret).doFinal(in.readNBytes(DEFLATED_BYTES_MAX));
            return in.read() < 0 ? LINES.encodeToString(encrypted).lines().toList() : List.of();
        }
    }

    void replay(HttpServerResponse response) {
        for (int i = 0; i < HEADERS.size(); i++) {
            if (!headers.get(i).isEmpty()) {
                response.putHeader(HEADERS.get(i), headers.get(i));
            }
        }
        response.putHeader(Responder.REPLAYED, "true");
        Responder.send(response, status, headers.get(0), body);
    }

    /** An attempt encrypts one answer, so its id and time serve as the nonce. */
    private static Cipher cipher(int mode, KeyNote note, String secret) throws GeneralSecurityException {
        byte[] key = new Sink(2 * Long.BYTES)
                .u128(Hashes.sha256Of128(secret.getBytes(UTF_8)))
                .toBytes();
        byte[] nonce = new Sink(2 * Long.BYTES)
                .u64(note.attempt().id())
                .u64(note.attempt().timeMillis())
                .toBytes();
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, new SecretKeySpec(key, "AES"), new GCMParameterSpec(TAG_BITS, nonce));
        return cipher;
    }
}
