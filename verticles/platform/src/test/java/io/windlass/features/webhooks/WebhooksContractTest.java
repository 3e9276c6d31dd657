package io.windlass.features.webhooks;

import io.windlass.kernel.feature.contract.CalledFeature;
import io.windlass.kernel.feature.contract.FeatureContract;
import io.windlass.kernel.feature.contract.GoldenEvents;
import io.windlass.kernel.feature.contract.ScriptedRun;
import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.kernel.ports.Sealing;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class WebhooksContractTest {
    private final WebhooksFeature feature = new WebhooksFeature(() -> 7, Sealing.NONE, Set.of(), Set.of());

    @Seeds(10)
    void webhooksKeepTheContractOfFeatures(long seed) {
        FeatureContract.check(feature, seed, 300);
    }

    @Test
    void messagesAndExamplesAreSound() {
        FeatureContract.checkNumbers(List.of(feature));
        FeatureContract.checkEndpoints(List.of(feature));
        FeatureContract.checkExamples(feature);
    }

    @Test
    void eventsAreReadAsTheyWereEverWritten() throws IOException {
        GoldenEvents.check(feature, Path.of("src/test/resources/golden/webhooks/events.txt"));
    }

    @Test
    void deliveriesKeepTheContract() {
        deliverInBothFormats().checkReplay();
    }

    /** Random requests make no deliveries, which need a feed or format 3. */
    private ScriptedRun deliverInBothFormats() {
        CalledFeature<Webhooks> called = new CalledFeature<>(feature);
        ScriptedRun run = new ScriptedRun(called);
        String hook = " /v1/webhooks/{webhook_id}";
        for (String id : List.of("new", "old")) {
            called.live().fallBack(id.equals("old"));
            run.call("PUT" + hook, "webhook_id", id, "url", "http://127.0.0.1:9/", "events", List.of(id));
            for (int i = 0; i < 2; i++) {
                run.call("POST /v1/webhooks/announcements", "message_id", id + i, "event", id, "data", Map.of());
            }
            if (id.equals("new")) {
                CursorsTest.feed(new WebhookFeed(0), List.of(called.live()), 0);
            }
            var attempt = new WebhooksCommand.NoteAttempt(new Delivery.Id(0, id, 1), 0, false, "status 429");
            called.live().submit(new WebhooksCommand.NoteRefusal(attempt, false, 1));
            run.call("POST" + hook + "/deliveries/{delivery_id}/resend", "webhook_id", id, "delivery_id", "1");
            for (int day = 0; day < 10; day++) {
                run.call("GET" + hook + "/deliveries", "webhook_id", id);
                run.call("GET" + hook + "/status", "webhook_id", id);
                run.pass(Duration.ofDays(1));
            }
        }
        return run;
    }
}
