package io.windlass.edge.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** A node names the one whose clock is wrong. */
class ClockSkewLogTest {
    private static final long SECOND = 1_000_000_000L;

    private final Vertx vertx = Vertx.vertx();
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private final Logger logger = (Logger) LoggerFactory.getLogger(ClockSkewLog.class);
    private final Peer b = peer("b");
    private final Peer c = peer("c");
    private final ClockSkewLog clocks = new ClockSkewLog("a", Map.of("b", b, "c", c));

    @BeforeEach
    void listen() {
        log.start();
        logger.addAppender(log);
    }

    @AfterEach
    void close() {
        logger.detachAppender(log);
        vertx.close().await();
    }

    @Test
    void aWrongClockIsLoggedOnceUntilItIsRightAgain() {
        b.clockShows(ClockSkewLog.nowNanos() + 2 * SECOND);
        c.clockShows(ClockSkewLog.nowNanos());
        turn(100);
        assertEquals(
                List.of("the clock of node b is 2.0 s ahead of those of most nodes: let NTP set it"
                        + " (timedatectl set-ntp true)"),
                lines());
        b.clockShows(ClockSkewLog.nowNanos());
        turn(100);
        assertEquals("the clock of node b is in sync again", lines().get(1));
        // a clock that is wrong for a moment is no news
        b.clockShows(ClockSkewLog.nowNanos() + 2 * SECOND);
        turn(10);
        b.clockShows(ClockSkewLog.nowNanos());
        turn(100);
        assertEquals(2, lines().size());
    }

    @Test
    void aNodeNamesItselfIfItsOwnClockIsWrong() {
        b.clockShows(ClockSkewLog.nowNanos() + 2 * SECOND);
        c.clockShows(ClockSkewLog.nowNanos() + 2 * SECOND);
        turn(100);
        assertEquals(
                "the clock of node a is 2.0 s behind those of most nodes",
                lines().get(0).replaceAll(":.*", ""));
    }

    private void turn(int times) {
        for (int i = 0; i < times; i++) {
            clocks.turn();
        }
    }

    private List<String> lines() {
        return log.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }

    private Peer peer(String name) {
        Cluster cluster = new Cluster("a", "b", "c");
        PeerMeters meters = new PeerMeters(new SimpleMeterRegistry(), name);
        return new Peer(
                name, cluster.settings("a").nodes().get(name), cluster.settings("a"), meters, vertx, new OwnData());
    }
}
