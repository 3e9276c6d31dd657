package io.windlass.edge.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.windlass.base.client.Await;
import io.windlass.edge.listener.TestAuthority;
import io.windlass.edge.listener.TestCertificate;
import io.windlass.kernel.ports.ReplicaLink;
import java.nio.file.Path;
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
        TestAuthority wrong = TestAuthority.make(directory, "wrong");
        start("a", authority, authority);
        // It would take everybody's word, but its own is not taken.
        start("b", wrong, authority);
        start("c", authority, authority);
        cluster.awaitConnected("a", "c");
        assertFalse(cluster.node("b").network().isReachable("a"));
        assertFalse(cluster.node("a").network().isReachable("b"));
        try (RawPeer plain = RawPeer.connect(cluster.port("a"))) {
            plain.hello(new PeerHello(PeerHello.VERSION, "test", "b", "a", 3, ""));
            plain.awaitEnd();
        }
    }

    @Test
    void aNewCertificateIsTakenWithoutARestart() throws Exception {
        TestAuthority wrong = TestAuthority.make(directory, "wrong");
        start("a", authority, authority);
        TestCertificate first = start("b", wrong, authority);
        TestCertificate second = authority.sign("second");
        new TestCertificate(first.directory(), second.store(), second.certificate()).write(Instant.ofEpochSecond(2));
        cluster.awaitConnected("a", "b");
    }

    /** Starts a node with a certificate of one authority that takes those of another one. */
    private TestCertificate start(String name, TestAuthority signing, TestAuthority taken) throws Exception {
        TestCertificate own = signing.sign(name);
        PeerTls tls = new PeerTls(own.files(), taken.path());
        cluster.start(
                name, all -> new PeerSettings(all.cluster(), all.node(), all.nodes(), Optional.of(tls), all.bounds()));
        return own;
    }
}
