package io.windlass.edge.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.windlass.base.client.Await;
import io.windlass.edge.listener.CertificateDraft;
import io.windlass.edge.listener.TestAuthority;
import io.windlass.edge.listener.TestCertificate;
import io.windlass.kernel.ports.ReplicaLink;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that know each other by the authority that has signed their certificates. */
@Timeout(value = 60, unit = TimeUnit.SECONDS)
@Tag("slow")
class PeerTlsTest {
    @TempDir
    private Path directory;

    private final Cluster cluster = new Cluster("a", "b", "c");
    private TestAuthority authority;

    @BeforeEach
    void make() throws Exception {
        authority = TestAuthority.make(directory, "right");
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void nodesOfOneAuthorityReachEachOther() throws Exception {
        start("a", authority, authority);
        start("b", authority, authority);
        cluster.awaitConnected("a", "b");
        Queue<Integer> received = new ConcurrentLinkedQueue<>();
        cluster.node("b").network().link(1).open((node, message) -> received.add(message.length));
        ReplicaLink link = cluster.node("a").network().link(1);
        link.open((node, message) -> {});
        link.send("b", List.of(new byte[5 << 20], new byte[1]));
        Await.until(() -> !received.isEmpty());
        assertEquals((5 << 20) + 1, received.remove());
    }

    @Test
    void aNodeOfAnotherAuthorityReachesNobodyAndIsNotReached() throws Exception {
        TestAuthority wrong = wrong();
        start("a", authority, authority);
        // It would take everybody's word, but its own is not taken.
        start("b", wrong, wrong);
        start("c", authority, authority);
        cluster.awaitConnected("a", "c");
        assertFalse(cluster.node("b").network().isReachable("a"));
        assertFalse(cluster.node("a").network().isReachable("b"));
        try (RawPeer plain = RawPeer.connect(cluster.port("a"))) {
            plain.hello(new PeerHello(PeerHello.VERSION, "test", "b", "a", PeerHello.FORMAT_MIN, ""));
            plain.awaitEnd();
        }
    }

    @Test
    void aNewCertificateIsTakenWithoutARestart() throws Exception {
        TestAuthority wrong = wrong();
        start("a", authority, authority);
        TestCertificate first = start("b", wrong, wrong);
        TestCertificate second = authority.sign("second");
        new TestCertificate(first.directory(), second.key(), second.certificate()).write(Instant.ofEpochSecond(2));
        cluster.awaitConnected("a", "b");
    }

    @Test
    void aCertificateThatPeersWouldRejectIsRefusedWhenItIsLoaded() throws Exception {
        for (TestCertificate bad : List.of(
                authority.sign(CertificateDraft.of("a").onlyForServers()),
                authority.sign(CertificateDraft.of("a").onlyForClients()),
                authority.sign(CertificateDraft.of("a").expired()),
                authority.sign("wiki.example"),
                wrong().sign("a"))) {
            String why = assertThrows(
                            IOException.class, () -> cluster.start("a", all -> secured(all, bad, NameCheck.ALL)))
                    .getMessage();
            assertTrue(why.matches("(other nodes would reject|this node has a certificate for).*"), why);
            cluster.kill("a");
        }
    }

    @Test
    void aNewcomerNeedsItsNameAndAMemberItsNameOrHost() throws Exception {
        TestCertificate wiki = authority.sign("wiki.example");
        TestCertificate host = authority.sign(CertificateDraft.of("host").withAddress("127.0.0.1"));
        TestCertificate named = authority.sign(CertificateDraft.of("other").withDnsName("c"));
        OwnData data = new OwnData();
        data.cluster("id");
        cluster.start("a");

        for (NameCheck check : NameCheck.values()) {
            PeerSettings own = secured(Cluster.listing(cluster.settings("a"), "a", "b"), host, check);
            PeerRoster roster = new PeerRoster(cluster.node("a").vertx(), own, data, new SimpleMeterRegistry());
            assertTrue(admits(roster, "c", named));
            assertEquals(check == NameCheck.WARN, admits(roster, "c", wiki));
            assertEquals(check == NameCheck.WARN, admits(roster, "c", host));
            assertEquals(check != NameCheck.ALL, admits(roster, "b", wiki));
            assertTrue(admits(roster, "b", host));
            assertEquals(check == NameCheck.WARN, admits(roster, "b", wiki));
        }
    }

    @Test
    void aNodeWithAnotherNameIsCutOffUntilItHasItsOwnCertificate() throws Exception {
        TestCertificate own = authority.sign("a");
        TestCertificate wiki = authority.sign("wiki.example");
        cluster.start("a", all -> secured(all, own, NameCheck.ALL));
        cluster.start("b", all -> secured(all, wiki, NameCheck.WARN));
        start("c", authority, authority);
        cluster.awaitConnected("a", "c");
        cluster.awaitConnected("b", "c");

        assertFalse(cluster.node("b").network().isReachable("a"));
        assertFalse(cluster.node("a").network().isReachable("b"));
        TestCertificate named = authority.sign("b");
        new TestCertificate(wiki.directory(), named.key(), named.certificate()).write(Instant.EPOCH);
        cluster.awaitConnected("a", "b");
    }

    private boolean admits(PeerRoster roster, String node, TestCertificate shown) {
        PeerHello hello = PeerHello.of(Cluster.listing(cluster.settings(node), "a", node), "a", new OwnData());
        return roster.refusalOfName(hello, shown.certificate()).isEmpty();
    }

    private PeerSettings secured(PeerSettings all, TestCertificate own, NameCheck names) {
        PeerTls tls = new PeerTls(own.files(), authority.path(), names);
        return new PeerSettings(
                all.cluster(), all.node(), all.nodes(), Optional.of(tls), all.bounds(), all.advertised());
    }

    /** Another authority, whose file has the right one too. */
    private TestAuthority wrong() throws Exception {
        TestAuthority wrong = TestAuthority.make(directory, "wrong");
        Files.write(Path.of(wrong.path()), Files.readAllBytes(Path.of(authority.path())), StandardOpenOption.APPEND);
        return wrong;
    }

    /** Starts a node with a certificate of one authority that takes those of another one. */
    private TestCertificate start(String name, TestAuthority signing, TestAuthority taken) throws Exception {
        TestCertificate own = signing.sign(name);
        PeerTls tls = new PeerTls(own.files(), taken.path(), NameCheck.WARN);
        cluster.start(
                name, all -> new PeerSettings(all.cluster(), all.node(), all.nodes(), Optional.of(tls), all.bounds()));
        return own;
    }
}
