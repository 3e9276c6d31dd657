package io.windlass.edge.node.outbound;

import io.vertx.core.Future;
import io.windlass.edge.node.outbound.SmtpConnection.Reply;
import io.windlass.kernel.effect.MailCall;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Logs in at a relay (RFC 4954) by CRAM-MD5, PLAIN or LOGIN. */
record SmtpLogin(SmtpConnection connection, MailCall.Login login, SecretFiles files) {
    private static final int CHALLENGE = 334;

    /**
     * Logs in by one of {@code mechanisms}; the result is the last reply.
     *
     * @param isPrivate whether nobody on the way can read a password
     */
    Future<Reply> run(List<String> mechanisms, boolean isPrivate) {
        String password = files.text(login.password());
        if (mechanisms.contains("CRAM-MD5") && !files.text(login.secret()).isEmpty()) {
            return answer(connection.ask("AUTH CRAM-MD5"), this::digest);
        }
        if (!isPrivate) {
            return Future.failedFuture("the password is not sent without TLS");
        }
        if (mechanisms.contains("PLAIN")) {
            String all = login.identity() + '\0' + login.user() + '\0' + password;
            return connection.ask("AUTH PLAIN " + encoded(all));
        }
        if (mechanisms.contains("LOGIN")) {
            Future<Reply> named = answer(connection.ask("AUTH LOGIN"), prompt -> login.user());
            return answer(named, prompt -> password);
        }
        return Future.failedFuture("the relay offers neither PLAIN nor LOGIN");
    }

    private Future<Reply> answer(Future<Reply> asked, Function<String, String> response) {
        return asked.compose(reply -> reply.code() == CHALLENGE
                ? connection.ask(encoded(response.apply(reply.lines().get(0))))
                : asked);
    }

    private String digest(String challenge) {
        try {
            byte[] key = files.text(login.secret()).getBytes(StandardCharsets.UTF_8);
            Mac mac = Mac.getInstance("HmacMD5");
            mac.init(new SecretKeySpec(key, "HmacMD5"));
            byte[] digest = mac.doFinal(Base64.getDecoder().decode(challenge));
            return login.user() + " " + HexFormat.of().formatHex(digest);
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private static String encoded(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
