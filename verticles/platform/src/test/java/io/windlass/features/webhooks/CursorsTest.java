package io.windlass.features.webhooks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.HttpCall;
import io.windlass.kernel.effect.JsonMembers;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.contract.CalledGroup;
import io.windlass.kernel.feature.contract.FeatureContract;
import io.windlass.kernel.feature.contract.JsonText;
import io.windlass.kernel.feature.contract.LiveRun;
import io.windlass.kernel.feature.contract.Plans;
import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.kernel.ports.Sealing;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.rule.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Announcements in two partitions stand for the events of all systems. */
class CursorsTest {
    private static final String HOOK = " /v1/webhooks/{webhook_id}";

    private final WebhooksFeature feature =
            new WebhooksFeature(() -> 7, Sealing.NONE, Set.of("transfer.succeeded", "hold.placed"), Set.of());
    private final List<LiveRun<Webhooks>> logs =
            new ArrayList<>(CalledGroup.of(feature, 2).partitions());
    private final CalledGroup<Webhooks> group = new CalledGroup<>(feature, logs);
    private final LiveRun<Webhooks> lowest = logs.get(0);
    private final Webhooks committed = feature.state(lowest.tables().committed());
    private final WebhookFeed[] feeds = {new WebhookFeed(0), new WebhookFeed(1)};
    private final List<HttpCall> received = new ArrayList<>();
    private int messages;
    private int refusal = 500;

    private record NothingCopied() implements RowLookup<Webhooks, Long> {
        @Override
        public Long read(Webhooks state, Moment now) {
            return 0L;
        }
    }

    static void feed(WebhookFeed feed, List<LiveRun<Webhooks>> logs, int index) {
        List<LiveRun.Entry> log = logs.get(index).log();
        Moment end = log.isEmpty()
                ? new Moment(index + 1, 0, 0)
                : log.get(log.size() - 1).moment();
        assertEquals(Plan.OK, Plans.run(feed.round(end, since -> new NothingCopied()), logs));
    }

    private String call(String method, String tail, String id, Object... fields) {
        return JsonText.of(group.call(
                method + HOOK + tail,
                Stream.concat(Stream.of("webhook_id", id), Stream.of(fields)).toArray()));
    }

    private String put(String id, String... events) {
        String answer = call("PUT", "", id, "url", "http://127.0.0.1:9/" + id, "events", List.of(events));
        logs.get(1).pass(Duration.ofHours(1).toNanos());
        return answer;
    }

    private void announce(int index, String event) {
        logs.get(index)
                .submit(new WebhooksCommand.Announce(
                        0, CommandId.of("m" + ++messages), event, "{\"n\":" + messages + "}"));
        logs.get(index).commitAll();
    }

    /** Each round feeds the cursors and makes the next attempts, however far ahead they lie. */
    private void run(int rounds, Predicate<HttpCall> accepts) {
        for (int round = 0; round < rounds; round++) {
            feed(feeds[0], logs, 0);
            feed(feeds[1], logs, 1);
            for (var effect : feature.effects(committed, Deadlines.at(Long.MAX_VALUE - 1))) {
                HttpCall call = (HttpCall) effect.call();
                boolean isAccepted = accepts.test(call);
                if (isAccepted) {
                    received.add(call);
                }
                lowest.submit(effect.then().apply(CallResult.of(isAccepted ? 200 : refusal, JsonMembers.NONE)));
            }
            lowest.commitAll();
        }
    }

    private List<String> ids(String webhook) {
        return received.stream()
                .filter(call -> call.url().endsWith(webhook))
                .map(call -> call.headers().get("webhook-id"))
                .toList();
    }

    private static void has(String text, String part) {
        assertTrue(text.contains(part.replace('\'', '"')), text);
    }

    @Seeds(3)
    void anAbsentReceiverCostsOneWindowAndGetsEveryEventOnceThroughChangesOfLeader(long seed) {
        Random random = new Random(seed);
        refusal = 503;
        put("away", "a");
        put("here", "a");
        int count = Subscription.WINDOW + 200;
        for (int i = 0; i < count; i++) {
            announce(random.nextInt(2), "other");
            announce(random.nextInt(2), "a");
            if (random.nextInt(20) == 0) {
                feeds[i % 2] = new WebhookFeed(i % 2);
            }
            run(random.nextInt(2), call -> call.url().endsWith("here"));
        }
        run(20, call -> call.url().endsWith("here"));
        assertEquals(count, ids("here").size());
        has(call("GET", "/status", "away"), "'pending':500,'delivered':0,'failed':0");
        assertEquals(1, WebhookTotals.of(committed).failing());

        run(count / 2, call -> random.nextInt(5) > 0);

        assertEquals(Set.copyOf(ids("here")), Set.copyOf(ids("away")));
        assertEquals(count, Set.copyOf(ids("away")).size());
        has(call("GET", "/status", "away"), "'lag_seconds':0,'pending':0,'delivered':700");
        FeatureContract.checkReplay(feature, lowest, random.nextInt(lowest.log().size()));
    }

