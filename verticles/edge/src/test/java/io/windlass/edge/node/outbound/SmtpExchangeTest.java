package io.windlass.edge.node.outbound;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.windlass.base.client.Await;
import io.windlass.edge.listener.TestCertificate;
import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.HttpOptions.Secret;
import io.windlass.kernel.effect.HttpOptions.Tls;
import io.windlass.kernel.effect.MailCall;
import io.windlass.kernel.effect.MailCall.Login;
import io.windlass.kernel.effect.MailCall.Security;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SmtpExchangeTest {
    private static final String LETTER = "MAIL FROM:<node@example.org>\nRCPT TO:<ops@example.org>\nA: b\n\n.\n..c\n";
    private static final Login TIM = new Login("tim", Secret.of("pässword"), Secret.of("tanstaaftanstaaf"), "");
    private static final Vertx VERTX = Vertx.vertx();
    private static final HttpCalls CALLS = new HttpCalls(VERTX, EgressSettings.of(new AddressPolicy(List.of(), false)));

    private static SSLContext ownCertificate;
    private static Secret pem;

    private final StrictRelay relay;
    private HttpCalls calls = CALLS;
    private int tenant;
    private Object missed;
    private String host = "localhost";
    private Tls tls = Tls.USUAL;
    private Login login = Login.NONE;
    private List<String> to = List.of("ops@example.org");

    SmtpExchangeTest() throws IOException {
        relay = new StrictRelay();
    }

    @BeforeAll
    static void makeCertificate(@TempDir Path directory) throws Exception {
        TestCertificate made = TestCertificate.make(directory, "localhost").write(Instant.EPOCH);
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(made.store(), new char[0]);
        ownCertificate = SSLContext.getInstance("TLS");
        ownCertificate.init(keys.getKeyManagers(), null, null);
        pem = new Secret("", directory.resolve("cert.pem").toString());
    }

    @AfterEach
    void stopRelay() throws IOException {
        relay.close();
    }

    @AfterAll
    static void stop() {
        VERTX.close().await();
    }

    private String send(Security security) {
        var server = new MailCall.Relay(host, relay.port(), security, tls, "node", login);
        CompletableFuture<CallResult> result = new CompletableFuture<>();
        calls.send(new MailCall(tenant, server, "node@example.org", to, "A: b\n\n.\n..c"), result::complete);
        missed = result.join().members().values().get(MailCall.MISSED);
        return (result.join().status() + " " + result.join().trouble()).strip();
    }

    private void trust(Secret authority, String name, boolean isUnverified) {
        tls = new Tls(authority, Secret.NONE, Secret.NONE, name, isUnverified, Tls.USUAL.protocols());
    }

    @Test
    void aRelayWithItsOwnCertificateGetsMailEncrypted() {
        relay.tls = ownCertificate;

        assertEquals("200", send(Security.OPPORTUNISTIC));
        assertEquals(List.of("secure\n" + LETTER), relay.letters);
    }

    @Test
    void withoutWorkingTlsOnlyOpportunisticMailIsSent() {
        assertEquals("0 the relay offers no STARTTLS", send(Security.STARTTLS));
        assertEquals("200", send(Security.OPPORTUNISTIC));
        relay.tls = ownCertificate;
        relay.goAhead = "454 no key";
        assertEquals("0 the relay refuses STARTTLS: 454 no key", send(Security.STARTTLS));
        assertEquals("200", send(Security.OPPORTUNISTIC));

        assertEquals(List.of("plain\n" + LETTER, "plain\n" + LETTER), relay.letters);
    }

    @Test
    void requiredTlsChecksTheAuthorityAndTheName() {
        relay.tls = ownCertificate;
        for (Security security : List.of(Security.STARTTLS, Security.IMPLICIT)) {
            relay.isImplicit = security == Security.IMPLICIT;
            host = "localhost";
            trust(Secret.NONE, "", false);
            assertTrue(send(security).startsWith("0 TLS fails"));
            trust(pem, "", false);
            assertEquals("200", send(security));
            trust(pem, "other.example", false);
            assertTrue(send(security).startsWith("0 TLS fails"));
            host = "127.0.0.1";
            trust(pem, "", false);
            assertTrue(send(security).startsWith("0 TLS fails"));
            trust(pem, "localhost", false);
            assertEquals("200", send(security));
            trust(Secret.NONE, "", true);
            assertEquals("200", send(security));
        }
        assertEquals(6, relay.letters.size());
    }

    @Test
    void eachMechanismLogsInAndAWrongPasswordIsTriedAgain() {
        relay.tls = ownCertificate;
        trust(pem, "", false);
        for (String mechanism : List.of("PLAIN", "LOGIN", "CRAM-MD5")) {
            relay.mechanism = mechanism;
            login = Login.NONE;
            assertEquals("0 the relay refuses the sender: 530 log in first", send(Security.STARTTLS));
            login = new Login("tim", Secret.of("guess"), Secret.of("guess"), "");
            assertEquals("0 the relay refuses the login: 535 wrong password", send(Security.STARTTLS));
            login = TIM;
            assertEquals("200", send(Security.STARTTLS));
        }
    }

    @Test
    void aBusyOrUnknownRecipientDoesNotKeepTheMailFromTheOthers() {
        to = List.of("ops@example.org", "451@example.org");
        assertEquals("0 the relay refuses 451@example.org: 451 as asked", send(Security.NONE));
        assertEquals(List.of("451@example.org"), missed);
        assertEquals("plain\n" + LETTER, relay.letters.remove(0));
        to = List.of("550@example.org");
        assertEquals("400 the relay refuses 550@example.org: 550 as asked", send(Security.NONE));
        to = List.of("550@example.org", "ops@example.org");
        assertEquals("400 the relay refuses 550@example.org: 550 as asked", send(Security.NONE));

        assertEquals(List.of("plain\n" + LETTER), relay.letters);
    }

    @Test
    void mailsOfAStormWaitForAConnection() throws IOException {
        try (ServerSocket busy = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            var server = new MailCall.Relay("127.0.0.1", busy.getLocalPort(), Security.NONE, tls, "node", login);
            List<CallResult> results = new CopyOnWriteArrayList<>();
            for (int i = 0; i < 10; i++) {
                CALLS.send(new MailCall(0, server, "node@example.org", to, ""), results::add);
            }
            // This mail is sent after the ten have begun, and is not held up by them.
            assertEquals("200", send(Security.NONE));
            List<Socket> open = List.of(busy.accept(), busy.accept(), busy.accept());
            busy.setSoTimeout(1);
            assertThrows(SocketTimeoutException.class, busy::accept);
            busy.setSoTimeout(60_000);
            for (Socket socket : open) {
                socket.close();
            }
            for (int i = 0; i < 7; i++) {
                busy.accept().close();
            }
            Await.until(() -> results.size() == 10);
        }
    }

    @Test
    void aTenantReachesNeitherAPrivateRelayNorAFile() {
        tenant = 2;
        assertEquals("0 localhost is not a public IP address, nor in outbound.networks", send(Security.NONE));
        login = new Login("tim", pem, Secret.NONE, "");
        assertEquals("0 only tenant 0 may name files of the host", send(Security.NONE));

        assertEquals(0, relay.connections.get());
    }

    @Test
    void aServerThatBreaksTheProtocolIsLeft() {
        relay.greeting = "220-" + "x".repeat(100_000);
        assertEquals("0 the replies of the relay are too long", send(Security.NONE));
        relay.greeting = "HTTP/1.1 400 Bad Request";
        assertEquals("0 the server does not speak SMTP", send(Security.NONE));
    }

    @Test
    void textAheadOfTheHandshakeDoesNotPassForAReply() {
        relay.tls = ownCertificate;
        relay.goAhead = "220 go ahead\r\n250 early";
        trust(pem, "", false);
        assertEquals("200", send(Security.STARTTLS));
        assertEquals(List.of("secure\n" + LETTER), relay.letters);
    }

    @Test
    void aConnectedMailWithoutClearanceIsNotSent() {
        calls = new HttpCalls(
                VERTX, EgressSettings.of(new AddressPolicy(List.of(), false)), () -> Future.failedFuture("no"));

        assertEquals("0 no", send(Security.NONE));
        assertEquals(1, relay.connections.get());
        assertEquals(List.of(), relay.letters);
    }
}
