package io.windlass.metrics.alerting.notify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.HttpOptions.Secret;
import io.windlass.kernel.effect.HttpOptions.Tls;
import io.windlass.kernel.effect.JsonMembers;
import io.windlass.kernel.effect.MailCall;
import io.windlass.kernel.effect.MailCall.Login;
import io.windlass.kernel.effect.MailCall.Relay;
import io.windlass.kernel.effect.MailCall.Security;
import io.windlass.metrics.alerting.notify.NotificationSender.Sent;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeMultipart;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The mail that is handed to a relay; no test of this class opens a connection. */
class MailTest {
    private static final Relay OF_NODE = new Relay(
            "node.invalid",
            587,
            Security.STARTTLS,
            Tls.USUAL,
            "node",
            new Login("node", Secret.of("secret"), Secret.NONE, ""));
    private static final AlertGroup ONE = Groups.of(1, "down", true);

    private final List<MailCall> calls = new ArrayList<>();

    private List<Sent> send(Receiver receiver, AlertGroup group) {
        return Groups.send(
                receiver,
                group,
                (call, onResult) -> {
                    calls.add((MailCall) call);
                    onResult.accept(CallResult.of(200, JsonMembers.NONE));
                },
                new NotifierSettings(Optional.of(OF_NODE), "node@example.org", Groups.NO_PROVIDERS.phone(), ""));
    }

    private String content(String receiver, AlertGroup group) {
        send(Groups.receiver(receiver), group);
        return calls.get(calls.size() - 1).content();
    }

    @Test
    void aSmarthostIsTheTenantsAndNeverGetsTheLoginOfTheNode() {
        content("email_configs: [{to: a@b.c, from: me@b.c, smarthost: 'own.invalid:587'}," + " {to: a@b.c}]", ONE);

        Relay own = new Relay("own.invalid", 587, Security.STARTTLS, Tls.USUAL, "localhost", Login.NONE);
        assertEquals(List.of(own, OF_NODE), calls.stream().map(MailCall::relay).toList());
        assertEquals(List.of(2, 0), calls.stream().map(MailCall::tenant).toList());
        assertEquals(
                List.of("me@b.c", "node@example.org"),
                calls.stream().map(MailCall::from).toList());
    }

    @Test
    void anItemInheritsFromGlobalWhatItDoesNotSay() {
        String file = """
                global: {smtp_smarthost: 'a.invalid:465', smtp_from: 'Ops <me@b.c>', smtp_hello: hi,
                         smtp_auth_username: ann, smtp_auth_password: one, smtp_require_tls: false}
                receivers:
                  - name: ops
                    email_configs:
                      - to: 'a@b.c, "Lee, Ann" <ann@b.c>'
                      - {to: a@b.c, smarthost: '[::1]:25', auth_password: two}
                """;
        send(Groups.configured(file, Map.of()), ONE);

        assertEquals(
                List.of(
                        new Relay("a.invalid", 465, Security.IMPLICIT, Tls.USUAL, "hi", ann("one")),
                        new Relay("::1", 25, Security.OPPORTUNISTIC, Tls.USUAL, "hi", ann("two"))),
                calls.stream().map(MailCall::relay).toList());
        assertEquals(List.of("a@b.c", "ann@b.c"), calls.get(0).to());
        assertTrue(calls.get(0).content().contains("From: Ops <me@b.c>\n"));
    }

    private static Login ann(String password) {
        return new Login("ann", Secret.of(password), Secret.NONE, "");
    }

    @Test
    void theTextOfAnAlertBecomesNoHeaderAddressOrMarkup() {
        AlertGroup group = Groups.of(1, "x\r\nBcc: eve@b.c\r\n\r\n<script>", true);
        String said = "'{{ .CommonAnnotations.summary }}'";
        String[] mail = content(
                        "email_configs: [{to: a@b.c, headers: {subject: %s, X-A: %s}}]".formatted(said, said), group)
                .split("\n\n", 2);

        assertTrue(mail[0].contains("Subject: x  Bcc: eve@b.c    <script>\n"), mail[0]);
        assertFalse(mail[0].contains("\nBcc"), mail[0]);
        assertTrue(mail[1].replace("=\n", "").contains("&lt;script&gt;"), mail[1]);
        assertTrue(send(Groups.receiver("email_configs: [{to: %s}]".formatted(said)), group)
                .get(0)
                .isRefused());
        assertEquals(1, calls.size());
    }

    @Test
    void aMailIsAsciiInShortLinesWithBothOfItsParts() {
        String mail = content(
                "email_configs: [{to: 'Zoë <z@b.c>',"
                        + " headers: {Subject: Größe der Platte},"
                        + " text: '{{ .CommonAnnotations.summary }}'}]",
                Groups.of(1, "x".repeat(3_000), true));

        assertTrue(mail.lines().allMatch(line -> line.matches("[\t -~]{0,998}")), mail);
        for (String part : List.of(
                "Subject: =?utf-8?B?R3LDtsOfZSBkZXIgUGxhdHRl?=\n",
                "To: =?utf-8?Q?Zo=C3=AB?= <z@b.c>",
                "multipart/alternative",
                "text/plain",
                "text/html")) {
            assertTrue(mail.contains(part), part);
        }
    }

    @Test
    void bothPartsOfABodyAreReadBackFromAscii() throws Exception {
        String text = "ü= a " + "x".repeat(74);
        byte[] mail = Mime.content(Map.of(), text, "<p>").getBytes(StandardCharsets.US_ASCII);
        var parts = (MimeMultipart) new MimeMessage(null, new ByteArrayInputStream(mail)).getContent();

        assertTrue(parts.isComplete());
        assertEquals(text, parts.getBodyPart(0).getContent());
        assertEquals("<p>", parts.getBodyPart(1).getContent());
    }

    @Test
    void theShortFormHasEachAlertWithItsLink() {
        String mail = content(
                "email: {to: [a@b.c]}",
                Groups.of(List.of(Groups.alert("a", "gone", false), Groups.alert("b", "down", true))));

        assertTrue(mail.contains("Subject: [FIRING:1] Down\n"), mail);
        assertEquals("""
                FIRING Down
                summary: down
                labels: {alertname="Down", instance="b", job="node"}
                value: 0
                since: 2020-09-13T12:26:40.12Z
                source: http://node.example/graph?a=1&b=2

                RESOLVED Down
                summary: gone
                labels: {alertname="Down", instance="a", job="node"}
                value: 0
                since: 2020-09-13T12:26:40.12Z
                source: http://node.example/graph?a=1&b=2

                http://node.example/console/alerts
                """, mail.split("\n\n", 2)[1]);
    }

    @Test
    void aStormIsOneMailAndALargerOneLosesNoAlert() {
        content("email_configs: [{to: a@b.c}]", Groups.of(2_000, "x".repeat(300), true));
        assertEquals(1, calls.size());
        content("email_configs: [{to: a@b.c}]", Groups.of(5_000, "x".repeat(800), true));

        assertEquals(
                7_000,
                calls.stream()
                        .flatMap(call -> call.content().lines())
                        .filter(line -> line.contains("instance=h"))
                        .count());
    }

    @Test
    void aSubjectThatLooksEncodedIsReadAsItWasWritten() throws Exception {
        String subject = "slow query: select name from users where id=? or =?utf-8?Q?x?=";
        String mail = content(
                "email_configs: [{to: a@b.c, headers: {Subject: '" + subject + "'}}]", Groups.of(1, "down", true));

        var read = new MimeMessage(null, new ByteArrayInputStream(mail.getBytes(StandardCharsets.US_ASCII)));
        assertEquals(subject, read.getSubject());
    }
}
