package io.windlass.features.queue.groups;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.queue.Shop;
import io.windlass.features.queue.state.Deliveries;
import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.kernel.feature.contract.FeatureContract;
import io.windlass.kernel.feature.contract.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A group in one partition, against a model with one state for each message. Some runs begin in format 4. */
class DeliveryModelTest {
    private static final Pattern GIVEN = Pattern.compile("\"offset\":(\\d+).*?\"receipt\":\"([^\"]+)\"");
    private static final Pattern OFFSET = Pattern.compile("\"offset\":(\\d+)");
    private static final String LETTERS = " /v1/topics/{topic}/dead-letters";
    private static final int DELIVERIES = 2;
    private static final Progress.Id LANE = new Progress.Id(new Group.Id(0, "shipping").code(), 1, 0);

    private final Shop shop = new Shop();
    private final List<Job> jobs = new ArrayList<>();
    private final Map<String, Job> receipts = new LinkedHashMap<>();
    private int start;

    private static final class Job {
        private String key = "";
        private int offset;
        private boolean isOwed = true;
        private boolean isListed;
        private boolean isRedriven;
        private boolean isDelayed;
        private boolean isReturned;
        private int deliveries;
        private int abandoned;
        private String holder = "";
        private String receipt = "";

        void restart(boolean owed) {
            isOwed = owed;
            isRedriven = false;
            isDelayed = false;
            isReturned = false;
            deliveries = 0;
            abandoned = 0;
            holder = "";
            receipt = "";
        }

        boolean goesAlone() {
            return abandoned > 0 && deliveries + (isReturned ? 0 : 1) >= DELIVERIES;
        }

        void fail() {
            isDelayed = false;
            isReturned = false;
            holder = "";
            if (deliveries == DELIVERIES) {
                restart(false);
                isListed = true;
            }
        }
    }

    @BeforeEach
    void create() {
        shop.put("orders", "max_deliveries", (long) DELIVERIES);
    }

    @Seeds(30)
    void everyPollGivesWhatTheModelOwes(long seed) {
        Random random = new Random(seed);
        String share = List.of("partitions", "messages", "keys").get(Math.floorMod(seed, 3));
        int upgrade = random.nextBoolean() ? 0 : random.nextInt(200);
        for (int step = 0; step < 250; step++) {
            shop.live().requestFormat = step < upgrade ? 4 : 5;
            // The log has format 5 for a while, but a group gets its roster first.
            boolean hasRoster = shop.state()
                    .readers
                    .group(new Group.Id(0, "shipping"))
                    .roster()
                    .isPresent();
            shop.live().fallBack(step >= upgrade && step < upgrade * 3 / 2 && hasRoster);
            String member = "m" + random.nextInt(2);
            int dice = random.nextInt(20);
            if (dice < 3) {
                send(List.of("k" + random.nextInt(3)));
            } else if (dice < 9) {
                poll(member, share, 1 + random.nextInt(4));
            } else if (dice < 15 && !receipts.isEmpty()) {
                int age = random.nextInt(Math.min(receipts.size(), dice == 9 ? 99 : 4));
                settle(
                        List.copyOf(receipts.keySet()).get(receipts.size() - 1 - age),
                        random.nextInt(3) == 0,
                        random.nextInt(3) == 0);
            } else {
                operate(random, member, share);
            }
            assertEquals(
                    jobs.stream()
                            .filter(job -> job.isListed)
                            .map(job -> job.offset)
                            .toList(),
                    OFFSET.matcher(shop.call("GET" + LETTERS, "topic", "orders", "limit", "100"))
                            .results()
                            .map(one -> Integer.valueOf(one.group(1)))
                            .sorted()
                            .toList());
        }
        deleteGroup();
        shop.tick(1);
        assertEquals(0, shop.state().deliveries.count());
        FeatureContract.checkReplay(
                shop.live().feature(), shop.live(), shop.live().log().size() / 2);
    }

