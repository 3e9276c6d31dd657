package io.windlass.edge.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.edge.listener.Address;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Nodes that are not in each other's settings connect if there is a placement. */
class PeerRosterTest {
    private final Cluster cluster = new Cluster("a", "b", "c");
    private final PeerNetwork a = cluster.start("a", all -> Cluster.listing(all, "a", "b"));

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void aGuestIsAPeerWhileItsConnectionLasts() {
        a.place(Map.of());
        cluster.start("c", all -> Cluster.listing(all, "a", "c"));
        cluster.awaitConnected("a", "c");
        assertEquals(List.of("b", "c"), a.others());
        cluster.kill("c");
        Await.until(() -> a.others().equals(List.of("b")));
        Await.until(() -> cluster.node("a").registry().getMeters().stream()
                .noneMatch(meter -> "c".equals(meter.getId().getTag("node"))));
    }

    @Test
    void theNodesOfThePlacementArePeersAndTheSettingsKeepTheirAddresses() {
        cluster.start("b", all -> Cluster.listing(all, "a", "b"));
        cluster.start("c", all -> Cluster.listing(all, "b", "c"));
        a.place(Map.of("b", address("c"), "c", address("c")));
        cluster.awaitConnected("a", "c");
        cluster.awaitConnected("a", "b");
    }

    @Test
    void withoutAPlacementAStrangerIsRefused() throws IOException {
        assertEquals(FrameKind.REFUSED, answer("c", "", address("c")));
        assertEquals(List.of("b"), a.others());
    }

    @Test
    void aGuestWithOtherDataOrABadNameIsRefused() throws IOException {
        a.hasData("ours");
        a.place(Map.of());
        assertEquals(FrameKind.REFUSED, answer("c", "theirs", address("c")));
        assertEquals(FrameKind.REFUSED, answer("c/../d", "", address("c")));
        assertEquals(List.of("b"), a.others());
        assertEquals(FrameKind.WELCOME, answer("c", "ours", address("c")));
    }

    @Test
    void aSecondNodeWithTheNameOfARunningOneIsRefused() throws IOException {
        a.place(Map.of());
        cluster.start("c", all -> Cluster.listing(all, "a", "c"));
        cluster.awaitConnected("a", "c");
        assertEquals(FrameKind.REFUSED, answer("c", "", address("b")));
        assertTrue(a.isReachable("c"));
    }

    private Address address(String name) {
        return new Address("127.0.0.1", cluster.port(name));
    }

    private FrameKind answer(String from, String data, Address at) throws IOException {
        var caller = Optional.of(new PeerHello.Caller(at, false, Optional.empty()));
        try (RawPeer guest = RawPeer.connect(cluster.port("a"))) {
            return guest.hello(new PeerHello(PeerHello.VERSION, "test", from, "a", PeerHello.FORMAT_MIN, data, caller))
                    .next();
        }
    }
}
