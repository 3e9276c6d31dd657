package io.windlass.features.queue.groups;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.queue.QueueFigure;
import io.windlass.features.queue.Shop;
import io.windlass.features.queue.state.Delivery;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.kernel.feature.contract.FeatureContract;
import io.windlass.kernel.feature.contract.Seeds;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every job ends: done, dead, or expired and counted. */
class JobLifeTest {
    private static final Pattern GIVEN = Pattern.compile("\"value\":\"([^\"]*)\".*?\"receipt\":\"([^\"]+)\"");
    private static final Pattern VALUE = Pattern.compile("\"value\":\"([^\"]*)\"");
    private static final int JOBS = 24;

    private final Shop shop = new Shop();

    /** A bad job makes its worker crash, hang or leave, whatever else the poll has given. */
    @Seeds(30)
    void badJobsDieWithinTheirBoundAndTakeNoNeighbourWithThem(long seed) {
        Random random = new Random(seed);
        String share = List.of("partitions", "messages", "keys").get(Math.floorMod(seed, 3));
        int attempts = 2 + random.nextInt(4);
        shop.put("orders", "partitions", 1L + random.nextInt(3), "max_deliveries", (long) attempts);
        Set<String> bad = new TreeSet<>();
        Set<String> owed = new TreeSet<>();
        for (int i = 0; i < JOBS; i++) {
            (random.nextInt(6) == 0 ? bad : owed).add("job" + i);
            shop.send("orders", "key", "k" + random.nextInt(8), "value", "job" + i);
        }
        Map<String, Integer> deliveries = new HashMap<>();
        for (int step = 0; step == 0 || !isFinished(); step++) {
            assertTrue(step < 2_000, shop::group);
            String member = "m" + random.nextInt(3);
            Map<String, String> given = poll(member, share, 1 + random.nextInt(10));
            given.keySet().forEach(job -> assertTrue(deliveries.merge(job, 1, Integer::sum) <= attempts + 3, job));
            if (!given.isEmpty() && Collections.disjoint(given.keySet(), bad)) {
                shop.answer("ack", "receipts", List.copyOf(given.values()));
                owed.removeAll(given.keySet());
            } else if (random.nextBoolean()) {
                shop.leave(member);
            } else {
                shop.pass(Duration.ofSeconds(given.isEmpty() ? 11 : 31));
            }
        }

        assertEquals(Set.of(), owed);
        assertEquals(
                bad, VALUE.matcher(letters()).results().map(one -> one.group(1)).collect(Collectors.toSet()));
        FeatureContract.checkReplay(
                shop.live().feature(), shop.live(), shop.live().log().size() / 2);
    }

    @Test
    void aJobIsReturnedThreeTimesForFreeAndItsLastAttemptIsMarked() {
        shop.put("orders", "max_deliveries", 1L);
        shop.send("orders", "value", "huge");
        for (int i = 0; i < 4; i++) {
            String answer = shop.poll("m");
            assertTrue(answer.contains("\"delivery\":1"), answer);
            assertEquals(i > 0, answer.contains("\"alone\":true"));
            shop.leave("m");
        }

        assertTrue(letters().contains("its member left"), this::letters);
    }

    @Test
    void aNackKeepsTheStartOfAnyText() {
        shop.put("orders", "max_deliveries", 1L);
        shop.send("orders", "value", "ship");

        shop.answer(
                "nack",
                "receipts",
                List.copyOf(poll("m", "messages", 1).values()),
                "reason",
                "no\n" + "\uD83D\uDCE6".repeat(9_000));

        assertEquals(
                "no\n" + "\uD83D\uDCE6".repeat(197),
                shop.state()
                        .deliveries
                        .letterRows
                        .find(firstMessage())
                        .orElseThrow()
                        .reason());
    }