    private void operate(Random random, String member, String share) {
        int offset = start + random.nextInt(jobs.size() - start + 1);
        switch (random.nextInt(12)) {
            case 0, 1 -> {
                shop.seek("" + offset);
                jobs.stream()
                        .filter(job -> job.offset >= offset || !job.isRedriven)
                        .forEach(job -> job.restart(job.offset >= offset));
                if (share.equals("keys")) {
                    // The look-ahead of a poll takes the replayed letters from the list.
                    poll(member, share, 1_000);
                    jobs.stream().skip(offset).forEach(job -> job.isListed = false);
                }
            }
            case 2, 3 -> {
                List<Job> dead = jobs.stream().filter(job -> job.isListed).toList();
                assertEquals(
                        "DONE {\"redriven\":" + dead.size() + "}",
                        shop.call("POST" + LETTERS + "/redrive", "topic", "orders", "reason", "mended"));
                for (Job job : dead) {
                    job.isRedriven = !job.isOwed;
                    job.isOwed = true;
                    job.isListed = false;
                }
            }
            case 4 -> {
                shop.call(
                        "DELETE /v1/topics/{topic}/messages",
                        "topic",
                        "orders",
                        "partition",
                        "0",
                        "before",
                        "" + offset);
                start = offset;
                for (Job job : jobs.subList(0, start)) {
                    // A deleted message holds up its key until its member is done with it.
                    if (share.equals("keys") && !job.holder.isEmpty()) {
                        settle(job.receipt, true, false);
                    }
                    job.restart(false);
                    job.isListed = false;
                }
            }
            case 5 -> {
                shop.call("DELETE" + LETTERS, "topic", "orders", "offset", "" + offset);
                jobs.stream().skip(offset).limit(1).forEach(job -> job.isListed = false);
            }
            case 6 -> deleteGroup();
            case 7, 8 -> leave(member);
            default -> {
                shop.pass(Duration.ofSeconds(31));
                jobs.stream().filter(job -> !job.holder.isEmpty()).forEach(this::abandon);
                jobs.stream().filter(job -> !job.isReturned).forEach(Job::fail);
            }
        }
    }

    @Seeds(1)
    void aBusyKeyBlocksNoOtherAndLosesNothing(long seed) {
        Random random = new Random(seed);
        for (int i = 0; i < 3; i++) {
            send(random.ints(500, 0, 30)
                    .mapToObj(dice -> dice < 24 ? "busy" : "k" + dice % 2)
                    .toList());
        }
        send(List.of("quiet"));
        List<String> given = new ArrayList<>(take("m0", "keys", 10));
        given.addAll(take("m1", "keys", 10));
        assertEquals(4, given.size());
        assertLag();
        shop.call("DELETE /v1/topics/{topic}/messages", "topic", "orders", "partition", "0", "before", "700");
        start = 700;
        jobs.subList(0, start).forEach(job -> job.restart(false));
        while (!given.isEmpty()) {
            given.forEach(receipt -> settle(receipt, true, false));
            int owed = (int) jobs.stream().takeWhile(job -> !job.isOwed).count();
            assertTrue(owed == jobs.size() || !shop.group().contains("\"lag\":0"));
            given = take("m0", "keys", 10);
            given.stream()
                    .map(receipts::get)
                    .forEach(job -> assertTrue(job.isOwed
                            && jobs.stream()
                                    .limit(job.offset)
                                    .noneMatch(one -> one.isOwed && one.key.equals(job.key))));
        }
        assertTrue(jobs.stream().noneMatch(job -> job.isOwed));
        assertTrue(shop.group().contains("\"lag\":0"));
    }

    @Test
    void aBacklogIsDeliveredWhenTheGroupStopsSharingByKey() {
        send(Collections.nCopies(300, "busy"));
        settle(take("m0", "keys", 1).get(0), true, false);
        leave("m0");

        poll("m0", "partitions", 1_000);
    }

    @Test
    void aResetBeyondTheEndIsRefused() {
        send(List.of("a"));

        assertEquals(
                "offset-ahead {\"topic\":\"orders\",\"partition\":0,\"offset\":2,\"end_offset\":1}",
                shop.answer("offsets", "offsets", List.of(Map.of("topic", "orders", "partition", 0L, "offset", "2"))));
    }

