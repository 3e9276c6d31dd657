package io.windlass.features.queue.workers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.queue.QueueFeature;
import io.windlass.features.queue.Shop;
import io.windlass.kernel.spi.queue.Unpacker;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The open messages of format 4 after the upgrade. */
class CarriedOverTest {
    private final Shop shop = new Shop();

    @BeforeEach
    void create() {
        shop.live().requestFormat = 4;
        shop.put("orders", "max_deliveries", 2L);
    }

    @Test
    void aBacklogKeepsItsOrderBehindAnExtendedMessage() {
        shop.sendAll("orders", Collections.nCopies(120, Map.of("key", "busy")));
        shop.poll("m", "share", "keys");
        shop.answer("extend", "receipts", List.of("orders-0-0-1.2"), "visible_seconds", 90L);
        shop.send("orders", "key", "busy");
        shop.live().requestFormat = 5;
        shop.pass(Duration.ofSeconds(60));

        assertFalse(shop.poll("m", "share", "keys").contains("receipt"));
        assertTrue(shop.group().contains("\"committed\":0,\"end\":121,\"lag\":121"), shop.group());
        shop.answer("ack", "receipts", List.of("orders-0-0-1.2"));
        for (int offset = 1; offset <= 120; offset++) {
            assertTrue(shop.poll("m", "share", "keys", "auto_ack", true).contains("orders-0-" + offset + "-1"));
        }
        assertTrue(shop.group().contains("\"lag\":0"), shop.group());
    }

    @Test
    void theLagOfABacklogLeavesOutTheFinishedMessagesOfOtherKeys() {
        shop.sendAll("orders", Collections.nCopies(120, Map.of("key", "busy")));
        shop.poll("m", "share", "keys");
        for (int i = 0; i < 3; i++) {
            shop.sendAll("orders", Collections.nCopies(500, Map.of("value", "other")));
            shop.send("orders", "key", "busy");
            shop.poll("m", "share", "keys", "auto_ack", true, "limit", 1_000L);
        }
        shop.live().requestFormat = 5;

        assertFalse(shop.poll("m", "share", "keys").contains("receipt"));

        assertTrue(shop.group().contains("\"end\":1623,\"lag\":123"), shop.group());
    }

    @Test
    void aMemberOfAnOldGroupStillPollsAheadButItsSuccessorWaits() {
        shop.sendAll("orders", Collections.nCopies(4, Map.of("value", "job")));
        shop.live().fallBack(true);
        shop.poll("m", "limit", 1L);
        shop.live().fallBack(false);
        shop.live().requestFormat = 5;

        assertTrue(shop.poll("m", "limit", 1L).contains("orders-0-1-1"));
        shop.pass(Duration.ofSeconds(11));
        assertTrue(shop.poll("m", "limit", 1L).contains("orders-0-2-1"));
        shop.pass(Duration.ofSeconds(11));
        assertFalse(shop.poll("successor").contains("receipt"));
    }

    @Test
    void aLastAttemptTimesOutWithoutAnotherPoll() {
        takeTwice();

        shop.pass(Duration.ofSeconds(31));

        assertTrue(shop.call("GET /v1/topics/{topic}/dead-letters", "topic", "orders")
                .contains("job"));
    }

    @Test
    void aLastAttemptIsNotLostByLeaving() {
        takeTwice();

        shop.answer("leave", "member", "m");

        assertTrue(shop.poll("other").contains("\"delivery\":2"));
    }

    @ParameterizedTest
    @CsvSource({",false,false", ",true,true", "true,false,true", "false,true,false"})
    void theSettingForPollingAheadOverridesTheAgeOfAGroup(Boolean setting, boolean isOld, boolean getsMore) {
        Shop other = new Shop(new QueueFeature(Unpacker.NONE, false, 1, Optional.ofNullable(setting)));
        other.put("orders");
        other.sendAll("orders", Collections.nCopies(2, Map.of("value", "job")));
        other.live().fallBack(isOld);
        other.poll("m", "limit", 1L);
        other.live().fallBack(false);

        assertEquals(getsMore, other.poll("m").contains("receipt"));
    }

    private void takeTwice() {
        shop.send("orders", "value", "job");
        shop.poll("m");
        shop.pass(Duration.ofSeconds(31));
        shop.poll("m");
        shop.live().requestFormat = 5;
    }
}
