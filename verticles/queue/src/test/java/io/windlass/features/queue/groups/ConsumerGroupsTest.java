package io.windlass.features.queue.groups;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.queue.Shop;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.kernel.spi.queue.Broker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ConsumerGroupsTest {
    private static final Pattern RECEIPT = Pattern.compile("receipt\\W+([a-z0-9.-]+)");

    private final Shop shop = new Shop();

    @BeforeEach
    void open() {
        shop.put("orders");
        shop.send("orders", "value", "one");
        shop.send("orders", "value", "two");
    }

    @Test
    void aMessageIsHandedOutOnceAndAgainUnlessItIsAcknowledged() {
        String first = shop.poll("m1", "share", "messages", "limit", 1L);
        assertTrue(first.contains("one") && !first.contains("two"), first);
        String second = shop.poll("m1", "share", "messages");
        assertTrue(second.contains("two") && !second.contains("one"), second);
        shop.answer("ack", "receipts", receipts(second));
        shop.pass(Duration.ofSeconds(31));
        String third = shop.poll("m1", "share", "messages");
        assertTrue(third.contains("one") && !third.contains("two"), third);
        assertTrue(shop.answer("ack", "receipts", receipts(first)).contains("expired"), first);
        assertEquals(0, committed());
        shop.answer("ack", "receipts", receipts(third));
        assertEquals(2, committed());
    }

    @Test
    void aMessageThatIsRefusedComesAgainAfterItsDelay() {
        for (int i = 0; i < 3; i++) {
            String polled = shop.poll("m1", "limit", 1L);
            assertTrue(polled.contains("one"), polled);
            shop.answer("nack", "receipts", receipts(polled), "delay_seconds", 5L);
            assertFalse(shop.poll("m1", "limit", 1L, "auto_ack", true).contains("one"));
            shop.pass(Duration.ofSeconds(6));
        }
        assertTrue(shop.poll("m1").contains("one"));
    }

    @Test
    void whoIsNotHeardOfLosesHisPartitionsAndLaterHisMessages() {
        assertTrue(shop.poll("m1", "limit", 1L).contains("one"));
        assertFalse(shop.poll("m2").contains("two"), "the only partition has a reader");
        shop.pass(Duration.ofSeconds(11));
        assertFalse(shop.poll("m2").contains("two"), "the first member may still be at work");
        assertTrue(shop.group().contains("member m1 and others was silent"), shop.group());
        shop.pass(Duration.ofSeconds(20));
        assertTrue(shop.poll("m2").matches(".*one.*two.*"));
    }

    @Test
    void aGroupThatNobodyUsesIsForgotten() {
        shop.seek("latest");
        shop.pass(Duration.ofDays(20));
        shop.seek("latest");
        shop.pass(Duration.ofDays(20));
        assertTrue(shop.group().contains("partitions"), shop.group());
        shop.pass(Duration.ofDays(11));
        assertTrue(shop.group().contains("group-not-found"), shop.group());
        assertEquals(0, shop.state().readers.progress.count());
    }

    @Test
    void aGroupGoesBackAndOn() {
        shop.poll("m1", "auto_ack", true);
        assertEquals(2, committed());
        shop.seek("earliest");
        assertTrue(shop.poll("m1").contains("one"));
        shop.seek("latest");
        assertFalse(shop.poll("m1").contains("one"));
    }

    @Test
    void messagesAreAcknowledgedInAnyOrder() {
        for (int i = 0; i < 6; i++) {
            shop.sendAll("orders", Collections.nCopies(1_000, Map.of("value", "more")));
        }
        for (int i = 0; i < 6; i++) {
            shop.poll("m1", "share", "messages", "limit", 1_000L);
        }
        for (int first = 0; first < 6_000; first += 1_000) {
            List<String> even = IntStream.range(first / 2, first / 2 + 500)
                    .mapToObj(half -> "orders-0-" + 2 * half + "-1")
                    .toList();
            shop.answer("ack", "receipts", even);
        }
        assertEquals(1, committed());
    }

    @Test
    void whatIsLeftOfMessagesThatHaveExpiredComesAgain() {
        shop.put("orders", "retention_hours", 1L);
        shop.pass(Duration.ofMinutes(40));
        shop.send("orders", "value", "three");
        shop.poll("m1");
        shop.pass(Duration.ofMinutes(30));
        String polled = shop.poll("m1");
        assertTrue(polled.contains("three") && !polled.contains("two"), polled);
    }

    @Test
    void oneMemberReadsVeryManyPartitions() {
        List<String> topics = IntStream.range(0, 20).mapToObj(i -> "wide" + i).toList();
        topics.forEach(topic -> shop.put(topic, "partitions", 1_000L));
        shop.send("wide19", "partition", 999L, "value", "far away");
        String polled = shop.answer("poll", "member", "m1", "topics", topics);
        assertTrue(polled.contains("far away"), () -> polled.substring(0, 200));
    }

    private long committed() {
        return shop.state()
                .readers
                .committed(new Group.Id(0, "shipping"), new Broker.NamedPartition("orders", 0))
                .offset();
    }

    private static List<String> receipts(String polled) {
        List<String> receipts = new ArrayList<>();
        Matcher matcher = RECEIPT.matcher(polled);
        while (matcher.find()) {
            receipts.add(matcher.group(1));
        }
        assertFalse(receipts.isEmpty(), polled);
        return receipts;
    }
}
