package io.windlass.kernel.effect;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The login, the trusted authorities and the redirect rule of an HTTP request.
 *
 * @param headers sent only to the host of the first URL, like the login
 */
public record HttpOptions(Optional<Login> login, List<Header> headers, Tls tls, boolean followsRedirects) {
    /** No login, the node's authorities, no redirects. */
    public static final HttpOptions PLAIN = new HttpOptions(Optional.empty(), List.of(), Tls.USUAL, false);

    /** The files of the node that these options name. */
    public List<String> files() {
        return Stream.of(
                        headers.stream().map(Header::value), login.stream().flatMap(HttpOptions::secrets), secrets(tls))
                .flatMap(some -> some)
                .map(Secret::file)
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
    }

    private static Stream<Secret> secrets(Login login) {
        if (login instanceof Basic basic) {
            return Stream.of(basic.user(), basic.password());
        }
        if (login instanceof ClientGrant grant) {
            return Stream.concat(Stream.of(grant.id(), grant.secret()), secrets(grant.tls()));
        }
        return Stream.of(((Credentials) login).credentials());
    }

    private static Stream<Secret> secrets(Tls tls) {
        return Stream.of(tls.authority(), tls.certificate(), tls.key());
    }

    /**
     * A text, or the file of the node that has it. The file is read for each request, and only for
     * tenant 0.
     *
     * @param file empty if the text is given
     */
    public record Secret(String text, String file) {
        public static final Secret NONE = new Secret("", "");

        public static Secret of(String text) {
            return new Secret(text, "");
        }

        public boolean isEmpty() {
            return text.isEmpty() && file.isEmpty();
        }

        @Override
        public String toString() {
            return file.isEmpty() ? "<secret>" : file;
        }
    }

    /** One value of a header. */
    public record Header(String name, Secret value) {}

    /** The source of the header {@code Authorization}. */
    public sealed interface Login {}

    /** Basic authentication. */
    public record Basic(Secret user, Secret password) implements Login {}

    /** Credentials behind a type such as {@code Bearer}. */
    public record Credentials(String type, Secret credentials) implements Login {}

    /**
     * A token from the client credentials grant of OAuth 2.0.
     *
     * @param parameters of the token request, {@code scope} among them
     * @param tls of the token request
     */
    public record ClientGrant(String url, Secret id, Secret secret, Map<String, String> parameters, Tls tls)
            implements Login {}

    /**
     * The client's side of TLS. Certificates and the key are PEM.
     *
     * @param authority replaces the node's authorities unless it is empty
     * @param serverName replaces the URL's host in the handshake unless it is empty
     * @param isUnverified whether any certificate of the server is accepted
     * @param protocols as the JDK names them
     */
    public record Tls(
            Secret authority,
            Secret certificate,
            Secret key,
            String serverName,
            boolean isUnverified,
            List<String> protocols) {
        public static final Tls USUAL =
                new Tls(Secret.NONE, Secret.NONE, Secret.NONE, "", false, List.of("TLSv1.2", "TLSv1.3"));
    }
}
