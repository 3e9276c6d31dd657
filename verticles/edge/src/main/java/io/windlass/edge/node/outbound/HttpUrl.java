package io.windlass.edge.node.outbound;

import io.windlass.edge.listener.Address;
import io.windlass.edge.request.Percent;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The parts of an {@code http} or {@code https} URL. Unlike {@code URI}, it takes host names with
 * an underscore, as containers have.
 *
 * @param login the decoded {@code user:password}, if the URL has one
 * @param host without the brackets of an IPv6 address
 * @param target the path and the query
 */
public record HttpUrl(boolean isSecure, Optional<String> login, String host, int port, String target) {
    private static final Pattern FORM = Pattern.compile("(?i)http(s?)://(?:([^/?#\\s]*)@)?"
            + "(?:\\[([0-9a-f:.]+)]|([\\w.-]+))"
            + "(?::([0-9]{1,5}))?([/?][^#\\s]*)?(?:#.*)?");
    private static final int PORT_MAX = 65_535;

    /** Parses a URL; empty if it is none. */
    public static Optional<HttpUrl> read(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        boolean isSecure = !parts.group(1).isEmpty();
        int port = parts.group(5) == null ? (isSecure ? 443 : 80) : Integer.parseInt(parts.group(5));
        String rest = parts.group(6) == null ? "" : parts.group(6);
        Optional<String> login = Optional.ofNullable(parts.group(2))
                .map(raw -> Percent.decode(raw).orElse(raw))
                .map(both -> both.contains(":") ? both : both + ":");
        String host = parts.group(3) == null ? parts.group(4) : parts.group(3);
        return port > PORT_MAX
                ? Optional.empty()
                : Optional.of(new HttpUrl(isSecure, login, host, port, rest.startsWith("/") ? rest : "/" + rest));
    }

    /** The value of the header {@code Host}. */
    String authority() {
        String both = new Address(host, port).withPort(port);
        return port == (isSecure ? 443 : 80) ? both.substring(0, both.lastIndexOf(':')) : both;
    }

    /** Omits the login. */
    @Override
    public String toString() {
        return (isSecure ? "https://" : "http://") + authority() + target;
    }
}
