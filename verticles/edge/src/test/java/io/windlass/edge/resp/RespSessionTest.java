package io.windlass.edge.resp;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.netty.buffer.ByteBuf;
import io.windlass.edge.access.Callers;
import io.windlass.edge.access.KeySecret;
import io.windlass.edge.access.Quota;
import io.windlass.edge.access.TokenBucket;
import io.windlass.kernel.endpoint.SampleGrants;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Commands that came together are served together, in order. */
class RespSessionTest implements RespSession.Line {
    private final HeldRuns runs = new HeldRuns();
    private final StringBuilder said = new StringBuilder();
    private boolean isFull;

    @Test
    void repliesKeepTheOrderOfTheRequests() {
        RespSession session = session(new Callers(List.of(), () -> Quota.UNLIMITED));
        readsOwnCopy(session);
        // given changes and questions that come at once
        say(session, "NOTE a", "note b", "PING", "LOOK c", "LOOK", "NOTE d");
        assertEquals(List.of("change 2"), runs.runs());
        assertEquals("", said());
        // when the changes are there, then the questions see them
        runs.release();
        assertEquals("$1 a $1 b +PONG ", said());
        assertEquals(List.of("change 2", "ask 1 2"), runs.runs());
        runs.release();
        assertEquals("$1 c -ERR wrong number of arguments for 'look' command ", said());
        runs.release();
        assertEquals("$1 d ", said());
    }

    @Test
    void aKeyOpensWhatItsScopesAllow() {
        KeySecret key = KeySecret.draw(new Random(1));
        Callers callers =
                new Callers(List.of(key.key("0", "read", SampleGrants.SYSTEMS).orElseThrow()), () -> Quota.UNLIMITED);
        RespSession session = session(callers);
        say(session, "LOOK a", "PING", "AUTH nobody", "AUTH default " + key.text());
        say(session, "NOTE a", "LOOK b");
        runs.release();
        assertEquals(
                "-NOAUTH Authentication required. -NOAUTH Authentication required."
                        + " -WRONGPASS invalid username-password pair or user is disabled. +OK"
                        + " -NOPERM the key does not have the scope score or the grant notes:write $1 b ",
                said());
    }

    @Test
    void aKeyCannotCopyWhatItCannotRead() {
        KeySecret key = KeySecret.draw(new Random(1));
        RespSession session = session(
                new Callers(List.of(key.key("0", "score", SampleGrants.SYSTEMS).orElseThrow()), () -> Quota.UNLIMITED));
        say(session, "AUTH " + key.text(), "MOVE a b");
        assertEquals("+OK -NOPERM the key does not have the scope read or the grant notes:read ", said());
    }

    @Test
    void whoAsksTooOftenIsTold() {
        RespSession session = session(new Callers(List.of(), () -> new TokenBucket(1, 2, () -> 0)));
        say(session, "LOOK a", "LOOK b", "PING", "LOOK c");
        runs.release();
        assertEquals("$1 a $1 b +PONG -TRYAGAIN the rate of the key is exceeded ", said());
    }

    @Test
    void theVersionIsChosenByHello() {
        RespSession session = session(new Callers(List.of(), () -> Quota.UNLIMITED));
        say(session, "HELLO 4", "HELLO 3");
        assertEquals(
                "-NOPROTO unsupported protocol version %7 $6 server $8 windlass $7 version $5 7.0.0"
                        + " $5 proto :3 $2 id :N $4 mode $10 standalone $4 role $6 master"
                        + " $7 modules *0 ",
                said().replaceAll("id :[0-9]+", "id :N"));
    }

