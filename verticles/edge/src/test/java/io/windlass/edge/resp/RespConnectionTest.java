package io.windlass.edge.resp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.windlass.edge.access.Callers;
import io.windlass.edge.access.Quota;
import io.windlass.edge.listener.OpenConnections;
import io.windlass.edge.listener.ReplyRoom;
import io.windlass.kernel.ports.MemoryPool;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RespConnectionTest {
    /** This many commands exceed the waiting limit after one run is served, but not after two. */
    private static final int TOO_MANY = 11_100;

    private static final int RUN = 1_024;

    /** Replies to this many runs take more memory than one connection may have for them. */
    private static final int RUNS_UNREAD = 13;

    private static final int UNREAD_MAX = 100 * 1_024;
    private static final long LONG_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final HeldRuns runs = new HeldRuns();
    private final HeldSocket client = new HeldSocket();
    private final ReplyRoom room = new ReplyRoom(new MemoryPool("replies", 1 << 20), UNREAD_MAX);
    private final MemoryPool requests = new MemoryPool("requests", 64 << 20);
    private final SharedResp shared = SharedResp.of(
            new SimpleMeterRegistry(),
            new Callers(List.of(), () -> Quota.UNLIMITED),
            new OpenConnections(),
            requests,
            room);

    @Test
    void readsOnHoweverTheRequestsCome() {
        open();
        // given a client that has to wait, and then sends a little, and again too much
        client.come("NOTE a\r\n".repeat(TOO_MANY));
        client.come("NOTE b\r\n");
        client.come("NOTE c\r\n".repeat(RUN));
        client.come("NOTE d\r\n");
        // when all runs are served
        int requests = TOO_MANY + RUN + 2;
        serve(0);
        // then everything has its reply, a line for its length and one for the word
        assertEquals(2 * requests, client.written());
    }

    @Test
    void aClientMaySendMuchBeforeItReadsAndIsServedAgainWhenItDoes() {
        // given a client that sends more than its replies may take, and reads nothing
        RespConnection connection = open();
        client.stopReading();
        client.come("NOTE a\r\n".repeat(3 * RUNS_UNREAD * RUN));
        // when as much is served as may be
        int served = serve(0);
        assertEquals(RUNS_UNREAD, served);
        // then the rest is served as soon as it reads
        client.readAll();
        served = serve(served);
        assertEquals(2 * RUNS_UNREAD, served);
        client.readAll();
        assertEquals(3 * RUNS_UNREAD, serve(served));
        client.readAll();
        connection.look(System.nanoTime() + LONG_NANOS);
        assertFalse(client.isCut());
    }

    @Test
    void aClientThatNeverReadsIsCutOffAndItsMemoryIsFreed() {
        // given
        RespConnection connection = open();
        client.stopReading();
        client.come("NOTE a\r\n".repeat(2 * RUNS_UNREAD * RUN));
        serve(0);
        assertTrue(room.pool().used() > UNREAD_MAX);
        // when
        connection.look(System.nanoTime());
        assertFalse(client.isCut());
        connection.look(System.nanoTime() + LONG_NANOS);
        // then
        assertTrue(client.isCut());
        connection.closed();
        assertEquals(0, room.pool().used());
    }

    @Test
    void theWritesOfAClientThatHasLeftRunAndStayChargedButItsReadsDoNot() {
        RespConnection connection = open();
        client.come("NOTE a\r\n");
        client.come("LOOK a\r\nNOTE b\r\nNOTE c\r\nLOOK b\r\nNOTE incomplete");

        connection.closed();

        assertTrue(requests.used() > 0);
        serve(0);
        assertEquals(List.of("change 1", "change 2"), runs.runs());
        assertEquals(0, requests.used());
    }

    @Test
    void aNodeThatIsShortOfMemoryServesALongPipelineInSmallParts() {
        long others = requests.limit() / 2;
        requests.acquire(others);
        open();
        String pipeline = "NOTE a\r\n".repeat(8 * RUN);

        client.come(pipeline);

        assertTrue(requests.used() - others < 3L * pipeline.length(), () -> requests.used() + " bytes");
        serve(0);
        assertEquals(2 * 8 * RUN, client.written());
        assertEquals(others, requests.used());
    }

    @Test
    void aNodeThatIsShortOfMemoryTakesLittleOfWhatALeavingClientHasQueued() {
        long others = requests.limit() / 2;
        requests.acquire(others);
        RespConnection connection = open();
        for (int read = 0; read < 100; read++) {
            client.come("NOTE a\r\n".repeat(8 * RUN));
        }

        client.leave();
        connection.closed();

        assertTrue(requests.used() - others < 1 << 20, () -> requests.used() + " bytes");
        serve(0);
        assertEquals(others, requests.used());
    }

    @Test
    void aNodeWithoutMemoryRunsOnlyWhatItHadParsedWhenTheClientLeft() {
        requests.acquire(requests.limit());
        RespConnection connection = open();
        client.come("NOTE a\r\n".repeat(8 * RUN));

        connection.closed();

        assertEquals(2, serve(0));
        assertEquals(requests.limit(), requests.used());
    }

    @Test
    void aProtocolErrorComesAfterTheRepliesToTheRequestsBeforeIt() {
        open();

        client.come("NOTE a\r\n*x\r\nNOTE b\r\n");

        assertEquals(0, client.written());
        serve(0);
        assertEquals(List.of("change 1"), runs.runs());
        assertEquals(3, client.written());
    }

    private RespConnection open() {
        Map<String, RespDesk<?>> desks = RespDesk.of(List.of(new NotesFeature()), runs);
        RespConnection connection = new RespConnection(client.socket(), shared, desks);
        connection.open(true);
        return connection;
    }

    /** Answers all runs that have come; how many there were. */
    private int serve(int before) {
        int served = before;
        for (; served < runs.runs().size(); served++) {
            runs.release();
        }
        return served;
    }
}
