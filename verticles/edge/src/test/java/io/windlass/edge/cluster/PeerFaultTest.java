package io.windlass.edge.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.windlass.base.client.Await;
import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.kernel.ports.ReplicaLink;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

/** Connections end well when a node is gone, silent, wrong or no node at all. */
@Timeout(value = 60, unit = TimeUnit.SECONDS)
class PeerFaultTest {
    private static final PeerHello B = new PeerHello(PeerHello.VERSION, "test", "b", "a", PeerHello.FORMAT_MIN, "");

    private final Cluster cluster = new Cluster("a", "b", "c");
    private final Queue<Byte> received = new ConcurrentLinkedQueue<>();

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void aNodeThatComesBackIsReachedAgain() {
        cluster.start("a").link(1).open((node, message) -> received.add(message[0]));
        for (byte life = 0; life < 3; life++) {
            ReplicaLink link = cluster.start("b").link(1);
            link.open((node, message) -> {});
            cluster.awaitConnected("a", "b");
            link.send("a", List.of(new byte[] {life}));
            Await.until(() -> !received.isEmpty());
            assertEquals(life, received.remove());
            cluster.kill("b");
            Await.until(() -> !cluster.node("a").network().isReachable("b"));
        }
    }

    @Test
    void whoIsNotMeantIsRefused() throws IOException {
        cluster.start("a");
        List<PeerHello> wrong = List.of(
                new PeerHello(PeerHello.VERSION, "other", "b", "a", PeerHello.FORMAT_MIN, ""),
                new PeerHello(PeerHello.VERSION, "test", "b", "c", PeerHello.FORMAT_MIN, ""),
                new PeerHello(PeerHello.VERSION, "test", "d", "a", PeerHello.FORMAT_MIN, ""),
                new PeerHello(PeerHello.VERSION, "test", "a", "a", PeerHello.FORMAT_MIN, ""),
                new PeerHello(PeerHello.VERSION + 1, "test", "b", "a", PeerHello.FORMAT_MIN, ""));
        for (PeerHello hello : wrong) {
            try (RawPeer peer = RawPeer.connect(cluster.port("a"))) {
                assertEquals(FrameKind.REFUSED, peer.hello(hello).next(), hello.toString());
                peer.awaitEnd();
            }
        }
        try (RawPeer peer = RawPeer.connect(cluster.port("a"))) {
            assertEquals(FrameKind.WELCOME, peer.hello(B).next());
        }
    }

    @Test
    void aReleaseBeforeFormat5IsToldWhatToDoAndGetsNoMessages() throws IOException {
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        Logger logger = (Logger) LoggerFactory.getLogger(PeerVerticle.class);
        PeerNetwork a = cluster.start("a");
        try (ServerSocket listening = listenAs("b");
                RawPeer accepting = new RawPeer(listening.accept());
                RawPeer old = RawPeer.connect(cluster.port("a"))) {
            log.start();
            logger.addAppender(log);
            accepting.send(Frame.of(FrameKind.WELCOME, 0));
            Await.until(() -> a.isReachable("b"));

            assertEquals(
                    FrameKind.REFUSED,
                    old.hello(new PeerHello(PeerHello.VERSION, "test", "b", "a", 4, ""))
                            .next());

            assertFalse(a.isReachable("b"));
            Await.until(() -> List.copyOf(log.list).toString().contains("upgrade all nodes to 0.5.0"));
        } finally {
            logger.detachAppender(log);
        }
        cluster.start("b");
        cluster.awaitConnected("a", "b");
    }

    @Test
    void aCallOfALinkIsAnsweredOrEndsWithItsConnection() {
        PeerCalls files = cluster.start("a").calls(PeerLink.FILES);
        files.serve((node, request, onAnswer) -> {});
        cluster.start("b").calls(PeerLink.FILES).serve((node, request, onAnswer) -> {
            if (request.length > 0) {
                onAnswer.accept(request);
            }
        });
        cluster.awaitConnected("a", "b");
        Queue<Optional<byte[]>> answers = new ConcurrentLinkedQueue<>();
        files.call("b", List.of(), Duration.ofDays(1), answers::add);

        assertEquals(7, files.await("b", new byte[] {7}, PeerCalls.TIMEOUT).orElseThrow()[0]);
        cluster.kill("b");
        Await.until(() -> answers.contains(Optional.empty()));
    }

