package io.windlass.features.queue.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.queue.QueueFeature;
import io.windlass.features.queue.Shop;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.feature.contract.CalledGroup;
import io.windlass.kernel.feature.contract.JsonText;
import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.kernel.spi.queue.Unpacker;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members by HTTP that share the messages of one partition. */
class WorkersTest {
    private static final Pattern GIVEN = Pattern.compile("\"value\":\"(\\w+)\".*?\"receipt\":\"([^\"]+)\"");

    private final Shop shop = new Shop();

    @BeforeEach
    void create() {
        shop.put("orders", "max_deliveries", 99L);
    }

    @Test
    void membersTakeTurnsInOnePartition() {
        send("a1", "a2", "a3");

        assertEquals(Set.of("a1"), poll("m1", "share", "messages", "limit", 1L).keySet());
        assertEquals(Set.of("a2", "a3"), poll("m2", "share", "messages").keySet());
        assertEquals("protocol-differs {}", shop.poll("m3"));
    }

    @Test
    void aKeyWaitsForItsEarlierMessageWhileOthersGoOn() {
        send("a1", "a2", "b1");
        Map<String, String> first = poll("m1", "share", "keys", "limit", 1L);

        assertEquals(Set.of("b1"), poll("m2", "share", "keys").keySet());
        shop.answer("nack", "receipts", List.of(first.get("a1")), "delay_seconds", 5L);
        assertEquals(Set.of(), poll("m2", "share", "keys").keySet());
        shop.pass(Duration.ofSeconds(5));
        shop.answer("ack", "receipts", List.of(poll("m2", "share", "keys").get("a1")));
        assertEquals(Set.of("a2"), poll("m1", "share", "keys").keySet());
    }

    @Seeds(8)
    void everyKeyIsWorkedOffInOrderByOneMemberAtATime(long seed) {
        Random random = new Random(seed);
        Map<Character, Deque<String>> waiting = new TreeMap<>();
        Map<String, String> held = new TreeMap<>();
        for (int step = 0; step < 200 || waiting.values().stream().anyMatch(one -> !one.isEmpty()); step++) {
            assertTrue(step < 3_000, "the group stands still");
            int dice = random.nextInt(20);
            if (dice < 6 && step < 200) {
                char key = (char) ('a' + random.nextInt(4));
                waiting.computeIfAbsent(key, none -> new ArrayDeque<>()).add(key + "" + step);
                send(key + "" + step);
            } else if (dice < 12) {
                poll("m" + random.nextInt(3), "share", "keys", "limit", 1L + random.nextInt(3))
                        .forEach((value, receipt) -> {
                            assertEquals(waiting.get(value.charAt(0)).peek(), value);
                            assertEquals(null, held.put(value, receipt), "two members have " + value);
                        });
            } else if (dice == 19) {
                shop.pass(Duration.ofSeconds(31));
                held.clear();
            } else if (!held.isEmpty()) {
                String value = List.copyOf(held.keySet()).get(random.nextInt(held.size()));
                shop.answer(dice < 17 ? "ack" : "nack", "receipts", List.of(held.remove(value)));
                if (dice < 17) {
                    waiting.get(value.charAt(0)).remove();
                }
            }
        }
        assertTrue(shop.group().contains("\"lag\":0"), shop.group());
    }

    @Test
    void anExtendedMessageStaysWithItsMember() {
        send("a1", "a2");
        Map<String, String> given = poll("m1");
        shop.pass(Duration.ofSeconds(20));

        assertEquals(
                "DONE {\"counted\":1,\"expired\":0}",
                shop.answer("extend", "receipts", List.of(given.get("a1")), "visible_seconds", 60L));
        shop.pass(Duration.ofSeconds(59));
        assertEquals("DONE {\"counted\":0,\"expired\":1}", shop.answer("extend", "receipts", List.of(given.get("a2"))));
        assertEquals(Set.of(), poll("m1").keySet());
        shop.pass(Duration.ofSeconds(1));
        assertEquals(Set.of("a1", "a2"), poll("m1").keySet());
    }

