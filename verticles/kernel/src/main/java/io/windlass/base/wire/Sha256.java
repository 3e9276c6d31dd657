package io.windlass.base.wire;

import java.nio.ByteBuffer;
import java.security.DigestException;
import java.security.MessageDigest;

/** Computes the first 128 bits of SHA-256 for many short texts, with one digest. Not thread-safe. */
public final class Sha256 {

    private final MessageDigest digest = Hashes.sha256();
    private final ByteBuffer scratch = ByteBuffer.allocate(32);

    /** Begins the next hash with a tenant, as {@link Hashes#ofTenantText} does. */
    public Sha256 tenant(int tenant) {
        digest.update(scratch.putInt(0, tenant).array(), 0, Integer.BYTES);
        return this;
    }

    /** Ends the hash with a range of bytes. */
    public Id128 of(byte[] bytes, int from, int length) {
        digest.update(bytes, from, length);
        try {
            digest.digest(scratch.array(), 0, scratch.capacity());
        } catch (DigestException e) {
            throw new IllegalStateException("SHA-256 has 32 bytes", e);
        }
        return new Id128(scratch.getLong(0), scratch.getLong(Long.BYTES));
    }
}
