package io.windlass.metrics.alerting;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertx.core.buffer.Buffer;
import io.windlass.edge.cluster.PeerCalls;
import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.HttpOptions.Secret;
import io.windlass.kernel.effect.JsonMembers;
import io.windlass.kernel.effect.MailCall;
import io.windlass.metrics.alerting.FakeNode.Request;
import io.windlass.metrics.alerting.notify.NotificationSender;
import io.windlass.metrics.alerting.notify.NotifierSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The leader has one peer, which shares its log and has a way out of its own. */
class PagerTest extends DeliveryFixture {
    private final FakeNode peer = new FakeNode();
    private final Link link = new Link();

    private static final class Link implements PeerCalls {
        private Server server;
        private int format = 6;
        private boolean isCut;

        @Override
        public boolean isReachable(String name) {
            return true;
        }

        @Override
        public int readableFormat() {
            return format;
        }

        @Override
        public void call(String name, List<byte[]> request, Duration timeout, Consumer<Optional<byte[]>> onAnswer) {
            Buffer whole = Buffer.buffer();
            request.forEach(whole::appendBytes);
            if (isCut) {
                onAnswer.accept(Optional.empty());
            } else {
                server.serve("1", whole.getBytes(), answer -> onAnswer.accept(Optional.of(answer)));
            }
        }

        @Override
        public void serve(Server own) {
            server = own;
        }
    }

    @BeforeEach
    void connect() {
        var settings =
                new NotifierSettings(Optional.empty(), "", new NotifierSettings.Phone("", "", Secret.NONE, ""), "");
        Pager other = new Pager(node.entries(vertx), new NotificationSender(peer, settings), Runnable::run);
        link.serve(other.join(PeerCalls.NONE, List.of()));
        leader.pager.join(link, List.of("2"));
    }

    private Request failedPage() {
        post("Down", true, "a");
        Request first = next(1);
        first.onResult().accept(CallResult.failed("no route to host"));
        return first;
    }

    private Request ofPeer(int seconds) {
        assertEquals(List.of(), pass(seconds));
        assertEquals(1, peer.requests.size());
        return peer.requests.remove(0);
    }

    @Test
    void aFailedPageGoesOutOnceThroughTheNextNode() {
        Request first = failedPage();

        Request second = ofPeer(4);
        second.answer(200);

        assertEquals(first.call().body(), second.call().body());
        assertEquals(
                first.call().headers().get("webhook-id"),
                second.call().headers().get("webhook-id"));
        assertEquals(List.of(), pass(120));
        assertEquals(List.of(), peer.requests);
    }

    @Test
    void aDeliveredPageReachesNoOtherNode() {
        post("Down", true, "a");
        next(1).answer(200);

        assertEquals(List.of(), pass(120));
        assertEquals(List.of(), peer.requests);
    }

    @Test
    void theTurnComesBackAfterTheLastNodeAndKeepsItsRetryAfter() {
        failedPage();
        ofPeer(4).onResult().accept(new CallResult(429, JsonMembers.NONE, "", 20));

        assertEquals(List.of(), pass(15));
        next(10);
    }

    @Test
    void aLostCallIsAFailedAttempt() {
        link.isCut = true;
        failedPage();

        next(10);
    }

    @Test
    void anOlderNodeIsNotAsked() {
        link.format = 5;
        failedPage();

        next(4);
        assertEquals(List.of(), peer.requests);
    }

    @Test
    void aNodeThatActsAloneAsksNoOther() {
        failedPage();
        node.isLeaderless = true;
        node.millis = Duty.PATIENCE_MILLIS;

        next(4);
        assertEquals(List.of(), peer.requests);
    }

    @Test
    void theNextNodeMailsOnlyThoseWhoMissedIt() {
        receiver("email_configs: [{to: 'a@x.org, b@x.org', from: n@x.org, smarthost: '127.0.0.1:9'}]", "alertname");
        post("Down", true, "a");
        next(1).onResult().accept(CallResult.of(503, new JsonMembers(Map.of(MailCall.MISSED, List.of("b@x.org")))));

        assertEquals(List.of("b@x.org"), ((MailCall) ofPeer(4).sent()).to());
    }

    @Test
    void alertsReachAnAlertmanagerThroughTheNextNode() {
        receiver("alertmanager: {url: 'http://127.0.0.1:9'}", "alertname");
        Request first = failedPage();

        assertEquals(first.call().url(), ofPeer(11).call().url());
    }

    @Test
    void aRefusedPageTriesEachNodeBeforeItWaitsForTheInterval() {
        post("Down", true, "a");
        next(1).answer(403);

        ofPeer(4).answer(403);

        assertEquals(List.of(), pass(20));
        next(20).answer(200);
    }
}
