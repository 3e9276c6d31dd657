package io.windlass.kernel.ports;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.windlass.base.wire.Hmac;
import io.windlass.base.wire.Urls;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts secrets before they enter a command, and opens them where they are used; never called by a rule. Any thread.
 *
 * <pre>
 *   sealed.(id of the key).(nonce).(AES-256-GCM of the secret)     the first two in hex, the last in base64url
 * </pre>
 *
 * <p>The tenant and the field are authenticated, so a sealed text opens nowhere else. The nonce is an HMAC of them and
 * the secret, as in RFC 5297: a repeated request gives the same command.
 */
public final class Sealing {
    /** Has no key, and leaves secrets in the clear. */
    public static final Sealing NONE = new Sealing(List.of(), Optional::empty);

    private static final Pattern SEALED =
            Pattern.compile("sealed[.]([0-9a-f]{16})[.]([0-9a-f]{24})[.]([A-Za-z0-9~-]{22,})$");
    private static final int TAG_BITS = 128;

    private final List<String> keys;
    private final Supplier<Optional<String>> inUse;

    /** The tenants and fields whose last use has failed. */
    private final Set<String> locked = ConcurrentHashMap.newKeySet();

    /**
     * Opens with any of {@code keys}.
     *
     * @param inUse the id of the key that all nodes have proved, or an empty text for none; empty while it is not known
     */
    public Sealing(List<String> keys, Supplier<Optional<String>> inUse) {
        this.keys = keys;
        this.inUse = inUse;
    }

    /** The id of the key that this node wants to seal with; empty for none. */
    public String firstKey() {
        return keys.isEmpty() ? "" : id(keys.get(0));
    }

    /** The number of fields, counted for each tenant, that {@link #open} has failed on and not opened or set since. */
    public int lockedCount() {
        return locked.size();
    }

    /** The id of the key that has sealed the end of {@code stored}; empty if it is in the clear. */
    public static String keyOf(String stored) {
        Matcher sealed = SEALED.matcher(stored);
        return sealed.find() ? sealed.group(1) : "";
    }

    /**
     * Seals with the key of the cluster, if it has one.
     *
     * @throws MissingKeyException if this node lacks that key, or does not know yet which it is
     */
    public String seal(int tenant, String field, String secret) {
        String keyId = inUse.get()
                .or(() -> Optional.of(firstKey()).filter(String::isEmpty))
                .orElseThrow(() -> new MissingKeyException("the node does not know yet which key seals: try again"));
        String stored = seal(keyId, tenant, field, secret);
        locked.remove(place(tenant, field));
        return stored;
    }

    /** Seals with a given key. An empty id or secret leaves the secret as it is. */
    public String seal(String keyId, int tenant, String field, String secret) {
        if (keyId.isEmpty() || secret.isEmpty()) {
            return secret;
        }
        String place = place(tenant, field);
        String nonce = HexFormat.of().formatHex(derive(key(keyId), "nonce " + place + "\n" + secret), 0, 12);
        byte[] encrypted = crypt(Cipher.ENCRYPT_MODE, keyId, nonce, place, secret.getBytes(UTF_8));
        // The mode of a Stripe key is read from the words between its underscores.
        String text = Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(encrypted)
                .replace('_', '~');
        return String.join(".", "sealed", keyId, nonce, text);
    }

    /**
     * Opens the end of {@code stored}, if that is sealed.
     *
     * @throws MissingKeyException if this node lacks its key, or it was sealed for another tenant or field
     */
    public String open(int tenant, String field, String stored) {
        try {
            return open(place(tenant, field), stored);
        } catch (MissingKeyException missing) {
            locked.add(place(tenant, field));
            throw missing;
        }
    }

    private String open(String place, String stored) {
        Matcher sealed = SEALED.matcher(stored);
        if (!sealed.find()) {
            locked.remove(place);
            return stored;
        }
        byte[] encrypted = sealed.group(3).replace('~', '_').getBytes(UTF_8);
        byte[] secret = crypt(Cipher.DECRYPT_MODE, sealed.group(1), sealed.group(2), place, encrypted);
        locked.remove(place);
        return stored.substring(0, sealed.start()) + new String(secret, UTF_8);
    }

    /** Like {@link #open}; empty where that throws, which does not count as locked. */
    public Optional<String> tryOpen(int tenant, String field, String stored) {
        try {
            return Optional.of(open(place(tenant, field), stored));
        } catch (MissingKeyException missing) {
            return Optional.empty();
        }
    }

    /** Seals the password of a URL, so that the rest can still be shown. */
    public String sealPassword(int tenant, String field, String url) {
        return Urls.withPasswords(url, password -> seal(tenant, field, password));
    }

    /** Reverses {@link #sealPassword}. */
    public String openPassword(int tenant, String field, String url) {
        return Urls.withPasswords(url, password -> open(tenant, field, password));
    }

    private byte[] crypt(int mode, String keyId, String nonce, String place, byte[] input) {
        try {
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(
                    mode,
                    new SecretKeySpec(derive(key(keyId), "cipher"), "AES"),
                    new GCMParameterSpec(TAG_BITS, HexFormat.of().parseHex(nonce)));
            cipher.updateAAD(place.getBytes(UTF_8));
            return cipher.doFinal(
                    mode == Cipher.DECRYPT_MODE ? Base64.getUrlDecoder().decode(input) : input);
        } catch (GeneralSecurityException | IllegalArgumentException foreign) {
            throw new MissingKeyException("the key " + keyId + " has not sealed this secret: set it again");
        }
    }

    private String key(String keyId) {
        return keys.stream()
                .filter(key -> id(key).equals(keyId))
                .findFirst()
                .orElseThrow(() -> new MissingKeyException("secrets.keys lacks the key " + keyId));
    }

    private static String place(int tenant, String field) {
        return tenant + " " + field;
    }

    private static String id(String key) {
        return HexFormat.of().formatHex(derive(key, "id"), 0, Long.BYTES);
    }

    private static byte[] derive(String key, String purpose) {
        return Hmac.of(key.getBytes(UTF_8), purpose);
    }
}
