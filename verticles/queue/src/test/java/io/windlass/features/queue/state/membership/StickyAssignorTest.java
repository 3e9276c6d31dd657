package io.windlass.features.queue.state.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.feature.contract.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

class StickyAssignorTest {
    private static final String TOPIC = "orders";

    /** Members come and go; each partition has one reader, and few change theirs. */
    @Seeds(50)
    void onlyWhatHasToMoveMoves(long seed) {
        Random random = new Random(seed);
        int count = 1 + random.nextInt(20);
        Map<String, Assignment> before = Map.of();
        for (int step = 0; step < 20; step++) {
            Map<String, List<String>> members = new TreeMap<>();
            IntStream.range(0, 1 + random.nextInt(8))
                    .forEach(i -> members.put("m" + random.nextInt(10), List.of(TOPIC)));
            Map<String, Assignment> now = StickyAssignor.of(members, Map.of(TOPIC, count), before);
            Map<Integer, String> owners = owners(now);
            assertEquals(count, owners.size());
            int least = count / members.size();
            int most = (count + members.size() - 1) / members.size();
            now.values().forEach(one -> assertTrue(size(one) >= least && size(one) <= most));
            assertTrue(moved(owners(before), owners) <= needed(before, members, count, most));
            before = now;
        }
    }

    private static long moved(Map<Integer, String> before, Map<Integer, String> now) {
        return before.entrySet().stream()
                .filter(one -> !one.getValue().equals(now.get(one.getKey())))
                .count();
    }

    /**
     * The number of moves needed at most: the partitions of departed members, and the newcomers'
     * share.
     */
    private static long needed(Map<String, Assignment> before, Map<String, List<String>> members, int count, int most) {
        long orphans = before.entrySet().stream()
                .filter(one -> !members.containsKey(one.getKey()))
                .mapToLong(one -> size(one.getValue()))
                .sum();
        long newcomers = members.keySet().stream()
                .filter(one -> !before.containsKey(one))
                .count();
        return before.isEmpty() ? 0 : Math.min(count, orphans + (newcomers + 1) * most + members.size());
    }

    private static int size(Assignment lanes) {
        return lanes.byTopic().getOrDefault(TOPIC, List.of()).size();
    }

    private static Map<Integer, String> owners(Map<String, Assignment> shares) {
        Map<Integer, String> owners = new TreeMap<>();
        List<Integer> all = new ArrayList<>();
        shares.forEach((member, lanes) -> Assignment.assigned(lanes.assignment())
                .byTopic()
                .getOrDefault(TOPIC, List.of())
                .forEach(partition -> {
                    all.add(partition);
                    owners.put(partition, member);
                }));
        assertEquals(
                all.size(),
                owners.size(),
                () -> all.stream().sorted().collect(Collectors.toList()).toString());
        return owners;
    }
}