    @Test
    void whyANodeIsRefusedIsSaidOnce() throws IOException {
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        Logger logger = (Logger) LoggerFactory.getLogger(Peer.class);
        try (ServerSocket listening = listenAs("b")) {
            log.start();
            logger.addAppender(log);
            cluster.start("a");
            for (int attempt = 0; attempt < 5; attempt++) {
                try (RawPeer refusing = new RawPeer(listening.accept())) {
                    assertEquals(FrameKind.HELLO, refusing.next());
                    refusing.send(Frame.of(FrameKind.REFUSED, 0, "not you".getBytes(UTF_8)));
                    refusing.awaitEnd();
                }
            }
        } finally {
            logger.detachAppender(log);
        }
        List<ILoggingEvent> lines = List.copyOf(log.list);
        assertEquals(
                1,
                lines.stream()
                        .filter(line -> line.toString().contains("not you"))
                        .count());
    }

    @Test
    void nothingIsTakenBeforeAHello() throws IOException {
        cluster.start("a").link(1).open((node, message) -> received.add(message[0]));
        try (RawPeer peer = RawPeer.connect(cluster.port("a"))) {
            peer.send(Frame.of(FrameKind.MESSAGE, 1, new byte[1])).awaitEnd();
        }
        assertTrue(received.isEmpty());
    }

    @Test
    void aDamagedFrameEndsItsConnectionAndNoOther() throws IOException {
        cluster.start("a").link(1).open((node, message) -> received.add(message[0]));
        cluster.start("c");
        cluster.awaitConnected("a", "c");
        Outgoing between = cluster.connection("c", "a");
        try (RawPeer peer = RawPeer.connect(cluster.port("a"))) {
            assertEquals(FrameKind.WELCOME, peer.hello(B).next());
            peer.send(Frame.of(FrameKind.MESSAGE, 1, new byte[] {1}));
            byte[] head = Frame.of(FrameKind.MESSAGE, 1, new byte[] {2}).head();
            peer.send(head).send(new byte[] {3}).awaitEnd();
        }
        assertEquals(List.of((byte) 1), List.copyOf(received));
        assertEquals(between, cluster.connection("c", "a"));
    }

    @Test
    void anImpossibleLengthEndsTheConnection() throws IOException {
        cluster.start("a");
        int longest = PeerBounds.USUAL.messageBytesMax();
        for (int bytes : new int[] {longest + 1, Integer.MAX_VALUE, -1}) {
            try (RawPeer peer = RawPeer.connect(cluster.port("a"))) {
                assertEquals(FrameKind.WELCOME, peer.hello(B).next());
                peer.send(new Frame(FrameKind.MESSAGE, 1, List.of(), bytes)).awaitEnd();
            }
        }
    }

    @Test
    void aNewerConnectionOfANodeTakesThePlaceOfTheOlder() throws IOException {
        cluster.start("a").link(1).open((node, message) -> received.add(message[0]));
        try (RawPeer older = RawPeer.connect(cluster.port("a"));
                RawPeer newer = RawPeer.connect(cluster.port("a"))) {
            assertEquals(FrameKind.WELCOME, older.hello(B).next());
            assertEquals(FrameKind.WELCOME, newer.hello(B).next());
            older.awaitEnd();
            newer.send(Frame.of(FrameKind.MESSAGE, 1, new byte[] {7}));
            Await.until(() -> !received.isEmpty());
        }
    }

    @Test
    void whoIsSilentOrDoesNotGreetIsLeft() throws IOException {
        cluster.start("a");
        try (RawPeer silent = RawPeer.connect(cluster.port("a"));
                RawPeer slow = RawPeer.connect(cluster.port("a"))) {
            assertEquals(FrameKind.WELCOME, silent.hello(B).next());
            silent.awaitEnd();
            slow.awaitEnd();
        }
    }

    @Test
    void aConnectionThatIsNotUsedStaysOpen() {
        cluster.start("a");
        cluster.start("b");
        cluster.awaitConnected("a", "b");
        Outgoing idle = cluster.connection("a", "b");
        Await.until(() -> cluster.node("a").pings("b") > 2 * PeerBounds.USUAL.silentTurnsMax());
        assertEquals(idle, cluster.connection("a", "b"));
    }