    @ParameterizedTest
    @ValueSource(strings = {"partitions", "messages", "keys"})
    void jobsInBackOffHoldUpNoOthers(String share) {
        for (int first = 0; first < 3_000; first += 1_000) {
            shop.sendAll(
                    "orders",
                    IntStream.range(first, first + 1_000)
                            .mapToObj(i -> Map.<String, Object>of("key", "k" + i, "value", "v" + i))
                            .toList());
            List<String> receipts =
                    List.copyOf(poll("m1", "share", share, "limit", 1_000L).values());
            shop.answer("nack", "receipts", receipts, "delay_seconds", 3_600L);
        }
        send("a1");

        assertEquals(Set.of("a1"), poll("m1", "share", share, "auto_ack", true).keySet());
        assertTrue(shop.group().contains("\"committed\":0,\"end\":3001,\"lag\":3000"), shop.group());
    }

    @Test
    void aMemberThatHoldsMessagesCanLeaveAfterItsSession() {
        send("a1");
        poll("m1");
        shop.pass(Duration.ofSeconds(20));

        assertEquals("DONE {\"member\":\"m1\"}", shop.answer("leave", "member", "m1"));
        assertEquals(Set.of("a1"), poll("m2").keySet());
    }

    @Test
    void aMemberThatHasLeftCanStillExtendAndAcknowledge() {
        shop.put("orders", "max_deliveries", 1L);
        send("a1", "b1", "c1");
        Map<String, String> given = poll("m1", "share", "messages");
        shop.answer("leave", "member", "m1");

        shop.answer("ack", "receipts", List.of(given.get("a1")));
        shop.answer("extend", "receipts", List.of(given.get("b1")));

        assertEquals(Set.of("c1"), poll("m2", "share", "messages").keySet());
        assertEquals("DONE {\"counted\":0,\"expired\":1}", shop.answer("ack", "receipts", List.of(given.get("c1"))));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReceiptOutlastsAPollThatHadNoRoomForItsMessage(boolean hasLeft) {
        shop.put("orders", "max_deliveries", 3L);
        String large = "x".repeat(600_000);
        send("a" + large, "b" + large, "c1", "d1");
        poll("m1", "share", "messages");
        Map<String, String> small = poll("m1", "share", "messages");
        if (hasLeft) {
            shop.answer("leave", "member", "m1");
        } else {
            shop.pass(Duration.ofSeconds(31));
        }

        assertEquals(2, poll("m2", "share", "messages").size());

        assertEquals("DONE {\"counted\":1,\"expired\":0}", shop.answer("ack", "receipts", List.of(small.get("c1"))));
        assertEquals("DONE {\"counted\":1,\"expired\":0}", shop.answer("nack", "receipts", List.of(small.get("d1"))));
        assertEquals(Set.of("d1"), poll("m2", "share", "messages").keySet());
    }

    @Test
    void openMessagesKeepTheOrderOfTheirKeysWhenTheGroupBeginsToShareByKey() {
        send("a1", "a2", "b1");
        poll("m1");
        shop.answer("leave", "member", "m1");
        send("b2");

        assertEquals(Set.of("a1", "b1"), poll("m2", "share", "keys").keySet());
        assertEquals(Set.of(), poll("m2", "share", "keys").keySet());
    }

    @Test
    void aPurgeFreesTheBacklogOfABusyKey() {
        shop.sendAll("orders", Collections.nCopies(50, Map.of("key", "busy")));
        poll("m1", "share", "keys");
        assertEquals(1, shop.state().deliveries.open.backlogs.count());

        shop.call("DELETE /v1/topics/{topic}/messages", "topic", "orders");
        shop.tick(1);

        assertEquals(0, shop.state().deliveries.open.backlogs.count());
    }

    @Test
    void anExtensionDoesNotShortenTheDelayOfANack() {
        send("a1");
        List<String> receipts = List.of(poll("m1").get("a1"));
        shop.answer("nack", "receipts", receipts, "delay_seconds", 600L);
        shop.answer("extend", "receipts", receipts);

        shop.pass(Duration.ofSeconds(599));
        assertEquals(Set.of(), poll("m1").keySet());
        shop.pass(Duration.ofSeconds(1));
        assertEquals(Set.of("a1"), poll("m1").keySet());
    }

    @Test
    void aReceiptOfADeletedTopicDoesNotCountInItsSuccessor() {
        send("a1");
        String old = poll("m1").get("a1");
        shop.remove("orders");
        create();
        send("b1");
        String fresh = poll("m1").get("b1");

        assertEquals("DONE {\"counted\":0,\"expired\":2}", shop.answer("ack", "receipts", List.of(old, "nonsense")));
        assertEquals("DONE {\"counted\":1,\"expired\":0}", shop.answer("ack", "receipts", List.of(fresh)));
    }

    @Test
    void theReceiptsOfATopicWithTheLongestNameAreTaken() {
        String topic = "t".repeat(249);
        shop.put(topic);
        shop.send(topic, "value", "v");
        String receipt = given(shop.answer("poll", "member", "m1", "topics", List.of(topic)))
                .get("v");

        assertEquals("DONE {\"counted\":1,\"expired\":0}", shop.answer("ack", "receipts", List.of(receipt)));
    }

    @Test
    void aPollNamesTheTopicThatIsMissing() {
        assertEquals(
                "topic-not-found {\"topic\":\"odrers\"}",
                shop.answer("poll", "member", "m1", "topics", List.of("orders", "odrers")));
    }

    @Test
    void aJsonValueIsStoredAsItsText() {
        shop.send("orders", "value", Map.of("items", List.of(1L, "two")));

        assertTrue(shop.read("orders", 0).contains("\"value\":\"{\\\"items\\\":[1,\\\"two\\\"]}\""));
    }

    @Test
    void groupsAreListedInPagesAndLeftAtOnce() {
        poll("m1");
        shop.call("POST /v1/groups/{group}/poll", "group", "audit", "member", "m1", "topics", List.of("orders"));

        assertEquals("DONE {\"member\":\"m1\"}", shop.answer("leave", "member", "m1"));
        assertEquals("member-unknown {}", shop.answer("leave", "member", "m1"));
        assertEquals(
                "DONE {\"groups\":[{\"group\":\"audit\",\"state\":\"Stable\",\"member_count\":1}],"
                        + "\"next_cursor\":\"audit\"}",
                shop.call("GET /v1/groups", "limit", "1"));
        assertEquals(
                "DONE {\"groups\":[{\"group\":\"shipping\",\"state\":\"Empty\","
                        + "\"member_count\":0}],\"next_cursor\":null}",
                shop.call("GET /v1/groups", "cursor", "audit"));
    }

    @Test
    void keysKeepTheirOrderInAllLogsOfASpreadTopic() {
        CalledGroup<Topics> logs =
                CalledGroup.of(new QueueFeature(Unpacker.NONE, true), 3).withSpreadPlans();
        logs.call("PUT /v1/topics/{topic}", "topic", "orders", "partitions", 3L);
        logs.call(
                "POST /v1/topics/{topic}/messages",
                "topic",
                "orders",
                "messages",
                IntStream.range(0, 6)
                        .mapToObj(i -> Map.of("partition", i % 3L, "key", "k", "value", "v" + i))
                        .toList());
        Supplier<Map<String, String>> poll = () -> given(JsonText.of(logs.call(
                "POST /v1/groups/{group}/poll",
                "group",
                "g",
                "member",
                "m",
                "topics",
                List.of("orders"),
                "share",
                "keys")));

        Map<String, String> first = poll.get();
        logs.call("POST /v1/groups/{group}/ack", "group", "g", "receipts", List.copyOf(first.values()));

        assertEquals(Set.of("v0", "v1", "v2"), first.keySet());
        assertEquals(Set.of("v3", "v4", "v5"), poll.get().keySet());
        assertEquals(1, JsonText.of(logs.call("GET /v1/groups")).split("member_count", -1).length - 1);
    }

    /** The first letter of a value is its key. */
    private void send(String... values) {
        for (String value : values) {
            shop.send("orders", "key", value.substring(0, 1), "value", value);
        }
    }

    private Map<String, String> poll(String member, Object... how) {
        return given(shop.poll(member, how));
    }

    /** The receipts in an answer, by the values of their messages. */
    private static Map<String, String> given(String answer) {
        assertTrue(answer.startsWith("DONE"), answer);
        return GIVEN.matcher(answer).results().collect(Collectors.toMap(one -> one.group(1), one -> one.group(2)));
    }
}
