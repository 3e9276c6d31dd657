package io.windlass.metrics.alerting;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A node that has acted alone hands its alerts to the leader. */
class HandOverTest extends DeliveryFixture {
    private Alert fireAlone() {
        node.isLeaderless = true;
        node.millis = Duty.PATIENCE_MILLIS;
        entries.load(0);
        var labels = Map.of("alertname", "Down", "host", "a");
        Alert alert = new Alert("r/g/Down", labels, Map.of(), "0", Alert.State.FIRING, now, now, 0, 0, false, null);
        note(alert);
        return alert;
    }

    /** A rule fires on a node that acts alone and reaches no receiver; then another node leads. */
    private void fireAloneAndHandOver() {
        fireAlone();
        next(1).answer(503);
        pass(1);
        handOver();
    }

    private void handOver() {
        node.isLeaderless = false;
        node.losesAnswers = false;
        entries.flush(0);
        takeOver();
        pass(2);
    }

    private void note(Alert alert) {
        entries.update(0, board -> {
            board.note(alert);
            return board;
        });
    }

    @Test
    void aHandOverAnnouncesNoEndOfAnAlertThatGoesOn() {
        fireAloneAndHandOver();

        assertEquals(1, node.events.size());
    }

    @Test
    void anAlertThatEndsAsACutOffNodeReturnsIsNotToldAsResolved() {
        Alert alert = fireAlone();
        next(1);
        note(alert.with(Alert.State.RESOLVED, alert.firedAt(), 0, now));
        node.isFollower = true;
        handOver();

        assertEquals(List.of(), pass(60));
    }

    @Test
    void aHandOverKeepsAnAlertWhoseAnnouncementMayHaveArrived() {
        node.losesAnswers = true;
        fireAloneAndHandOver();

        Alert alert =
                entries.update(0, board -> board.alerts.values().iterator().next());
        assertEquals(List.of(true, true), List.of(alert.firing(), alert.isAnnounced()));
        assertEquals(1, Set.copyOf(node.events).size());
    }

    @Test
    void onlyTheNotificationOfALoneNodeWarnsOfItsPartialView() {
        receiver(
                "slack_configs: [{api_url: 'http://127.0.0.1:9/'}]\nphone: {to: ['+1001']}\n"
                        + "alertmanager: {url: 'http://127.0.0.1:9/'}\n" + HOOK,
                "alertname");
        fireAlone();
        List<FakeNode.Request> alone = pass(1);
        assertEquals(List.of(true, true, true, true), warnings(alone));

        alone.forEach(request -> request.answer(503));
        node.isLeaderless = false;

        assertEquals(List.of(false, false, false, false), warnings(pass(15)));
    }

    private static List<Boolean> warnings(List<FakeNode.Request> requests) {
        return requests.stream()
                .map(one -> one.call().body().contains("may be cut off"))
                .toList();
    }
}