    @Test
    void whatANodeDoesNotTakeIsDroppedAndTheNodeIsLeft() throws IOException {
        try (ServerSocket listening = listenAs("b")) {
            PeerBounds small = new PeerBounds(1 << 20, 4 << 20, 10, 500);
            ReplicaLink link = cluster.start("a", settings -> Cluster.bounded(settings, small))
                    .link(1);
            link.open((node, message) -> {});
            try (RawPeer silent = new RawPeer(listening.accept())) {
                assertEquals(FrameKind.HELLO, silent.next());
                silent.send(Frame.of(FrameKind.WELCOME, 0));
                Await.until(() -> link.isReachable("b"));
                List<byte[]> message = List.of(new byte[1 << 20]);
                Await.until(() -> {
                    link.send("b", message);
                    return cluster.node("a").meter("dropped", "b") > 0;
                });
                Await.until(() -> !link.isReachable("b"));
            }
        }
    }

    @Test
    void aRequestThatNobodyServesIsToldSoAtOnce() {
        cluster.start("a");
        cluster.start("b").serve((node, request, onAnswer) -> Integer.parseInt("no number"));
        cluster.start("c");
        cluster.awaitConnected("a", "b", "c");
        Queue<Optional<byte[]>> answers = new ConcurrentLinkedQueue<>();
        long startNanos = System.nanoTime();
        cluster.node("a").network().call("b", List.of(new byte[1]), answers::add);
        cluster.node("a").network().call("c", List.of(new byte[1]), answers::add);
        cluster.node("a").network().call("nobody", List.of(new byte[1]), answers::add);
        Await.until(() -> answers.size() == 3);
        assertTrue(answers.stream().allMatch(Optional::isEmpty));
        assertTrue(System.nanoTime() - startNanos < PeerCalls.TIMEOUT.toNanos());
    }

    @Test
    void anAnswerIsNotWaitedForWithoutEnd() {
        PeerBounds hasty = new PeerBounds(1_024, 1_024, 2, 500);
        cluster.start("a", settings -> Cluster.bounded(settings, hasty));
        Queue<Integer> asked = new ConcurrentLinkedQueue<>();
        cluster.start("b").serve((node, request, onAnswer) -> asked.add(request.length));
        cluster.awaitConnected("a", "b");
        Queue<Optional<byte[]>> answers = new ConcurrentLinkedQueue<>();
        for (int i = 1; i <= 3; i++) {
            cluster.node("a").network().call("b", List.of(new byte[i]), Duration.ofMillis(300), answers::add);
        }
        Await.until(() -> answers.size() == 3);
        assertEquals(List.of(1, 2), List.copyOf(asked));
        assertTrue(cluster.node("a").network().isReachable("b"));
    }

    @Test
    void aNetworkThatHasStoppedAnswersAndReachesNobody() {
        cluster.start("a");
        cluster.start("b").serve((node, request, onAnswer) -> received.add(request[0]));
        cluster.awaitConnected("a", "b");
        PeerNetwork network = cluster.node("a").network();
        Queue<Optional<byte[]>> answers = new ConcurrentLinkedQueue<>();
        network.call("b", List.of(new byte[1]), answers::add);
        Await.until(() -> !received.isEmpty());
        network.stop().await();
        network.call("b", List.of(new byte[1]), answers::add);
        Await.until(() -> answers.size() == 2);
        assertTrue(answers.stream().allMatch(Optional::isEmpty));
        assertFalse(network.isReachable("b"));
        Await.until(() -> !cluster.node("b").network().isReachable("a"));
    }

    @Seeds(20)
    void randomBytesChangeNothing(long seed) throws IOException {
        Random random = new Random(seed);
        cluster.start("a").link(1).open((node, message) -> received.add(message[0]));
        ReplicaLink link = cluster.start("c").link(1);
        link.open((node, message) -> {});
        cluster.awaitConnected("a", "c");
        Outgoing between = cluster.connection("c", "a");
        for (int i = 0; i < 20; i++) {
            byte[] bytes = new byte[1 + random.nextInt(10_000)];
            random.nextBytes(bytes);
            try (RawPeer stranger = RawPeer.connect(cluster.port("a"))) {
                if (random.nextBoolean()) {
                    assertEquals(FrameKind.WELCOME, stranger.hello(B).next());
                }
                stranger.send(bytes);
            } catch (IOException closed) {
                assertTrue(cluster.node("a").network().isReachable("c"));
            }
        }
        link.send("a", List.of(new byte[] {9}));
        Await.until(() -> !received.isEmpty());
        assertEquals(List.of((byte) 9), List.copyOf(received));
        assertEquals(between, cluster.connection("c", "a"));
    }

    private ServerSocket listenAs(String name) throws IOException {
        return new ServerSocket(cluster.port(name), 10, InetAddress.getLoopbackAddress());
    }
}
