package io.windlass.features.leaderboard.resp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.windlass.features.leaderboard.LeaderboardFeature;
import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.features.leaderboard.core.BoardCommand;
import io.windlass.features.leaderboard.core.KeyHomes;
import io.windlass.features.leaderboard.core.KeyRule;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.SpreadNames;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.SharedTable.KeyLayout;
import io.windlass.kernel.endpoint.Slots;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.contract.CalledGroup;
import io.windlass.kernel.feature.contract.JsonText;
import io.windlass.kernel.feature.contract.Members;
import io.windlass.kernel.feature.contract.NoTables;
import io.windlass.kernel.feature.contract.Plans;
import io.windlass.kernel.feature.contract.ReadRequest;
import io.windlass.kernel.feature.contract.SplitRuns;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.protocol.RespBatch;
import io.windlass.kernel.protocol.RespBatch.Line;
import io.windlass.kernel.protocol.RespBatch.Served;
import io.windlass.kernel.protocol.RespBatch.WatchedKey;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.rule.Deadlines;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A tenant's keys share a partition, unless the owner or a released version has spread them. */
class KeyRuleTest {
    private static final int PARTITIONS = 4;
    private static final List<String> KEYS = List.of("u1", "{u1}score", "game:{u1}:x", "{u1}:y", "a{u1}{u2}", "b{u1}");
    private static final String BOARD = "/v1/leaderboards/{id}";

    private final LeaderboardFeature feature = new LeaderboardFeature();
    private final CalledGroup<Leaderboards> group =
            CalledGroup.of(feature, PARTITIONS).withSpreadPlans();
    private final List<WatchedKey> watches = new ArrayList<>();
    private SharedTable.Source edge = new Edge(group, KeyLayout.UNKNOWN);

    private record Edge(CalledGroup<Leaderboards> group, KeyLayout layout) implements SharedTable.Source {
        @Override
        public KeyLayout keyLayout(String name) {
            return layout;
        }

        @Override
        public <T extends SharedTable> T shared(Class<T> type) {
            return type.cast(group.partitions().get(0).shared());
        }
    }

    @ParameterizedTest
    @CsvSource({"a{b}c,b", "a{b}{c},b", "a{{b}}c,{b", "}a{b},b", "a{}{b},", "a{b,", "a}b{,"})
    void aTagIsThatOfRedisCluster(String key, String tag) {
        assertEquals(Optional.ofNullable(tag), BoardKeys.tag(key));
    }

    @Test
    void aNewGroupKeepsTheKeysOfATenantTogetherOnEveryPort() {
        edge = new Edge(group, KeyLayout.ANY_PARTITIONS);
        send("ZADD game:{u1} 1 a");
        edge = new Edge(group, KeyLayout.SPREAD);
        watch(List.of("a", "b", "c"));

        assertEquals("1 1 2", exec("RENAMENX game:{u1} game:all", "ZUNIONSTORE u1 1 game:all", "DBSIZE"));
        assertEquals("2", send("DBSIZE"));
        assertEquals(2, report("u1"));
        assertEquals(Set.of(Slots.partitionIndex((int) slotOfHandle("u1"), PARTITIONS)), holders("game:all"));
        edge = new NoTables();
        assertEquals("1", exec("RENAMENX u1 {u2}"));
    }

    @Test
    void keysThatTheOwnerSpreadsRefuseWhateverCrossesPartitions() {
        edge = new Edge(group, KeyLayout.SPREAD);
        send("ZADD u1 1 a");

        assertEquals("cross-slot {}", exec("ZADD game 1 a", "DEL u1"));
        assertEquals("cross-slot {}", exec("ZUNIONSTORE game 1 u1"));
        assertEquals("cross-slot {}", exec("DEL game u1"));
        assertEquals("1 1", exec("ZUNIONSTORE game:{u1} 1 u1", "DEL u1"));
        assertEquals("1", send("DBSIZE"));
    }

    @Test
    void keysThatAReleaseHasSpreadStayReachable() {
        sendAsReleased("ZADD game 1 a");
        sendAsReleased("ZADD u1 1 a");
        edge = new Edge(group, KeyLayout.ANY_PARTITIONS);

        assertEquals("1 1", send("ZCARD game") + " " + send("ZCARD u1"));
        assertEquals("2 2", exec("ZINCRBY game 1 a", "ZINCRBY u1 1 a"));
    }