    @Test
    void onlyWorkThatIsDueHasAnAge() {
        shop.put("orders");
        List.of("a", "a", "b").forEach(key -> shop.send("orders", "key", key, "value", key));
        assertEquals(3, meter(QueueFigure.Kind.UNCONSUMED, ""));
        Map<String, String> given = poll("m", "keys", 10);
        shop.answer("nack", "receipts", List.of(given.get("a")), "delay_seconds", 3_600L);
        assertTrue(meter(QueueFigure.Kind.OLDEST, "shipping") < Long.MAX_VALUE);

        shop.answer("ack", "receipts", List.of(given.get("b")));

        assertEquals(Long.MAX_VALUE, meter(QueueFigure.Kind.OLDEST, "shipping"));
        assertEquals(2, meter(QueueFigure.Kind.LAG, "shipping"));
        assertEquals(-1, meter(QueueFigure.Kind.UNCONSUMED, ""));
        shop.pass(Duration.ofHours(2));
        assertTrue(meter(QueueFigure.Kind.OLDEST, "shipping") < Long.MAX_VALUE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"partitions", "messages", "keys"})
    void jobsThatExpireAreCountedOnce(String share) {
        shop.put("orders", "retention_hours", 1L);
        IntStream.range(0, 100).forEach(i -> shop.send("orders", "key", "busy", "value", "job" + i));
        shop.answer("ack", "receipts", List.copyOf(poll("m", share, 1).values()));
        poll("m", share, 5);

        shop.pass(Duration.ofHours(2));
        shop.tick(2);

        assertEquals(99, meter(QueueFigure.Kind.EXPIRED, "shipping"));
        shop.send("orders", "value", "late");
        assertEquals(Set.of("late"), poll("m", share, 5).keySet());
        assertEquals(99, meter(QueueFigure.Kind.EXPIRED, "shipping"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ack", "nack", "extend"})
    void anIdleGroupStaysWhileItHasWorkOrDeadLetters(String settlement) {
        shop.put("orders", "retention_hours", 90L * 24, "max_deliveries", settlement.equals("nack") ? 1L : 5L);
        shop.send("orders", "value", "report");
        shop.answer(settlement, "receipts", List.copyOf(poll("m", "messages", 1).values()));

        IntStream.range(0, 3).forEach(month -> shop.pass(Duration.ofDays(25)));
        assertEquals(settlement.equals("ack"), shop.group().startsWith("group-not-found"));

        IntStream.range(0, 3).forEach(month -> shop.pass(Duration.ofDays(25)));
        assertTrue(shop.group().startsWith("group-not-found"));
    }

    @Test
    void anAbandonedGroupEndsAfterItsMessagesAlthoughNewOnesArrive() {
        shop.put("orders", "retention_hours", 45L * 24);
        shop.send("orders", "value", "first");
        poll("m", "messages", 1);

        for (int fortnight = 1; fortnight <= 6; fortnight++) {
            shop.pass(Duration.ofDays(14));
            shop.send("orders", "value", "later");
            assertTrue(fortnight > 3 || !shop.group().startsWith("group-not-found"));
        }

        assertTrue(shop.group().startsWith("group-not-found"), shop::group);
    }

    @Test
    void aRepeatedIdIsMarkedAndSoIsItsPurge() {
        shop.put("orders");
        Object[] reminder = {"message_id", "r", "deliver_at", "2100-01-01T00:00:00Z"};
        assertFalse(shop.send("orders", reminder).contains("duplicate"));
        assertTrue(shop.send("orders", reminder).endsWith("null,\"duplicate\":true}]}"));

        shop.call("DELETE /v1/topics/{topic}/messages", "topic", "orders");
        shop.tick(1);

        assertTrue(shop.send("orders", reminder).endsWith("\"duplicate\":true,\"dropped\":\"deleted\"}]}"));
    }

    @Test
    void aCampaignDelaysNoOtherTopicAndIsNotOvertaken() {
        List.of("campaign", "orders").forEach(shop::put);
        Instant now = Instant.ofEpochSecond(0, shop.live().log().get(0).moment().timeNanos());
        Map<String, Object> mail = Map.of("deliver_at", now.plusSeconds(900).toString());
        IntStream.range(0, 3).forEach(i -> shop.sendAll("campaign", Collections.nCopies(1_000, mail)));
        shop.send("orders", "value", "timer", "deliver_at", now.plusSeconds(901).toString());

        shop.live().pass(Duration.ofHours(1).toNanos());
        shop.live().commitAll();

        assertTrue(shop.read("orders", 0).contains("timer"));
        assertTrue(shop.sendAll("campaign", List.of(mail)).contains("\"offset\":null"));
    }

    private Delivery.Id firstMessage() {
        return new Delivery.Id(new Group.Id(0, "shipping").code(), 1, 0, 0);
    }

    private boolean isFinished() {
        return meter(QueueFigure.Kind.LAG, "shipping") == 0;
    }

    /** The receipts by the values of their messages. */
    private Map<String, String> poll(String member, String share, long limit) {
        return GIVEN.matcher(shop.poll(member, "share", share, "limit", limit))
                .results()
                .collect(Collectors.toMap(one -> one.group(1), one -> one.group(2)));
    }

    private String letters() {
        return shop.call("GET /v1/topics/{topic}/dead-letters", "topic", "orders", "limit", "100");
    }

    private long meter(QueueFigure.Kind kind, String group) {
        Map<QueueFigure, Long> figures = new HashMap<>();
        shop.live().ask(QueueFigure.measure(List.of(), figures));
        return figures.getOrDefault(new QueueFigure(kind, 0, "orders", group), -1L);
    }
}
