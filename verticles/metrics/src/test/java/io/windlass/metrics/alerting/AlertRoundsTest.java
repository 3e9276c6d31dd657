package io.windlass.metrics.alerting;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.Vertx;
import io.windlass.kernel.effect.HttpOptions.Secret;
import io.windlass.metrics.alerting.notify.NotifierSettings;
import io.windlass.metrics.alertstore.AlertsCommand.Change;
import io.windlass.metrics.alertstore.Entry.Kind;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class AlertRoundsTest {
    private final Vertx vertx = Vertx.vertx();
    private final FakeNode node = new FakeNode();
    private final Entries entries = node.entries(vertx);

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @Test
    void aLeaderLeftAloneFiresWhileItsCallsToTheLogStillWait() throws InterruptedException {
        entries.change(
                0, new Change(Kind.RULES, "rules/g", "{name: g, interval: 1s, rules: [{alert: A, expr: vector(1)}]}"));
        entries.load(0);
        CountDownLatch announced = new CountDownLatch(1);
        var ways =
                new NotifierSettings(Optional.empty(), "", new NotifierSettings.Phone("", "", Secret.of(""), ""), "");
        AlertRounds rounds = new AlertRounds(
                vertx, entries, (call, onResult) -> announced.countDown(), new Watched().new Store(), ways);
        node.isSilent = true;
        rounds.start();
        List<Runnable> calls = List.of(node.waiting.take(), node.waiting.take());

        node.isLeaderless = true;
        node.millis = Duty.PATIENCE_MILLIS;
        node.isSilent = false;
        boolean hasFired = announced.await(15, TimeUnit.SECONDS);
        calls.forEach(Runnable::run);

        assertTrue(hasFired);
    }
}
