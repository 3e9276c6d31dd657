package io.windlass.edge.access;

import io.windlass.kernel.endpoint.Grant;
import io.windlass.kernel.endpoint.GrantSystems;
import io.windlass.kernel.endpoint.KeyRing;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.field.Read;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * An API key without its secret. Immutable.
 *
 * @param principal its id, tenant and grants
 * @param hash the hash of id and secret
 */
public record ApiKey(Principal principal, KeyHash hash) {
    /** A grant can have colons, so it takes all between the second and the last one. */
    private static final Pattern LINE = Pattern.compile("([^:]*):([^:]*):(.*):([^:]*)");

    /**
     * Reads {@code id:tenant:grants:hash}, the grants joined by {@code +}; empty if the text is
     * something else.
     */
    public static Optional<ApiKey> read(String line, GrantSystems systems) {
        Matcher parts = LINE.matcher(line.strip());
        if (!parts.matches() || !KeySecret.isId(parts.group(1))) {
            return Optional.empty();
        }
        List<Grant> grants = new ArrayList<>();
        for (String word : parts.group(3).split("\\+", -1)) {
            if (!(systems.read("", word) instanceof Read.Good<Grant> good)) {
                return Optional.empty();
            }
            grants.add(good.value());
        }
        try {
            int tenant = Integer.parseUnsignedInt(parts.group(2));
            Principal principal = new Principal(
                    Principal.Kind.KEY, tenant, parts.group(1), List.copyOf(grants), Optional.empty(), Principal.NEVER);
            return Optional.of(of(new KeyRing.Key(principal, parts.group(4))));
        } catch (IllegalArgumentException notAKey) {
            return Optional.empty();
        }
    }

    static ApiKey of(KeyRing.Key key) {
        return new ApiKey(key.principal(), new KeyHash(HexFormat.of().parseHex(key.hash())));
    }

    /** The public identifier. */
    public String id() {
        return principal.keyId();
    }

    /** Formats the key as {@link #read} parses it. */
    public String line() {
        String words = principal.grants().stream().map(Grant::text).collect(Collectors.joining("+"));
        return String.join(":", id(), Integer.toUnsignedString(principal.tenant()), words, hash.text());
    }
}
