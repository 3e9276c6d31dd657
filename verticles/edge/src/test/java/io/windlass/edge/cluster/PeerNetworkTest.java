package io.windlass.edge.cluster;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.kernel.ports.ReplicaLink;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Two nodes talk to each other over real sockets. */
@Timeout(value = 60, unit = TimeUnit.SECONDS)
class PeerNetworkTest {
    private final Cluster cluster = new Cluster("a", "b");
    private final Queue<String> received = new ConcurrentLinkedQueue<>();

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void messagesArriveInTheirOrder() {
        ReplicaLink link = connected();
        List<String> sent = new ArrayList<>();
        for (int i = 0; i < 10_000; i++) {
            sent.add("a:" + i + ";");
            link.send("b", List.of(bytes(i + ""), bytes(";")));
        }
        Await.until(() -> received.size() == sent.size());
        assertEquals(sent, List.copyOf(received));
    }

    @Test
    void aLargeMessageArrivesWhole() {
        ReplicaLink link = connected();
        byte[] large = new byte[9 << 20];
        new Random(1).nextBytes(large);
        Queue<byte[]> whole = new ConcurrentLinkedQueue<>();
        cluster.node("b").network().link(2).open((node, message) -> whole.add(message));
        ReplicaLink other = cluster.node("a").network().link(2);
        other.open((node, message) -> {});
        other.send("b", List.of(large));
        link.send("b", List.of(bytes("behind")));
        Await.until(() -> !received.isEmpty());
        assertArrayEquals(large, whole.remove());
    }

    @Test
    void aRequestGetsItsAnswer() {
        connected();
        cluster.node("b").network().serve((node, request, onAnswer) -> onAnswer.accept(request));
        Queue<Optional<byte[]>> answers = new ConcurrentLinkedQueue<>();
        cluster.node("a").network().call("b", List.of(bytes("question")), answers::add);
        Await.until(() -> !answers.isEmpty());
        assertArrayEquals(bytes("question"), answers.remove().orElseThrow());
    }

    @Test
    void aNodeKnowsWhichFormatsTheOthersRead() {
        assertEquals(Map.of("b", 0), cluster.start("a").formats());
        cluster.start("b");
        cluster.awaitConnected("a", "b");
        assertEquals(
                Map.of("b", FormatFeature.NEWEST), cluster.node("a").network().formats());
    }

    @Test
    void nodesWithDataOfDifferentClustersRefuseEachOther() {
        PeerNetwork a = cluster.start("a");
        a.hasData("old");
        PeerNetwork b = cluster.start("b");
        cluster.awaitConnected("a", "b");
        // when the node without data gets those of another cluster
        b.hasData("new");
        // then they part, and each knows why
        Await.until(() -> !a.isReachable("b") && !b.isReachable("a"));
        Await.until(() -> a.data().equals(Map.of("b", "new")));
        Await.until(() -> b.data().equals(Map.of("a", "old")));
        b.hasData("old");
        cluster.awaitConnected("a", "b");
    }

    @Test
    void aNodeKnowsHowFarTheClocksAreApart() {
        connected();
        PeerNetwork a = cluster.node("a").network();
        Await.until(() -> a.clocks().aheadNanos().keySet().equals(Set.of("a", "b")));
        long ahead = a.clocks().aheadNanos().get("b");
        assertTrue(Math.abs(ahead) < 500_000_000L, "one machine has one clock: " + ahead);
    }

    @Test
    void whoWaitsForANodeThatEndsIsTold() {
        connected();
        Queue<Optional<byte[]>> answers = new ConcurrentLinkedQueue<>();
        Queue<String> asked = new ConcurrentLinkedQueue<>();
        cluster.node("b").network().serve((node, request, onAnswer) -> asked.add(node));
        cluster.node("a").network().call("b", List.of(bytes("question")), answers::add);
        Await.until(() -> !asked.isEmpty());
        cluster.kill("b");
        Await.until(() -> !answers.isEmpty());
        assertEquals(Optional.empty(), answers.remove());
        assertFalse(cluster.node("a").network().isReachable("b"));
    }

    @Test
    void aSmallAnswerTravelsInOrderWithTheMessagesOfItsTurn() {
        connected();
        ReplicaLink back = cluster.node("b").network().link(2);
        back.open((node, message) -> {});
        cluster.node("a").network().link(2).open((node, message) -> received.add(text(message)));
        cluster.node("b").network().serve((node, request, onAnswer) -> {
            back.send("a", List.of(bytes("before")));
            onAnswer.accept(request);
            back.send("a", List.of(bytes("after")));
        });

        cluster.node("a")
                .network()
                .call("b", List.of(bytes("answer")), answer -> received.add(text(answer.orElseThrow())));

        Await.until(() -> received.size() == 3);
        assertEquals(List.of("before", "answer", "after"), List.copyOf(received));
    }

    @Test
    void aCallEndsWhenTheConnectionBreaksThatHasItsAnswer() {
        connected();
        PeerNetwork b = cluster.node("b").network();
        b.serve((node, request, onAnswer) -> {
            onAnswer.accept(request);
            b.connection("a").orElseThrow().close();
        });
        PeerNetwork a = cluster.node("a").network();
        Optional<Outgoing> first = a.connection("b");

        a.call("b", List.of(bytes("question")), answer -> received.add(answer.toString()));

        Await.until(() -> !received.isEmpty() && !a.connection("b").equals(first));
        assertEquals("Optional.empty", received.remove());
    }

    /** A link from a to b, where b records the messages. */
    private ReplicaLink connected() {
        ReplicaLink link = cluster.start("a").link(1);
        cluster.start("b").link(1).open((node, message) -> received.add(node + ":" + text(message)));
        link.open((node, message) -> {});
        cluster.awaitConnected("a", "b");
        return link;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