    @Test
    void keysWithOneTagShareAPartitionOnEveryPort() {
        KEYS.forEach(key -> send("ZADD " + key + " 1 a"));
        watch(KEYS);

        assertEquals("1 6", exec("ZUNIONSTORE c{u1} 6 " + String.join(" ", KEYS), "ZSCORE c{u1} a"));
        for (String key : KEYS) {
            assertEquals(Set.of(home("u1")), holders(key));
            assertEquals(2, report(key));
            assertEquals(Slots.of(0, "u1"), slotOfHandle(key));
            assertEquals("1 1", exec("RENAMENX " + key + " {u1}new", "RENAMENX {u1}new " + key));
            assertEquals("2", send("ZSCORE " + key + " a"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ZADD game:{u1}:x 1 a", "HSET game:{u1}:x a 1"})
    void storedKeysKeepTheirPartitionAndTheirPairs(String stored) {
        sendAsReleased(stored);

        send("ZADD game:{u2}:x 1 a");
        watch(List.of("game:{u1}:x", "game:{u2}:x"));

        assertEquals("1 1", exec("RENAMENX game:{u1}:x game:all", "ZCARD game:{u2}:x"));
        assertEquals(2, report("game:{u2}:x"));
        assertEquals(Slots.of(0, "game"), slotOfHandle("game:{u2}:x"));
        String far = Slots.idIn(0, (home("game") + 1) % PARTITIONS, PARTITIONS) + ":{u2}";
        assertEquals("1", exec("RENAMENX game:{u2}:x " + far));
        watch(List.of("game:{u2}:x"));
        assertEquals("3", exec("ZINCRBY " + far + " 1 a"));
    }

    @Test
    void aStoredKeyIsFoundBehindManyOthers() {
        IntStream.range(0, 10_000).forEach(i -> sendAsReleased("ZADD game:" + i + " 1 a"));
        sendAsReleased("ZADD game:{u1}:x 1 a");

        assertEquals(2, report("game:{u1}:x"));
    }

    @Test
    void storedKeysWithoutTagsAndReadsDecideNothing() {
        sendAsReleased("ZADD game:{} 1 a");
        assertEquals("0", send("ZCARD game:{u1}"));
        assertEquals("0 0", exec("ZCARD game:{u1}", "EXISTS game:{u1} {u2}"));

        group.call("POST /v1/leaderboards", "id", "game:{u1}");

        assertEquals(Set.of(home("u1")), holders("game:{u1}"));
        assertEquals("1", send("ZCARD game:{}"));
    }

    @Test
    void anEdgeThatLacksTheRuleGivesNoWrongAnswer() {
        String key = "game:{u1}";
        assertNotEquals(home("game"), home("u1"));
        send("ZADD " + key + " 1 a");
        edge = new NoTables();
        KeyHomes homes = new KeyHomes(edge);
        Verb.Intent<Leaderboards> deletion = homes.intent(0, key, new BoardCommand.DeleteLeaderboard(0, key, 0));

        assertEquals(
                "2 2 -1",
                exec("ZINCRBY " + key + " 1 a") + " " + send("ZSCORE " + key + " a") + " " + send("TTL " + key));
        assertEquals(SharedTable.STALE, group.ask(homes.inquiry(0, key, (state, now) -> new Finding.Found<>(Plan.OK))));
        assertEquals(SharedTable.STALE, handle(key));
        assertEquals(SharedTable.STALE, group.run(feature.beforeBatch(Map.of(0, deletion), 1, (why, item) -> {})));
        group.submit(deletion);
        assertEquals(Set.of(), holders(key));
    }

    @Test
    void aTransactionThatBracesPartIsServed() {
        assertEquals("1 1", exec("ZADD game:{u1} 1 a", "ZADD game:all 1 a"));
    }

    @Test
    void aHashIsRenamedIntoAnotherPartitionWithItsExpiry() {
        exec("HSET game é ÿ b 2", "EXPIRE game 900", "ZADD u1 1 a");
        String fields = send("HGETALL game");

        exec("RENAME game u1");

        assertEquals(fields, send("HGETALL u1"));
        assertEquals("0 1", exec("EXISTS game", "PERSIST u1"));
    }

    @Test
    void aChangedWatchStopsTheLinesOfAllPartitions() {
        watch(List.of("game", "u1"));
        send("ZADD u1 1 a");

        assertEquals("scores-changed-meanwhile {}", exec("ZADD game 1 a", "DEL u1"));
        watch(List.of("game", "u1"));
        assertEquals("1 1 1", exec("ZADD game 1 a", "ZUNIONSTORE u1 2 u1 game", "DEL game"));
    }

    @Test
    void aRenameThatIsTooLargeToStoreAndOutlastsItsLocksDeletesNothing() {
        send("ZADD game 1 a");
        List<Line> lines = List.of(line("RENAME game u1"), line("ZREM u1" + " nobody".repeat(10_000)));
        RespBatch batch = new RespBatch(0, List.of(""), List.of(), lines);
        var step = feature.serve(edge, batch, true, new TreeMap<>()).begin(PARTITIONS);
        while (holders("u1").isEmpty()) {
            step = Plans.next(step, group);
        }
        for (var partition : group.partitions()) {
            feature.due(feature.state(partition.tables().committed()), Deadlines.at(Long.MAX_VALUE))
                    .forEach(partition::submit);
        }
        send("ZINCRBY game 1 a");

        assertInstanceOf(Malformed.class, Plans.run(step, group, group::submit));
        assertEquals("2", send("ZSCORE game a"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ZADD game 1 a", "HSET game a 1"})
    void aChildOpensNoKeyOfAnotherPartition(String text) {
        Line line = line(text);
        var intent = (Verb.Intent<Leaderboards>) good(CommandParts.command(line).read(0, line.arguments()));

        assertEquals(
                SharedTable.STALE,
                SplitRuns.split(group).submit(new Verb.Intent<>(intent.route().shifted(1), intent.command())));
    }

    @Test
    void noClientListsOrDeletesTheRule() {
        send("ZADD {u1} 1 a");
        Endpoint<Leaderboards> list = feature.endpoints().stream()
                .filter(one -> one.number() == 213)
                .findFirst()
                .orElseThrow();
        Request request = good(ReadRequest.read(-1, edge.shared(SpreadNames.class), list.fields(), Map.of()));

        Answer page =
                group.ask(good(((Verb.Ask<Leaderboards>) list.verb()).reader().read(request)));

        assertEquals(List.of(), members(page).get("leaderboards"));
        assertInstanceOf(Malformed.class, group.call("DELETE " + BOARD, "id", KeyRule.ID));
    }

    private static int home(String key) {
        return Route.of(0, key).partition(PARTITIONS).orElseThrow();
    }

    private Set<Integer> holders(String key) {
        return IntStream.range(0, PARTITIONS)
                .filter(index -> group.partitions()
                                .get(index)
                                .ask((state, now) -> new Finding.Found<>(
                                        state.find(BoardKeys.name(0, key)).isPresent() ? Plan.OK : SharedTable.STALE))
                        instanceof Answer.Accepted)
                .boxed()
                .collect(Collectors.toSet());
    }

    /** Adds a point over HTTP, and returns the score that a read finds. */
    private long report(String key) {
        group.call("POST " + BOARD + "/scores", "id", key, "user", "a", "delta", 1L);
        assertInstanceOf(Answer.Accepted.class, group.call("GET " + BOARD + "/settings", "id", key));
        assertInstanceOf(Answer.Accepted.class, group.call("GET " + BOARD + "/revocations", "id", key));
        return (Long) members(group.call("GET " + BOARD + "/users/{user}", "id", key, "user", "a"))
                .get("score");
    }

    private Answer handle(String key) {
        return group.ask(feature.packed().get(0).resolver().handleOf(edge, 0, key));
    }

    private long slotOfHandle(String key) {
        return (Long) members(handle(key)).get("handle") >>> 52;
    }

    private static Map<String, Object> members(Answer answer) {
        return Members.of(assertInstanceOf(Answer.Accepted.class, answer).document());
    }

    private void sendAsReleased(String text) {
        Line line = line(text);
        var intent = (Verb.Intent<Leaderboards>) good(CommandParts.command(line).read(0, line.arguments()));
        group.submit(new Verb.Intent<>(Route.of(0, line.arguments().get(0)), intent.command()));
    }

    /** Serves one command as the port does. */
    private String send(String text) {
        Line line = line(text);
        Verb.Demand<Leaderboards> demand = good(feature.read(edge, CommandParts.command(line), 0, line.arguments()));
        return demand instanceof Verb.Planned && CommandParts.command(line).access() != Endpoint.Scope.READ
                ? exec(text)
                : text(group.run(partitions -> CommandParts.steps(demand, partitions)));
    }

    private void watch(List<String> keys) {
        group.run(feature.watch(edge, 0, keys, watches::add));
    }

    private String exec(String... lines) {
        RespBatch batch = new RespBatch(
                0,
                List.of(""),
                List.copyOf(watches),
                Stream.of(lines).map(KeyRuleTest::line).toList());
        Map<Integer, Served> served = new TreeMap<>();
        watches.clear();
        Answer end = group.run(feature.serve(edge, batch, true, served));
        return served.isEmpty()
                ? text(end)
                : served.values().stream().map(one -> text(one.answer())).collect(Collectors.joining(" "));
    }

    static String text(Answer answer) {
        return JsonText.of(answer).replaceAll("DONE .\"\\w+\":(-?\\d+)}", "$1");
    }

    static Line line(String text) {
        List<String> words = List.of(text.split(" "));
        return new Line(words.get(0), words.subList(1, words.size()));
    }

    private static <T> T good(Read<T> read) {
        return ((Read.Good<T>) read).value();
    }
}
