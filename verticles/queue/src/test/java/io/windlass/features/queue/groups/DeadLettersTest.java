package io.windlass.features.queue.groups;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.queue.Shop;
import io.windlass.features.queue.legacy.Taken;
import io.windlass.features.queue.state.Portion;
import io.windlass.features.queue.state.QueueCommand;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.spi.queue.Broker;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DeadLettersTest {
    private final Shop shop = new Shop();

    @BeforeEach
    void open() {
        shop.put("orders", "max_deliveries", 2L);
        shop.send("orders", "value", "poison");
        shop.send("orders", "value", "good");
    }

    @Test
    void aMessageThatNobodyAcknowledgesIsADeadLetterAndTheGroupGoesOn() {
        shop.poll("m1", "limit", 1L);
        shop.pass(Duration.ofSeconds(31));
        assertTrue(shop.poll("m1", "limit", 1L).contains("poison"));
        assertFalse(letters().contains("poison"), "it may be acknowledged still");
        shop.pass(Duration.ofSeconds(31));
        String polled = shop.poll("m1");
        assertTrue(polled.contains("good") && !polled.contains("poison"), polled);
        String letters = letters();
        assertTrue(letters.contains("poison") && !letters.contains("good"), letters);
        assertTrue(letters.contains("not acknowledged in time"), letters);
        assertTrue(letters.contains("shipping"), letters);
    }

    @Test
    void whoRefusesAMessageForTheLastTimeSaysWhy() {
        refuse("orders-0-0-1");
        assertFalse(letters().contains("no paper"));
        refuse("orders-0-0-2");
        assertTrue(letters().contains("no paper"), letters());
    }

    @Test
    void aLetterThatIsSentBackComesToItsGroupAloneAndStaysReadWhenTheGroupGoesOn() {
        refuse("orders-0-0-1");
        refuse("orders-0-0-2");
        shop.answer("poll", "member", "m1", "topics", List.of("orders"), "auto_ack", true);
        assertTrue(redrive("billing").contains("0"), "that group has none");
        assertTrue(redrive("shipping").contains("1"));
        assertFalse(letters().contains("poison"));
        assertEquals(2, committed(), "what was read is read");
        String polled = shop.poll("m1");
        assertTrue(polled.contains("poison") && polled.contains("orders-0-0-1"), polled);
        shop.answer("ack", "receipts", List.of("orders-0-0-1"));
        shop.pass(Duration.ofSeconds(31));
        assertFalse(shop.poll("m1").contains("poison"));
    }

    @Test
    void aTopicIsListedWhileItHasDeadLetters() {
        shop.put("invoices", "max_deliveries", 2L);
        refuse("orders-0-0-1");
        refuse("orders-0-0-2");
        String listed = shop.letterTopics();
        assertTrue(listed.contains("orders") && !listed.contains("invoices"), listed);
        redrive("shipping");
        assertFalse(shop.letterTopics().contains("orders"));
    }

    @Test
    void aLongerRetentionAlsoKeepsTheLettersThatExist() {
        refuse("orders-0-0-1");
        refuse("orders-0-0-2");
        shop.put("orders", "retention_hours", 20 * 24L);

        shop.pass(Duration.ofDays(19));

        assertTrue(letters().contains("poison"), letters());
    }

    @Test
    void aLetterEndsWithItsMessage() {
        refuse("orders-0-0-1");
        refuse("orders-0-0-2");
        shop.pass(Duration.ofDays(15));
        assertFalse(letters().contains("poison"));
        assertEquals(0, shop.state().deliveries.count());
    }

    @Test
    void aGroupThatFormat3HasStoppedGoesOnAfterTheUpgrade() {
        Shop old = new Shop();
        old.live().fallBack(true);
        old.live().rules = command -> command instanceof Take take ? new TakeOfFormat3(take) : command;
        old.put("orders", "max_deliveries", 1L);
        old.send("orders", "value", "poison");
        Take take = new Take(
                new Group.Id(0, "shipping"),
                "",
                List.of(new Portion("orders", new TopicPartition.Id(1, 0), 0, 1, 0, true)),
                1);
        old.live().submit(take);
        old.answer("nack", "receipts", List.of("orders-0-0-1.1"));
        old.put("orders", "max_deliveries", 5L);
        old.call("POST /v1/topics/{topic}/dead-letters/redrive", "topic", "orders", "reason", "mended");
        old.seek("earliest");
        old.live().submit(take);
        assertFalse(old.state().deliveries.isRevised());
        old.live().fallBack(false);
        old.pass(Duration.ofSeconds(1));

        assertEquals(2, old.poll("m1").split("poison", -1).length);
        assertTrue(old.answer("ack", "receipts", List.of("orders-0-0-1.1")).contains("\"counted\":0"));
    }

    private record TakeOfFormat3(Take take) implements QueueCommand {
        @Override
        public Outcome<Topics> decide(Topics state, Moment moment) {
            return Outcome.logged(new Taken(take));
        }
    }

    private void refuse(String receipt) {
        shop.poll("m1", "limit", 1L);
        shop.answer("nack", "receipts", List.of(receipt), "reason", "no paper");
    }

    private String letters() {
        return shop.call("GET /v1/topics/{topic}/dead-letters", "topic", "orders");
    }

    private String redrive(String group) {
        String path = "POST /v1/topics/{topic}/dead-letters/redrive";
        return shop.call(path, "topic", "orders", "reason", "paper is there", "group", group);
    }

    private long committed() {
        return shop.state()
                .readers
                .committed(new Group.Id(0, "shipping"), new Broker.NamedPartition("orders", 0))
                .offset();
    }
}