    private void send(List<String> keys) {
        shop.sendAll(
                "orders",
                keys.stream().map(key -> Map.<String, Object>of("key", key)).toList());
        for (String key : keys) {
            Job job = new Job();
            job.key = key;
            job.offset = jobs.size();
            jobs.add(job);
        }
    }

    private void poll(String member, String share, int limit) {
        Set<String> busy = jobs.stream()
                .filter(job -> !job.holder.isEmpty() || job.isDelayed)
                .map(job -> job.key)
                .collect(Collectors.toCollection(HashSet::new));
        boolean isHeld = jobs.stream().anyMatch(job -> !job.holder.isEmpty() && !job.holder.equals(member));
        List<Integer> free = jobs.stream()
                .takeWhile(job -> job.holder.isEmpty() || !share.equals("partitions") || !isUpgraded())
                .filter(job -> job.isOwed
                        && job.holder.isEmpty()
                        && !job.isDelayed
                        && (!share.equals("keys") || busy.add(job.key)))
                .limit(limit)
                .map(job -> job.offset)
                .toList();
        int together = (int)
                free.stream().takeWhile(offset -> !jobs.get(offset).goesAlone()).count();
        boolean isAlone = together == 0 && !free.isEmpty();
        List<Integer> given = take(member, share, limit).stream()
                .map(receipt -> receipts.get(receipt).offset)
                .toList();
        boolean mustWait =
                share.equals("partitions") && (isHeld || !shop.group().contains("\"member\":\"" + member + "\"}"));
        assertEquals(mustWait ? List.of() : free.subList(0, isAlone ? 1 : together), given);
        assertLag();
    }

    private List<String> take(String member, String share, long limit) {
        List<String> given = new ArrayList<>();
        GIVEN.matcher(shop.poll(member, "share", share, "limit", limit))
                .results()
                .forEach(one -> {
                    Job job = jobs.get(Integer.parseInt(one.group(1)));
                    job.holder = member;
                    job.receipt = one.group(2);
                    job.isListed = false;
                    job.deliveries += job.isReturned ? 0 : 1;
                    job.isReturned = false;
                    assertEquals(null, receipts.put(job.receipt, job), "a receipt repeats");
                    given.add(job.receipt);
                });
        return given;
    }

    private void settle(String receipt, boolean isDone, boolean isDelayed) {
        Job job = receipts.get(receipt);
        boolean isCounted = (isDone
                        ? shop.answer("ack", "receipts", List.of(receipt))
                        : shop.answer("nack", "receipts", List.of(receipt), "delay_seconds", isDelayed ? 20L : 0L))
                .contains("\"counted\":1");
        if (job.offset >= start) {
            assertEquals(job.receipt.equals(receipt), isCounted, receipt);
        }
        if (isCounted && isDone) {
            job.restart(false);
        } else if (isCounted) {
            job.fail();
            job.isDelayed = isDelayed && job.isOwed;
        }
    }

    private void leave(String member) {
        shop.leave(member);
        for (Job job : jobs) {
            if (job.holder.equals(member)) {
                abandon(job);
                job.holder = "";
                job.isReturned = isUpgraded() && job.abandoned <= 3;
                if (!job.isReturned) {
                    job.fail();
                }
            }
        }
    }

    private void abandon(Job job) {
        Deliveries rows = shop.state().deliveries;
        job.abandoned += rows.hasFormat6() && rows.open.isPolled(LANE) ? 1 : 0;
    }

    private boolean isUpgraded() {
        return shop.live().requestFormat > 4;
    }

    private void assertLag() {
        assertTrue(
                shop.group()
                        .contains("\"lag\":"
                                + jobs.stream().filter(job -> job.isOwed).count() + ","),
                shop::group);
    }

    private void deleteGroup() {
        leave("m0");
        leave("m1");
        shop.call("DELETE /v1/groups/{group}", "group", "shipping");
        for (Job job : jobs) {
            job.restart(job.offset >= start);
            job.isListed = false;
        }
    }
}
