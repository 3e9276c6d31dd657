package io.windlass.metrics.alerting;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.vertx.core.Vertx;
import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.HttpCall;
import io.windlass.kernel.effect.HttpOptions.Secret;
import io.windlass.kernel.effect.JsonMembers;
import io.windlass.kernel.effect.Outside;
import io.windlass.metrics.alerting.notify.NotificationMeters;
import io.windlass.metrics.alerting.notify.NotificationSender;
import io.windlass.metrics.alerting.notify.NotifierSettings;
import io.windlass.metrics.alertstore.Entry.Kind;
import io.windlass.metrics.config.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AlertmanagerClientTest {
    private final Watched watched = new Watched();
    private final List<String> ends = new ArrayList<>();
    private final Vertx vertx = Vertx.vertx();
    private AlertmanagerClient relay = relay();

    private AlertmanagerClient relay() {
        return client(vertx, (call, onResult) -> {
            ends.addAll(Json.read(((HttpCall) call).body(), JsonNode.class).findValuesAsText("endsAt"));
            onResult.accept(CallResult.of(200, JsonMembers.NONE));
        });
    }

    static AlertmanagerClient client(Vertx vertx, Outside alertmanager) {
        var settings =
                new NotifierSettings(Optional.empty(), "", new NotifierSettings.Phone("", "", Secret.NONE, ""), "");
        Pager pager =
                new Pager(new FakeNode().entries(vertx), new NotificationSender(alertmanager, settings), Runnable::run);
        return new AlertmanagerClient(0, pager, new NotificationMeters());
    }

    @AfterEach
    void close() {
        vertx.close().await();
    }

    private void silence() {
        String wish = "{\"matchers\":[{\"name\":\"alertname\",\"value\":\"A\"}],"
                + "\"endsAt\":\"2100-01-01T00:00:00Z\",\"createdBy\":\"a\"}";
        watched.put(Kind.SILENCE, "s", Json.write(Silence.parse(wish, "s", watched.now())));
    }

    @BeforeEach
    void routeToAnAlertmanager() {
        watched.config("{route: {receiver: a}, receivers: [{name: a, alertmanager: {url: 'http://am:9093'}}]}");
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            watched.pass(1);
            watched.relay(relay);
        }
    }

    @Test
    void aPostedAlertIsPassedOnWithEachEndThatItsSenderNames() {
        List<String> named = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            named.add(Silence.time(watched.now() + 16_000));
            watched.post(Json.write(List.of(Map.of("labels", Map.of("alertname", "A"), "endsAt", named.get(i)))));
            pass(4);
        }
        assertEquals(named, ends);
    }

    @Test
    void anAlertThatNoEvaluationConfirmsIsNotPostedAgain() {
        watched.rules("{interval: 1s, rules: [{alert: Watchdog, expr: vector(1)}]}");
        pass(1);
        watched.isStoreDown = true;
        pass(50);
        ends.clear();
        pass(20);
        assertEquals(List.of(), ends);
    }

    @Test
    void aPostedAlertWithAFarEndLapsesUnlessItIsPassedOnAgain() {
        String far = Silence.time(watched.now() + 3_600_000);
        watched.post(Json.write(List.of(Map.of("labels", Map.of("alertname", "A"), "endsAt", far))));
        pass(1);
        assertEquals(List.of(Silence.time(watched.now() + 240_000)), ends);
    }

    @Test
    void anAlertThatIsSilencedLaterIsRenewedAlsoByTheNextLeader() {
        watched.rules("{interval: 1s, rules: [{alert: A, expr: vector(1)}]}");
        pass(5);
        silence();
        pass(120);
        assertEquals(3, ends.size());

        relay = relay();
        pass(90);
        assertEquals(5, ends.size());
    }

    @Test
    void anAlertThatIsInhibitedLaterIsRenewedAlsoByTheNextLeader() {
        watched.config("{route: {receiver: a, routes: [{matchers: [alertname=B], receiver: b}]},"
                + " receivers: [{name: a, alertmanager: {url: 'http://am:9093'}}, {name: b}],"
                + " inhibit_rules: [{source_matchers: [alertname=B], target_matchers: [alertname=A]}]}");
        watched.rules("{interval: 1s, rules: [{alert: A, expr: vector(1)}, {alert: B, expr: vector(1), for: 10s}]}");
        pass(20);

        relay = relay();
        pass(90);

        assertEquals(3, ends.size());
    }

    @Test
    void anAlertThatFiresInASilenceIsNotPosted() {
        silence();
        watched.rules("{interval: 1s, rules: [{alert: A, expr: vector(1)}]}");
        pass(70);
        relay = relay();
        pass(70);

        assertEquals(List.of(), ends);
    }
}
