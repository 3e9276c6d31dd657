package io.windlass.server.restart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.windlass.features.webhooks.WebhooksFeature;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.kernel.format.RaiseFormat;
import io.windlass.kernel.partition.Limits;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.MessageType;
import io.windlass.kernel.simulation.SimulatedDisk;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A node does not write events that other nodes may be unable to read. */
class FormatTest {
    private final Remarks remarks = new Remarks();
    private final SimulatedDisk disk = new SimulatedDisk(() -> 0);
    private final Machine machine = new Machine(disk, Limits.State.DEFAULT, List.of(remarks, FormatFeature.ONLY));

    @Test
    void anEventOfANewFormatIsWrittenWhenThatIsRaised() {
        // given
        machine.boot();
        assertInstanceOf(Unavailable.class, submit(remarks, new Remarks.Remark()));
        assertEquals(0, machine.partition().committed().sequence());
        // when
        submit(FormatFeature.ONLY, new RaiseFormat(2));
        // then
        assertInstanceOf(Answer.Accepted.class, submit(remarks, new Remarks.Remark()));
        assertEquals(2, machine.partition().committed().sequence());
    }

    @Test
    void aFormatIsKeptAndNeverLowered() {
        machine.boot();
        submit(FormatFeature.ONLY, new RaiseFormat(2));
        disk.kill();
        disk.restart();
        machine.boot();
        submit(FormatFeature.ONLY, new RaiseFormat(1));
        assertEquals(2, machine.partition().committed(FormatFeature.ONLY).inUse());
        assertEquals(1, machine.partition().committed().sequence());
    }

    @Test
    void aRaiseIsReportedToTheNode() {
        machine.boot();
        assertEquals(1, machine.clusterFormat());
        submit(FormatFeature.ONLY, new RaiseFormat(3));
        assertEquals(3, machine.clusterFormat());
    }

    @Test
    void aPartitionThatWasNeverRaisedWritesTheFormatOfTheOthers() {
        machine.boot().formatInUse(2);
        assertInstanceOf(Answer.Accepted.class, submit(remarks, new Remarks.Remark()));
    }

    @Test
    void aFeatureThatAReleaseWroteWithoutARaiseKeepsWorking() {
        Feature<?> webhooks = new WebhooksFeature(() -> 1, Set.of());
        assertEquals(FormatFeature.TOO_NEW, putWebhook(webhooks, "w1"));
        assertInstanceOf(Answer.Accepted.class, putWebhook(inFirstFormat(webhooks), "w1"));
        assertEquals(2, restart(webhooks).clusterFormat(), "before it decides anything");
        assertInstanceOf(Answer.Accepted.class, putWebhook(webhooks, "w2"));
    }

    private Machine restart(Feature<?> webhooks) {
        disk.kill();
        disk.restart();
        return new Machine(disk, Limits.State.DEFAULT, List.of(webhooks, FormatFeature.ONLY)).boot();
    }

    private Answer putWebhook(Feature<?> webhooks, String id) {
        return restart(webhooks)
                .call(
                        "PUT /v1/webhooks/{webhook_id}",
                        "webhook_id",
                        id,
                        "url",
                        "https://shop.example/",
                        "events",
                        List.of("shop.opened"))
                .answer();
    }

    /** The feature as the format 2 release declared it. */
    private static Feature<?> inFirstFormat(Feature<?> feature) {
        List<?> events = feature.events().stream()
                .map(type -> new MessageType<>(type.number(), type.version(), 1, type.name(), type.reader()))
                .toList();
        return (Feature<?>) Proxy.newProxyInstance(
                Feature.class.getClassLoader(),
                new Class<?>[] {Feature.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "events" -> events;
                    case "equals" -> proxy == arguments[0];
                    default -> method.invoke(feature, arguments);
                });
    }

    private <S> Answer submit(Feature<S> feature, Command<S> command) {
        List<Reply> replies = new ArrayList<>();
        machine.partition().submit(feature, command, replies::add);
        machine.runUntil(() -> !replies.isEmpty());
        return replies.get(0).answer();
    }
}
