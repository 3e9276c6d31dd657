package io.windlass.metrics.alerting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.vertx.core.Vertx;
import io.windlass.base.client.Await;
import io.windlass.kernel.effect.HttpOptions.Secret;
import io.windlass.kernel.ports.MemoryPool;
import io.windlass.metrics.alerting.notify.NotifierSettings;
import io.windlass.metrics.alertstore.AlertsCommand;
import io.windlass.metrics.alertstore.AlertsCommand.Change;
import io.windlass.metrics.alertstore.Entry.Kind;
import io.windlass.metrics.config.AlertingException;
import io.windlass.metrics.config.Json;
import io.windlass.metrics.promql.SampleSource;
import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.limits.QueryRoom;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Series;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RulesApiTest {
    private final Vertx vertx = Vertx.vertx();
    private final AlertRounds rounds = rounds(vertx);
    private final PartsApi parts = new PartsApi(rounds);
    private final RulesApi rules = new RulesApi(rounds);

    /** One series with a sample a minute from 1970 on. It is 1 in minutes 2 and 10 to 19. */
    private static final class History implements Samples {
        @Override
        public long nowMillis() {
            return System.currentTimeMillis();
        }

        @Override
        public SampleSource of(int tenant) {
            long[] times =
                    LongStream.range(0, 60).map(minute -> minute * 60_000).toArray();
            double[] values = LongStream.range(0, 60)
                    .mapToDouble(at -> at == 2 || at / 10 == 1 ? 1 : 0)
                    .toArray();
            return (matchers, from, to, budget, reader) ->
                    reader.accept(new Series(Labels.of("host", "a"), times, values));
        }

        @Override
        public QueryRoom queries() {
            return new QueryRoom(new MemoryPool("queries", 1 << 20), 1);
        }

        @Override
        public SampleSink sink(int tenant) {
            return (time, samples) -> {};
        }
    }

    static AlertRounds rounds(Vertx vertx) {
        FakeNode node = new FakeNode();
        return new AlertRounds(
                vertx,
                node.entries(vertx),
                node,
                new History(),
                new NotifierSettings(Optional.empty(), "", new NotifierSettings.Phone("", "", Secret.NONE, ""), ""));
    }

    @Test
    void aRuleThatFailsIsCountedAndItsNeighbourFires() {
        parts.putRules(new AlertRequest(
                0,
                "file",
                name -> List.of(),
                "{rules: [{alert: Bad, expr: 'x[1m]'}, {alert: Good, expr: vector(1)}]}"));
        rounds.start();
        Await.until(rounds.meters().evaluations::sum, count -> count == 2);
        assertEquals(1, rounds.meters().failedEvaluations.sum());
        assertEquals(1, new AlertState(rounds.entries().load(0)).alerts.size());
    }

    @AfterEach
    void close() {
        vertx.close().await();
    }

    private static AlertRequest request(String name, String body) {
        return new AlertRequest(0, name, any -> List.of(), body);
    }

    private static String group(String name, int count) {
        String rule =
                "{\"alert\":\"A\",\"expr\":\"up\",\"annotations\":{\"a\":\"%s\"}}".formatted("🔥".repeat(470) + "\\\\");
        return "{\"name\":\"%s\",\"rules\":[%s]}".formatted(name, (rule + ",").repeat(count - 1) + rule);
    }

    private Set<String> stored() {
        return rounds.entries().load(0).of(Kind.RULES).keySet();
    }

    @Test
    void longGroupsAreKeptWholeAndLeaveNothingBehind() {
        String file = "{\"groups\":[%s,%s]}".formatted(group("a", 290), group("b/#1", 290));
        assertEquals(
                Json.tree(file), Json.tree(parts.putRules(request("f", file)).json()));
        assertEquals(
                290,
                new AlertState(rounds.entries().load(0))
                        .rules
                        .get("f/b/#1")
                        .rules()
                        .size());

        parts.putRules(request("f", group("a", 1)));
        assertEquals(Set.of("f/a"), stored());

        parts.putRules(request("f", file));
        parts.removeRules(request("f", ""));
        assertEquals(Set.of(), stored());
    }

    @Test
    void eachGroupChangesInOneCommand() {
        Map<String, String> groups = Map.of("f/a", group("a", 290), "f/b", group("b", 290));
        assertEquals(
                List.of(15, 15),
                StoredRules.replace(Map.of(), "f", groups).stream()
                        .map(List::size)
                        .toList());
    }

    @Test
    void aFileWithAGroupBeyondTheLimitChangesNothing() {
        String file = "{\"groups\":[%s,%s]}".formatted(group("a", 1), group("b", 310));
        AlertingException refusal = assertThrows(AlertingException.class, () -> parts.putRules(request("f", file)));

        assertTrue(refusal.getMessage().contains("f/b has more than 300000"), refusal.getMessage());
        assertEquals(Set.of(), stored());
    }

    @Test
    void emptyFilesAndGroupsAreTaken() {
        parts.putRules(request("f", "groups: [{name: a, rules: []}, {name: b, rules: }]"));
        assertEquals(List.of(), listed("type", ""));
        assertEquals(
                "{\"groups\":[]}", parts.putRules(request("f", "groups: []")).json());
        assertEquals(Set.of(), stored());
    }

    @Test
    void aStoredGroupWithAFaultyTemplateIsStillEvaluated() {
        String group = "{rules: [{alert: A, expr: up, annotations: {a: '{{ reverse 1 }}'}}]}";
        assertThrows(AlertingException.class, () -> parts.putRules(request("f", group)));

        rounds.entries().change(0, new AlertsCommand.Change(Kind.RULES, "f/f", group));
        assertEquals(List.of("f", "A"), listed("type", "alert"));
    }

    /** The names of the listed groups and rules. */
    private List<String> listed(String parameter, String value) {
        AlertRequest request = new AlertRequest(0, "", name -> name.equals(parameter) ? List.of(value) : List.of(), "");
        return Json.tree(rules.rules(request).json()).findValuesAsText("name");
    }

    @Test
    void rulesAreFilteredAsPrometheusDoes() {
        parts.putRules(request("f", "{name: g, rules: [{alert: A, expr: up, labels: {team: db}}]}"));
        parts.putRules(request("k", "{name: h, rules: [{record: r, expr: up}]}"));

        assertEquals(List.of("g", "A"), listed("type", "alert"));
        assertEquals(List.of("h", "r"), listed("type", "record"));
        assertEquals(List.of("h", "r"), listed("file[]", "k"));
        assertEquals(List.of("g", "A"), listed("rule_group[]", "g"));
        assertEquals(List.of("h", "r"), listed("rule_name[]", "r"));
        assertEquals(List.of("g", "A"), listed("match[]", "{team=\"db\"}"));
        assertThrows(QueryException.class, () -> listed("type", "both"));
    }

    @Test
    void aBacktestSkipsTheShortPeakAndFindsTheLongOne() {
        String body = "{rule: {alert: High, expr: load > 0, for: 5m}, from: 0, to: 3000}";
        JsonNode answer = Json.tree(rules.backtest(request("", body)).json());

        assertEquals(1, answer.path("count").asInt());
        JsonNode firing = answer.at("/firings/0");
        assertEquals(Silence.time(15 * 60_000), firing.path("fired_at").asText());
        assertEquals(Silence.time(20 * 60_000), firing.path("resolved_at").asText());
    }

    @ParameterizedTest
    @CsvSource({"120, 1m", "86000, 1m", "86000, 23h"})
    void aBacktestOfAMonthFindsTheOutageOfEachDayOnce(int seconds, String wait) {
        String body = "{rule: {alert: A, expr: 'vector(time() %% 86400) < %d', for: %s}, from: 0, to: 2591999}";

        JsonNode answer = Json.tree(
                rules.backtest(request("", body.formatted(seconds, wait))).json());

        assertEquals(30, answer.path("count").asInt());
    }

    private static String silence(String id, long endMillis) {
        var matchers = List.of(new Silence.Condition("host", "a", false, true));
        return Json.write(new Silence(id, matchers, Silence.time(0), Silence.time(endMillis), "", "ann", "a reboot"));
    }

    private void fill(Kind kind, int count, IntFunction<String> text) {
        rounds.entries()
                .accept(
                        0,
                        IntStream.range(0, count)
                                .mapToObj(i -> new Change(kind, "e" + i, text.apply(i)))
                                .toList());
    }

    @Test
    void theOldestExpiredSilencesMakeRoomForANewOne() {
        long future = 9_000_000_000_000L;
        fill(Kind.SILENCE, Kind.SILENCE.countMax(), i -> silence("e" + i, i == 0 ? future : i));
        new AlertManagerApi(rounds, "").postSilence(request("", silence("", future)));

        Set<String> kept = rounds.entries().load(0).of(Kind.SILENCE).keySet();
        assertEquals(
                List.of("e0", "e999"),
                Stream.of("e0", "e1", "e999").filter(kept::contains).toList());
    }

    @Test
    void aFileWithTooManyGroupsChangesNothing() {
        int others = Kind.RULES.countMax() - 25;
        fill(Kind.RULES, others, i -> "{}");
        String file = "{\"groups\":"
                + IntStream.range(0, 30).mapToObj(i -> group("g" + i, 1)).toList() + "}";
        assertEquals(
                422,
                assertThrows(AlertingException.class, () -> parts.putRules(request("f", file)))
                        .status());
        assertEquals(others, stored().size());
    }

    @Test
    void aDryRunAnswersAsTheUploadAndChangesNothing() {
        String file = "groups: [{name: b, rules: [{alert: A, expr: up}]}, {name: a}]";
        parts.putRules(request("f", group("old", 1)));

        AlertResponse tried = parts.putRules(new AlertRequest(0, "f", Map.of("dry_run", List.of("true"))::get, file));

        assertEquals(Set.of("f/old"), stored());
        assertEquals(parts.putRules(request("f", file)), tried);
    }

    @Test
    void aFileOfCommentsRemovesItsRulesUnlessItHasLostItsLineBreaks() {
        parts.putRules(request("f", group("a", 1)));
        assertThrows(AlertingException.class, () -> parts.putRules(request("f", "")));
        assertThrows(AlertingException.class, () -> parts.putRules(request("f", "# Hosts.groups:  - name: a")));

        parts.putRules(request("f", "# groups:\n#  - name: a\n"));
        assertEquals(Set.of(), stored());
    }

    @Test
    void aReceiverThatIsPutBackAsShownKeepsItsSecretUnlessThatIsNull() {
        ReceiversApi receivers = new ReceiversApi(rounds);
        String secret = "whsec_" + "QUJD".repeat(8);
        String shown = receivers
                .put(request("r", "{webhook: {url: 'http://a/b', secret: " + secret + "}}"))
                .json();

        receivers.put(request("r", shown));
        assertTrue(rounds.entries().load(0).of(Kind.RECEIVER).get("r").contains(secret));

        receivers.put(request("r", "{webhook: {url: 'http://a/<secret>', secret: null}}"));
        assertFalse(rounds.entries().load(0).of(Kind.RECEIVER).get("r").contains(secret));
    }
}