    @Test
    void whatLibrariesSendWhenTheyConnectIsAnswered() {
        RespSession session = session(new Callers(List.of(), () -> Quota.UNLIMITED));
        say(session, "SELECT 0", "CLIENT SETINFO lib-name redis-py", "CLIENT NO-EVICT ON");
        assertEquals("+OK +OK +OK ", said());
        say(session, "CLIENT GETNAME", "CLIENT SETNAME game", "CLIENT GETNAME");
        assertEquals("$-1 +OK $4 game ", said());
        say(session, "COMMAND COUNT", "COMMAND INFO look", "CONFIG GET append*");
        assertEquals(
                ":3 *1 *6 $4 look :2 *1 +readonly :0 :0 :0" + " *4 $11 appendfsync $6 always $10 appendonly $3 yes ",
                said());
        say(session, "INFO persistence", "SELECT 1");
        assertEquals(
                "$41 # Persistence loading:0 aof_enabled:1  "
                        + "-ERR DB index is out of range: there is one database, 0 ",
                said());
    }

    @Test
    void aTransactionWithAWrongCommandIsNotServed() {
        RespSession session = session(new Callers(List.of(), () -> Quota.UNLIMITED));
        say(session, "MULTI", "NOTE a", "NOTE", "EXEC", "EXEC");
        assertEquals(
                "+OK +QUEUED -ERR wrong number of arguments for 'note' command"
                        + " -EXECABORT Transaction discarded because of previous errors."
                        + " -ERR EXEC without MULTI ",
                said());
        say(session, "MULTI", "NOTE a", "DISCARD", "PING");
        assertEquals("+OK +QUEUED +OK +PONG ", said());
        assertEquals(List.of(), runs.runs());
    }

    @Test
    void aBrowserThatPostsIsCutOff() {
        RespSession session = session(new Callers(List.of(), () -> Quota.UNLIMITED));
        say(session, "POST / HTTP/1.1", "NOTE a");
        assertEquals("(end)", said());
        assertEquals(List.of(), runs.runs());
    }

    @Test
    void whoQuitsHearsThatAndNoMore() {
        RespSession session = session(new Callers(List.of(), () -> Quota.UNLIMITED));
        say(session, "PING", "QUIT", "PING");
        assertEquals("+PONG +OK (end)", said());
    }

    /** Such a session asks for its own position, which the runs show. */
    private void readsOwnCopy(RespSession session) {
        say(session, "READONLY");
        assertEquals("+OK ", said());
    }

    @Test
    void questionsThatTakeLongAreAskedInParts() {
        RespSession session = session(new Callers(List.of(), () -> Quota.UNLIMITED));
        readsOwnCopy(session);
        // given a run of which the first question is answered while the client does not read
        say(session, "LOOK a", "LOOK b", "LOOK c", "PING");
        isFull = true;
        runs.release(1);
        assertEquals("$1 a ", said());
        assertEquals(List.of("ask 0 3"), runs.runs());
        // when it reads, then the others are asked and their replies keep the order
        isFull = false;
        session.serve();
        assertEquals("ask 1 2", runs.runs().get(1));
        runs.release();
        assertEquals("$1 b $1 c +PONG ", said());
    }

    @Test
    void nothingIsServedWhileTheClientDoesNotRead() {
        RespSession session = session(new Callers(List.of(), () -> Quota.UNLIMITED));
        isFull = true;
        say(session, "PING");
        assertEquals("", said());
        isFull = false;
        session.serve();
        assertEquals("+PONG ", said());
    }

    private RespSession session(Callers callers) {
        Map<String, RespDesk<?>> desks = RespDesk.of(List.of(new NotesFeature()), runs);
        return new RespSession(
                desks,
                new ConnectionCommands(callers, new ServerCommands(desks), "127.0.0.1"),
                new RespMeters(new SimpleMeterRegistry()),
                this);
    }

    private static void say(RespSession session, String... requests) {
        for (String request : requests) {
            session.request(List.of(request.split(" ")), request.length());
        }
        session.serve();
    }

    @Override
    public boolean isFull() {
        return isFull;
    }

    @Override
    public void served() {}

    @Override
    public void quit() {
        said.append("(end)");
    }

    @Override
    public void send(ByteBuf bytes) {
        said.append(bytes.toString(StandardCharsets.ISO_8859_1).replace("\r\n", " "));
        bytes.release();
    }

    /** The words since the last time. */
    private String said() {
        String all = said.toString();
        said.setLength(0);
        return all;
    }
}
