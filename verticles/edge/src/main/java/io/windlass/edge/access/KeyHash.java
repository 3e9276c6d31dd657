package io.windlass.edge.access;

import io.windlass.base.wire.Hmac;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;

/** The SHA-256 of a key's id and secret (FIPS 180-4). Immutable, compared in constant time. */
public final class KeyHash {
    private static final int BYTES = 32;

    private final byte[] bytes;

    /** Wraps an existing hash; throws {@link IllegalArgumentException} unless it has 32 bytes. */
    KeyHash(byte[] bytes) {
        if (bytes.length != BYTES) {
            throw new IllegalArgumentException("a hash has 32 bytes");
        }
        this.bytes = bytes.clone();
    }

    /** The hash of {@code id_secret}. */
    static KeyHash of(String idAndSecret) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            return new KeyHash(digest.digest(idAndSecret.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    /** The HMAC-SHA256 of a text keyed with this hash (RFC 2104). */
    byte[] sign(String text) {
        return Hmac.of(bytes, text);
    }

    /** 64 hexadecimal digits. */
    public String text() {
        return HexFormat.of().formatHex(bytes);
    }

    /** Compares in constant time. */
    @Override
    public boolean equals(Object other) {
        return other instanceof KeyHash hash && MessageDigest.isEqual(bytes, hash.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    /** Hides the hash to keep it out of logs. */
    @Override
    public String toString() {
        return "(hash)";
    }
}
