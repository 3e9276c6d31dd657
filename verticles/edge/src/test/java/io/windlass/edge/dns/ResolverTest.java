package io.windlass.edge.dns;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.handler.codec.dns.DnsRecordType;
import io.netty.resolver.dns.SequentialDnsServerAddressStreamProvider;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.windlass.base.client.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ResolverTest {
    @TempDir
    private Path directory;

    private final Vertx vertx = Vertx.vertx();
    private final ZoneServer first = new ZoneServer(vertx);
    private final ZoneServer second = new ZoneServer(vertx);
    private final AtomicLong nanos = new AtomicLong();
    private Resolver resolver;

    @AfterEach
    void stop() {
        vertx.close().await();
    }

    @Test
    void manyCallersShareOneLookupOfAName() throws IOException {
        start("");
        first.hosts.put("db.test.", 7);

        List<Future<String>> all =
                IntStream.range(0, 100).mapToObj(i -> lookUp("db.test")).toList();

        all.forEach(one -> assertEquals("127.0.0.7", one.await()));
        assertEquals(List.of("db.test."), first.asked);
    }

    @Test
    void theSecondServerAnswersForASilentOneAndIsAskedFirstFromThenOn() throws IOException {
        start("");
        first.dead.add("db.test.");
        second.hosts.put("db.test.", 7);
        second.hosts.put("web.test.", 8);

        assertEquals("127.0.0.7", lookUp("db.test").await());
        assertEquals("127.0.0.8", lookUp("web.test").await());
        assertFalse(first.asked.contains("web.test."));
    }

    @Test
    void anAnswerCountsAlthoughTheQuestionHasBeenRepeated() throws IOException {
        start("", first.address());
        first.isLate = true;
        first.hosts.put("db.test.", 7);

        assertEquals("127.0.0.7", lookUp("db.test").await());
    }

    @Test
    void deadNamesDelayNoOther() throws IOException {
        start("");
        first.hosts.put("db.test.", 7);
        second.hosts.put("db.test.", 7);
        List<String> dead =
                IntStream.range(0, 40).mapToObj(i -> "h" + i + ".test.").toList();
        first.dead.addAll(dead);
        second.dead.addAll(dead);
        List<Future<String>> waiting = dead.stream().map(this::lookUp).toList();

        assertEquals("127.0.0.7", lookUp("db.test").await());
        assertTrue(waiting.stream().noneMatch(Future::isComplete));
    }

    @Test
    void aNameInUseIsRefreshedBehindItsCallersButOneThatHasRestedIsWaitedFor() throws IOException {
        start("");
        first.hosts.put("db.test.", 7);
        assertEquals("127.0.0.7", lookUp("db.test").await());

        first.hosts.put("db.test.", 8);
        pass(30);
        assertEquals("127.0.0.7", lookUp("db.test").await());
        Await.until(() -> lookUp("db.test").await(), "127.0.0.8"::equals);

        first.hosts.put("db.test.", 9);
        pass(120);
        assertEquals("127.0.0.9", lookUp("db.test").await());
    }

    @Test
    void aNameKeepsItsAddressWhileTheServersFailAndLosesItWhenItIsDeleted() throws IOException {
        start("");
        first.hosts.put("db.test.", 7);
        assertEquals("127.0.0.7", lookUp("db.test").await());

        first.isFailing = true;
        second.isFailing = true;
        pass(120);
        assertEquals("127.0.0.7", lookUp("db.test").await());
        assertTrue(lookUp("web.test").await().contains("ServFail"));

        first.isFailing = false;
        first.hosts.clear();
        pass(120);
        assertEquals("db.test: the name is not known", lookUp("db.test").await());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void recordsAreFoundBehindAnAlias(boolean serverFollows) throws IOException {
        start("");
        first.followsAliases = serverFollows;
        first.aliases.put("www.test.", "web.test.");
        first.hosts.put("web.test.", 8);

        assertEquals("127.0.0.8", lookUp("www.test").await());
        assertEquals(
                List.of(new ResourceRecord("127.0.0.8", 0)),
                resolver.records(vertx, "www.test", DnsRecordType.A, false).await());
    }

    @Test
    void theHostsFileComesFirstAndThenTheSearchDomains() throws IOException {
        Files.writeString(directory.resolve("hosts"), "127.0.0.5 Listed # a comment\n127.0.0.4 dotted.test.\n");
        start("search lan test\noptions ndots:2\n");
        first.hosts.put("listed.test.", 6);
        first.hosts.put("db.prod.test.", 7);
        first.hosts.put("db.prod.", 8);

        assertEquals("127.0.0.5", lookUp("LISTED").await());
        assertEquals("127.0.0.4", lookUp("dotted.test.").await());
        assertEquals("127.0.0.1", lookUp("app.localhost").await());
        assertEquals("127.0.0.7", lookUp("db.prod").await());
        assertEquals("127.0.0.8", lookUp("db.prod.").await());
        assertEquals(List.of("db.prod.lan.", "db.prod.test.", "db.prod."), first.asked);
        assertEquals(
                List.of(),
                resolver.records(vertx, "listed", DnsRecordType.A, false).await());
    }

    @ParameterizedTest
    @ValueSource(ints = {64, 300})
    void aNameThatDnsCannotCarryFailsAlone(int letters) throws IOException {
        start("");
        first.hosts.put("db.test.", 7);

        assertTrue(resolver.addresses(vertx, "x".repeat(letters) + ".test")
                .transform(ended -> Future.succeededFuture(ended.failed()))
                .await());
        assertEquals("127.0.0.7", lookUp("db.test").await());
    }

    @Test
    void aNameThatNoServerCouldAnswerFailsAtOnceWhileItIsAskedAgain() throws IOException {
        start("");
        first.isFailing = true;
        second.isFailing = true;
        assertTrue(lookUp("db.test").await().contains("ServFail"));

        first.isFailing = false;
        first.hosts.put("db.test.", 7);
        pass(10);
        assertTrue(lookUp("db.test").await().contains("ServFail"));
        Await.until(() -> lookUp("db.test").await(), "127.0.0.7"::equals);
    }

    @Test
    void aHostThatNamesNoServerAsksItself() {
        ResolverFiles none = ResolverFiles.read(directory.resolve("hosts"), directory.resolve("resolv.conf"));

        assertEquals(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 53),
                none.servers(new SequentialDnsServerAddressStreamProvider(first.address()))
                        .nameServerAddressStream("db.test")
                        .next());
    }

    private void start(String resolverFile) throws IOException {
        start(resolverFile, first.address(), second.address());
    }

    private void start(String resolverFile, InetSocketAddress... servers) throws IOException {
        resolver = new Resolver(
                new SequentialDnsServerAddressStreamProvider(servers),
                directory.resolve("hosts"),
                Files.writeString(directory.resolve("resolv.conf"), "nameserver 127.0.0.1\n" + resolverFile),
                nanos::get);
    }

    private void pass(int seconds) {
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
    }

    /** The first address, or the message of the failure. */
    private Future<String> lookUp(String host) {
        return resolver.addresses(vertx, host)
                .map(all -> all.get(0))
                .map(InetAddress::getHostAddress)
                .otherwise(Throwable::getMessage);
    }
}