    @Test
    void theLagGrowsWhileTheLogIsQuiet() {
        put("w", "*");
        announce(0, "a");
        run(1, call -> false);
        long later = lowest.log().get(lowest.log().size() - 1).moment().timeNanos()
                + Duration.ofMinutes(10).toNanos();

        var question = new WebhooksQuestion.ShowProgress(new Webhook.Id(0, "w"), later);

        has(JsonText.of(lowest.ask(new Verb.Inquiry<>(Route.lowest(0), question))), "'lag_seconds':600,");
    }

    @Test
    void onlyAReceiverThatAcceptsOtherMessagesMakesOneFail() {
        put("w", "*");
        announce(0, "poison");
        run(1_100, call -> false);
        has(call("GET", "/status", "w"), "'position':'1:1,2:0','lag_seconds':1,'pending':1");
        for (int i = 0; i <= Delivery.REFUSALS_MAX; i++) {
            announce(0, "a");
            run(1, call -> !call.body().contains("poison"));
        }
        has(call("GET", "/status", "w"), "'pending':0,'delivered':31,'failed':1");
        assertEquals(1, WebhookTotals.of(committed).lost());
    }

    @Test
    void aRewindSendsEventsAgainWithTheirIdsAndThoseBeforeTheWebhook() {
        announce(0, "a");
        put("w", "a");
        announce(1, "a");
        run(3, call -> true);
        assertEquals(1, received.size());

        call("POST", "/rewind", "w", "position", "2:0");
        run(3, call -> true);
        assertEquals(List.of(received.get(0), received.get(0)), received);

        has(call("POST", "/rewind", "w", "start_at", "2020-01-01T00:00:00Z"), "'position':'1:0,2:0'");
        run(3, call -> true);
        assertEquals(4, received.size());
        has(call("POST", "/rewind", "w", "position", "2:9"), "unknown-position");
        has(call("POST", "/rewind", "w", "position", "3:0"), "unknown-position");
    }

    @Test
    void aLogThatARestoreHasCutIsReadFromTheCutUnderNewIds() {
        put("w", "a");
        announce(1, "a");
        run(3, call -> true);
        logs.set(1, CalledGroup.of(feature, 2).partitions().get(1));
        logs.get(1).pass(Duration.ofDays(1).toNanos());
        feeds[1] = new WebhookFeed(1);
        announce(1, "a");
        announce(1, "a");
        run(3, call -> true);
        assertEquals(3, Set.copyOf(ids("w")).size());
    }

    @Test
    void aWebhookOfFormat3KeepsItsDeliveriesAndGetsNoEventTwice() {
        lowest.fallBack(true);
        put("w", "*");
        announce(0, "a");
        announce(1, "hold.placed");
        announce(1, "hold.placed");
        long nanos = logs.get(1).log().get(0).moment().timeNanos();
        lowest.submit(new LogMessage(new Place(2, 0, 0), nanos, "hold.placed", "{\"n\":2}").copy(0));
        lowest.commitAll();
        lowest.fallBack(false);
        run(1, call -> false);
        announce(0, "a");
        run(5, call -> true);
        assertEquals(
                List.of("1", "2", "3", "4"),
                received.stream()
                        .map(call -> call.body().replaceAll(".*:|}", ""))
                        .sorted()
                        .toList());
    }

    @Test
    void aWindowOfRejectedMessagesMakesRoomButOneOfAnAbsentReceiverStays() {
        put("w", "*");
        for (int i = 0; i < Subscription.WINDOW; i++) {
            announce(0, "poison");
        }
        announce(0, "a");
        int rounds = Subscription.WINDOW / 4 * (Delivery.REFUSALS_MAX + 2);
        refusal = 404;
        run(rounds, call -> !call.body().contains("poison"));
        has(call("GET", "/status", "w"), "'pending':500,'delivered':0,'failed':0");
        refusal = 422;
        run(rounds, call -> !call.body().contains("poison"));
        assertEquals(1, received.size());
    }

    @Test
    void aNewWebhookGetsTheLaterEventsOfAPartitionWhoseClockLags() {
        lowest.pass(Duration.ofHours(1).toNanos());
        announce(1, "a");
        group.withSpreadPlans()
                .call("PUT" + HOOK, "webhook_id", "w", "url", "http://127.0.0.1:9/w", "events", List.of("a"));
        announce(1, "a");
        run(3, call -> true);
        assertEquals(1, received.size());
        has(received.get(0).body(), "'n':2");
    }

    @Test
    void expiredEventsAreCounted() {
        put("w", "a");
        lowest.submit(new WebhooksCommand.MoveCursor(
                new Webhook.Id(0, "w"),
                1,
                1,
                2,
                Optional.empty(),
                new Place(2, 9, 0),
                new Moment(2, 9, 0),
                9,
                List.of()));
        lowest.commitAll();
        has(call("GET", "/status", "w"), "'expired':9");
    }

    @Test
    void aTypeThatLooksLikeOneOfTheNodeGetsAWarning() {
        has(put("w", "transfer.succeded"), "did you mean transfer.succeeded?");
        has(put("w", "transfers.*"), "did you mean transfer.*?");
        has(put("w", "HOLD_PLACED"), "did you mean hold.placed?");
        has(call("GET", "/status", "w"), "did you mean");
        has(put("w", "shop.opened", "*", "hold.*", "transfer.succeeded"), "'warnings':[]");
    }
}
