package io.windlass.kernel.effect;

import io.windlass.kernel.effect.HttpOptions.Secret;
import io.windlass.kernel.effect.HttpOptions.Tls;
import java.util.List;
import java.util.function.Predicate;

/**
 * A mail for an SMTP relay. Its result has the status 200 if the relay has taken it, and 400 if the
 * relay has refused the mail or a recipient for good. If it has taken the mail for some recipients, the member
 * {@link #MISSED} lists the others.
 *
 * @param tenant the tenant that chose the relay, which limits the addresses that it may reach
 * @param from an address without a name, as those in {@code to}
 * @param content headers and body in ASCII
 */
public record MailCall(int tenant, Relay relay, String from, List<String> to, String content) implements OutboundCall {

    /** The port on which TLS begins with the connection (RFC 8314). */
    public static final int IMPLICIT_TLS_PORT = 465;

    public static final String MISSED = "missed";

    /** The same mail for some of its recipients. */
    public MailCall only(Predicate<String> recipients) {
        return new MailCall(tenant, relay, from, to.stream().filter(recipients).toList(), content);
    }

    /** The ways to encrypt the connection. */
    public enum Security {
        NONE,
        /** STARTTLS if it is offered and works, with any certificate (RFC 7435). */
        OPPORTUNISTIC,
        STARTTLS,
        IMPLICIT
    }

    /**
     * An SMTP server.
     *
     * @param hello the client's name in its greeting
     */
    public record Relay(String host, int port, Security security, Tls tls, String hello, Login login) {}

    /**
     * The login at a relay.
     *
     * @param user empty for none
     * @param password for PLAIN and LOGIN
     * @param secret for CRAM-MD5
     * @param identity as whom the user acts in PLAIN; mostly empty
     */
    public record Login(String user, Secret password, Secret secret, String identity) {
        public static final Login NONE = new Login("", Secret.NONE, Secret.NONE, "");
    }
}
