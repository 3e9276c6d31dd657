package io.windlass.server.restart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.webhooks.WebhooksFeature;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.kernel.format.RaiseFormat;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.partition.node.Limits;
import io.windlass.kernel.ports.Sealing;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.simulation.SimulatedDisk;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A node does not write events that other nodes may be unable to read. */
class FormatTest {
    private final Remarks remarks = new Remarks();
    private final SimulatedDisk disk = new SimulatedDisk(() -> 0);
    private final Machine machine = new Machine(
            disk,
            Limits.State.DEFAULT,
            List.of(new WebhooksFeature(() -> 1, Sealing.NONE, Set.of(), Set.of()), remarks, FormatFeature.ONLY));

    @Test
    void anEventOfANewFormatIsWrittenWhenThatIsRaised() {
        // given
        machine.boot();
        assertInstanceOf(Unavailable.class, submit(remarks, new Remarks.Remark()));
        assertEquals(0, machine.partition().committed().sequence());
        // when
        submit(FormatFeature.ONLY, new RaiseFormat(FormatFeature.NEWEST));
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
        machine.withoutOtherPartitions().boot();
        assertEquals(1, machine.clusterFormat());
        submit(FormatFeature.ONLY, new RaiseFormat(3));
        assertEquals(3, machine.clusterFormat());
    }

    @Test
    void aPartitionThatWasNeverRaisedWritesTheFormatOfTheOthers() {
        machine.boot().formatInUse(FormatFeature.NEWEST);
        assertInstanceOf(Answer.Accepted.class, submit(remarks, new Remarks.Remark()));
    }

    @Test
    void olderDataDecidesNothingButTheRaise() {
        machine.withoutOtherPartitions().boot();
        submit(FormatFeature.ONLY, new RaiseFormat(FormatFeature.OLDEST_WRITTEN - 1));
        String detail = assertInstanceOf(Unavailable.class, putWebhook()).detail();
        assertTrue(detail.endsWith("start all nodes on this version"), detail);

        submit(FormatFeature.ONLY, new RaiseFormat(FormatFeature.OLDEST_WRITTEN));

        assertInstanceOf(Answer.Accepted.class, putWebhook());
    }

    private Answer putWebhook() {
        return machine.call(
                        "PUT /v1/webhooks/{webhook_id}",
                        "webhook_id",
                        "w1",
                        "url",
                        "https://shop.example/",
                        "events",
                        List.of("shop.opened"))
                .answer();
    }

    private <S> Answer submit(Feature<S> feature, Command<S> command) {
        List<Reply> replies = new ArrayList<>();
        machine.partition().submit(feature, command, replies::add);
        machine.runUntil(() -> !replies.isEmpty());
        return replies.get(0).answer();
    }
}
