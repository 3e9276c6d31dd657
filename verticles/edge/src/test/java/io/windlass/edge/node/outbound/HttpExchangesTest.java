package io.windlass.edge.node.outbound;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.net.OpenSSLEngineOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.windlass.edge.listener.CertificateDraft;
import io.windlass.edge.listener.TestCertificate;
import io.windlass.edge.listener.TlsFiles;
import io.windlass.kernel.effect.HttpCall;
import io.windlass.kernel.effect.HttpOptions;
import io.windlass.kernel.effect.HttpOptions.Secret;
import io.windlass.kernel.effect.HttpOptions.Tls;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HttpExchangesTest {
    private static final int TENANT = 2;

    private final Vertx vertx = Vertx.vertx();
    private final List<String> paths = new CopyOnWriteArrayList<>();
    private final AddressPolicy policy =
            new AddressPolicy(List.of(Network.read("127.0.0.1").orElseThrow()), false);
    private final HttpExchanges exchanges = new HttpExchanges(
            vertx, new Egress(vertx, EgressSettings.of(policy), new HttpClientOptions(), new PoolOptions()));
    private final String url = "http://" + listen("127.0.0.1", new HttpServerOptions());
    private final String other = "http://" + listen("127.0.0.2", new HttpServerOptions());

    @TempDir
    private Path directory;

    @AfterEach
    void stop() {
        await(vertx.close());
    }

    private static <T> T await(Future<T> future) {
        return future.toCompletionStage().toCompletableFuture().join();
    }

    private String listen(String host, HttpServerOptions options) {
        var server = vertx.createHttpServer(options).requestHandler(this::serve);
        return host + ":" + await(server.listen(0, host)).actualPort();
    }

    private void serve(HttpServerRequest request) {
        paths.add(request.path());
        request.body().onSuccess(body -> answer(request, body.toString()));
    }

    private static void answer(HttpServerRequest request, String body) {
        String login = request.getHeader("Authorization");
        if (request.path().matches("/30\\d")) {
            request.response()
                    .setStatusCode(Integer.parseInt(request.path().substring(1)))
                    .putHeader("Location", request.getParam("to", request.path()))
                    .end("moved");
        } else if (request.path().equals("/token")) {
            boolean isRight = body.equals("client_id=me&client_secret=a%26b&grant_type=client_credentials");
            request.response().setStatusCode(isRight ? 200 : 401).end("{\"access_token\":\"t1\",\"expires_in\":600}");
        } else {
            request.response().end(request.method() + " " + body + " " + login + " " + request.getHeader("X-Key"));
        }
    }

    private String send(int tenant, String to, HttpOptions options) {
        HttpCall call = new HttpCall("POST", to, Map.of(), "body", tenant).with(options);
        return await(exchanges
                .send(call, 60_000, response -> ResponseBody.read(response, 1_000))
                .map(Object::toString)
                .otherwise(Throwable::getMessage));
    }

    private static HttpOptions with(HttpOptions.Login login) {
        var header = new HttpOptions.Header("X-Key", Secret.of("k"));
        return new HttpOptions(Optional.of(login), List.of(header), Tls.USUAL, true);
    }

    @Test
    void aRedirectKeepsTheSecretsOnlyOnTheSameHost() {
        HttpOptions options = with(new HttpOptions.Basic(Secret.of("bob"), Secret.of("word")));

        assertEquals("POST body Basic Ym9iOndvcmQ= k", send(0, url + "/307?to=/a", options));
        assertEquals("GET  Basic Ym9iOndvcmQ= k", send(0, url + "/302?to=a", options));
        assertEquals("POST body null null", send(0, url + "/308?to=" + other, options));
        assertEquals("stopped after 10 redirects", send(0, url + "/301", options));
    }

    @Test
    void aRedirectLeadsNoTenantToAnAddressThatItMayNotReach() {
        HttpOptions options = new HttpOptions(Optional.empty(), List.of(), Tls.USUAL, true);

        String answer = send(TENANT, url + "/302?to=" + other + "/a", options);

        assertTrue(answer.contains("not a public IP address"), answer);
        assertEquals(List.of("/302"), paths);
    }

    @Test
    void aFileIsReadForEachRequestAndOnlyForTenantZero() throws Exception {
        Path file = Files.writeString(directory.resolve("token"), "one\n");
        HttpOptions options = with(new HttpOptions.Credentials("Bearer", new Secret("", file.toString())));

        assertEquals("POST body Bearer one k", send(0, url, options));
        Files.writeString(file, "two");
        assertEquals("POST body Bearer two k", send(0, url, options));
        assertEquals("only tenant 0 may name files of the host", send(TENANT, url, options));
    }

    @Test
    void aTokenIsAskedForInBothStylesAndKept() {
        HttpOptions options = with(
                new HttpOptions.ClientGrant(url + "/token", Secret.of("me"), Secret.of("a&b"), Map.of(), Tls.USUAL));

        assertEquals("POST body Bearer t1 k", send(TENANT, url + "/a", options));
        assertEquals("POST body Bearer t1 k", send(TENANT, url + "/a", options));
        assertEquals(List.of("/token", "/token", "/a", "/a"), paths);
    }

    @Test
    void eachRequestHasItsOwnTlsWhateverConnectionsAreOpen() throws Exception {
        TestCertificate.make(directory, "exporter.test").write(Instant.EPOCH);
        Secret pem = new Secret("", directory.resolve("cert.pem").toString());
        Secret key = Secret.of(Files.readString(directory.resolve("key.pem")));
        HttpServerOptions server = new HttpServerOptions()
                .setSsl(true)
                .setClientAuth(ClientAuth.REQUIRED)
                .setTrustOptions(new PemTrustOptions().addCertPath(pem.file()))
                .setKeyCertOptions(new PemKeyCertOptions()
                        .setCertPath(pem.file())
                        .setKeyPath(directory.resolve("key.pem").toString()));
        String secure = "https://" + listen("127.0.0.1", server);
        String heard = "POST body null null";
        Secret none = Secret.NONE;

        assertEquals(heard, send(0, secure, tls(none, pem, key, "", true)));
        assertEquals(heard, send(0, secure, tls(pem, pem, key, "exporter.test", false)));
        assertNotEquals(heard, send(0, secure, tls(none, pem, key, "", false)));
        assertNotEquals(heard, send(0, secure, tls(none, pem, key, "exporter.test", false)));
        assertNotEquals(heard, send(0, secure, tls(pem, pem, key, "", false)));
        assertNotEquals(heard, send(0, secure, tls(pem, none, none, "exporter.test", false)));
    }

    /** A server that answers with the name in the client's handshake. */
    private String listenAs(TestCertificate own, HttpServerOptions options) throws Exception {
        options.setSsl(true)
                .setSni(true)
                .setKeyCertOptions(own.write(Instant.EPOCH).files().pair());
        var server = vertx.createHttpServer(options).requestHandler(request -> {
            paths.add(request.path());
            request.response().end("" + request.connection().indicatedServerName());
        });
        return "https://127.0.0.1:" + await(server.listen(0, "127.0.0.1")).actualPort();
    }

    private HttpOptions trusting(String name) throws Exception {
        return tls(Secret.of(Files.readString(directory.resolve("cert.pem"))), Secret.NONE, Secret.NONE, name, false);
    }

    @Test
    void aNameWithoutADotIsIndicated() throws Exception {
        String secure = listenAs(TestCertificate.make(directory, "exporter"), new HttpServerOptions());

        assertEquals("exporter", send(0, secure, trusting("exporter")));
    }

    @Test
    void aNameWithAnUnderscoreIsIndicated() {
        Promise<String> hello = Promise.promise();
        var server = vertx.createNetServer()
                .connectHandler(socket -> socket.handler(bytes -> {
                    hello.tryComplete(bytes.toString());
                    socket.close();
                }));
        String secure =
                "https://127.0.0.1:" + await(server.listen(0, "127.0.0.1")).actualPort();

        String answer = send(0, secure, tls(Secret.NONE, Secret.NONE, Secret.NONE, "db_1.my_net", true));

        assertEquals("the TLS handshake has failed: the server has closed the connection", answer);
        assertTrue(await(hello.future()).contains("db_1.my_net"));
    }

    @Test
    void aNameWithAnUnderscoreIsMatched() throws Exception {
        TestCertificate own = CertificateDraft.of("x").withDnsName("*.my_net").signItself(directory);
        HttpServerOptions server = new HttpServerOptions()
                .setSsl(true)
                .setSslEngineOptions(new OpenSSLEngineOptions())
                .setKeyCertOptions(own.write(Instant.EPOCH).files().pair());
        String secure = "https://" + listen("127.0.0.1", server);

        assertEquals("POST body null null", send(0, secure + "/a", trusting("db_1.my_net")));
        assertEquals(
                "the TLS handshake has failed: the certificate is not for a.db.my_net",
                send(0, secure, trusting("a.db.my_net")));
        assertNotEquals(
                "POST body null null",
                send(0, secure, tls(Secret.NONE, Secret.NONE, Secret.NONE, "db_1.my_net", false)));
        assertEquals(List.of("/a"), paths);
    }

    @Test
    void aFailedHandshakeNamesItsCause() throws Exception {
        String secure = listenAs(TestCertificate.make(directory, "exporter.test"), new HttpServerOptions());

        String stranger = send(0, secure, HttpOptions.PLAIN);
        String misnamed = send(0, secure, trusting("other.test"));

        assertTrue(stranger.contains("unable to find valid certification path"), stranger);
        assertTrue(misnamed.contains("No name matching other.test"), misnamed);
    }

    @Test
    void aClientKeyMayBeEd25519() throws Exception {
        TlsFiles client = CertificateDraft.ofEdwardsKey("client")
                .signItself(Files.createDirectory(directory.resolve("client")))
                .write(Instant.EPOCH)
                .files();
        String secure = listenAs(
                TestCertificate.make(directory, "exporter"),
                new HttpServerOptions()
                        .setClientAuth(ClientAuth.REQUIRED)
                        .setTrustOptions(new PemTrustOptions().addCertPath(client.certificate())));
        Secret both =
                Secret.of(Files.readString(Path.of(client.key())) + Files.readString(Path.of(client.certificate())));

        assertEquals("exporter", send(0, secure, tls(Secret.NONE, both, both, "exporter", true)));
    }

    private static HttpOptions tls(
            Secret authority, Secret certificate, Secret key, String name, boolean isUnverified) {
        Tls tls = new Tls(authority, certificate, key, name, isUnverified, Tls.USUAL.protocols());
        return new HttpOptions(Optional.empty(), List.of(), tls, false);
    }
}
