package io.windlass.edge.node.outbound;

import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.JsonMembers;
import io.windlass.kernel.effect.MailCall;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import javax.net.ssl.SSLException;
import org.eclipse.angus.mail.smtp.SMTPTransport;

/**
 * A connection of Angus Mail, driven step by step: its {@code sendMessage} does not name the step that a relay
 * refuses. The methods block, and hold the lock that Angus Mail asks for.
 */
final class SmtpConnection extends SMTPTransport {
    private static final int CHALLENGE = 334;
    private static final int TEMPORARY = 400;
    private static final int PERMANENT = 500;
    private static final int DELIVERED = 200;
    private static final int REFUSED = 400;

    private final List<String> refusals = new ArrayList<>();
    private int status = DELIVERED;

    /** The subject of the last command, for messages. */
    private String step = "the connection";

    SmtpConnection(Properties settings) {
        super(Session.getInstance(settings), null);
    }

    @Override
    protected boolean ehlo(String name) throws MessagingException {
        step = "the greeting";
        return super.ehlo(name);
    }

    synchronized void secure() throws MessagingException {
        step = "STARTTLS";
        startTLS();
        if (!ehlo(getLocalHost())) {
            helo(getLocalHost());
        }
    }

    /**
     * Logs in. CRAM-MD5 has a secret of its own, so the choice has to follow the relay's offer.
     *
     * @param isPrivate whether nobody on the way can read a password
     */
    synchronized void logIn(MailCall.Login login, SecretFiles files, boolean isPrivate)
            throws MessagingException, IOException, GeneralSecurityException {
        if (login.user().isEmpty() || !(supportsExtension("AUTH") || supportsExtension("AUTH=LOGIN"))) {
            // A relay that wants a login after all refuses the sender or the recipients.
            return;
        }
        step = "the login";
        String password = files.text(login.password());
        String secret = files.text(login.secret());
        if (supportsAuthentication("CRAM-MD5") && !secret.isEmpty()) {
            require("AUTH CRAM-MD5");
            answer(login.user() + " " + digest(secret));
        } else if (!isPrivate) {
            throw new IOException("the password is not sent without TLS");
        } else if (supportsAuthentication("PLAIN")) {
            require("AUTH PLAIN " + encoded(String.join("\0", login.identity(), login.user(), password)));
        } else if (supportsAuthentication("LOGIN") || supportsExtension("AUTH=LOGIN")) {
            require("AUTH LOGIN");
            answer(login.user());
            answer(password);
        } else {
            throw new IOException("the relay offers neither PLAIN nor LOGIN");
        }
    }

    private String digest(String secret) throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacMD5");
        mac.init(new SecretKeySpec(secret.getBytes(StandardCharsets.UTF_8), "HmacMD5"));
        byte[] challenge =
                Base64.getMimeDecoder().decode(getLastServerResponse().substring(3));
        return HexFormat.of().formatHex(mac.doFinal(challenge));
    }

    private void answer(String text) throws MessagingException {
        if (getLastReturnCode() == CHALLENGE) {
            require(encoded(text));
        }
    }

    private static String encoded(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Hands the mail over for the recipients that the relay takes. */
    synchronized CallResult transfer(MailCall mail) throws MessagingException, IOException {
        step = "the sender";
        require("MAIL FROM:<" + mail.from() + ">");
        List<String> missed = new ArrayList<>();
        for (String to : mail.to()) {
            step = to;
            try {
                require("RCPT TO:<" + to + ">");
            } catch (MessagingException failure) {
                refused(failure);
                missed.add(to);
            }
        }
        JsonMembers members = JsonMembers.NONE;
        if (missed.size() < mail.to().size()) {
            step = "the mail";
            try {
                data().write(mail.content().getBytes(StandardCharsets.UTF_8));
                finishData();
                members = missed.isEmpty() ? members : new JsonMembers(Map.of(MailCall.MISSED, missed));
            } catch (MessagingException failure) {
                refused(failure);
            }
        }
        return new CallResult(status, members, String.join("; ", refusals), 0);
    }

    private void require(String command) throws MessagingException {
        int code = simpleCommand(command);
        if (code < 0 || code >= TEMPORARY) {
            throw new MessagingException();
        }
    }

    private void refused(MessagingException failure) throws MessagingException {
        if (failure.getCause() != null || getLastReturnCode() < TEMPORARY) {
            throw failure;
        }
        status = getLastReturnCode() < PERMANENT || status == CallResult.NONE ? CallResult.NONE : REFUSED;
        refusals.add(describe(failure));
    }

    String describe(MessagingException failure) {
        Throwable cause = failure.getCause();
        if (cause != null) {
            return (cause instanceof SSLException ? "TLS fails: " : "") + cause.getMessage();
        }
        String reply = getLastServerResponse().strip().replace('\n', ' ');
        if (getLastReturnCode() > 0) {
            return "the relay refuses " + step + ": " + reply;
        }
        return reply.equals("[EOF]") ? "the relay has closed the connection" : "the server does not speak SMTP";
    }
}
