package io.windlass.features.queue.state.membership;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A sticky assignor: balances each topic's partitions to within one per member, and moves as few as
 * possible.
 */
public final class StickyAssignor {
    private final Map<String, List<String>> readers;
    private final Map<String, Map<String, List<Integer>>> shares = new TreeMap<>();

    /** Starts with an empty assignment for each member. */
    private StickyAssignor(Map<String, List<String>> topicsByMember) {
        this.readers = new TreeMap<>();
        topicsByMember.forEach((member, topics) -> {
            shares.put(member, new TreeMap<>());
            topics.forEach(topic ->
                    readers.computeIfAbsent(topic, none -> new ArrayList<>()).add(member));
        });
    }

    /**
     * Computes the assignment of each member.
     *
     * @param topics the subscribed topics by member
     * @param partitions the partition counts by topic
     * @param before the previous assignments
     */
    public static Map<String, Assignment> of(
            Map<String, List<String>> topics, Map<String, Integer> partitions, Map<String, Assignment> before) {
        StickyAssignor sharing = new StickyAssignor(topics);
        partitions.forEach((topic, count) -> sharing.share(topic, count, before));
        Map<String, Assignment> shares = new TreeMap<>();
        sharing.shares.forEach((member, lanes) -> shares.put(member, new Assignment(lanes)));
        return shares;
    }

    private void share(String topic, int count, Map<String, Assignment> before) {
        List<String> members = readers.getOrDefault(topic, List.of());
        if (members.isEmpty()) {
            return;
        }
        Map<String, List<Integer>> kept = new TreeMap<>();
        members.forEach(member -> kept.put(member, new ArrayList<>()));
        List<Integer> free = new ArrayList<>();
        int most = (count + members.size() - 1) / members.size();
        int withMost = count - (most - 1) * members.size();
        for (int partition = 0; partition < count; partition++) {
            int lane = partition;
            List<Integer> owner = members.stream()
                    .filter(one -> has(before, one, topic, lane))
                    .findFirst()
                    .map(kept::get)
                    .orElse(free);
            long full = kept.values().stream().filter(one -> one.size() >= most).count();
            boolean isFull = owner.size() >= most || (owner.size() == most - 1 && full >= withMost);
            (isFull ? free : owner).add(partition);
        }
        free.forEach(partition -> fewest(members, kept).add(partition));
        kept.forEach((member, lanes) -> {
            if (!lanes.isEmpty()) {
                lanes.sort(Comparator.naturalOrder());
                shares.get(member).put(topic, lanes);
            }
        });
    }

    private static boolean has(Map<String, Assignment> before, String member, String topic, int lane) {
        return before.getOrDefault(member, Assignment.NONE).contains(topic, lane);
    }

    /**
     * Returns the list of the member with the fewest partitions of this topic, then of all topics.
     */
    private List<Integer> fewest(List<String> members, Map<String, List<Integer>> kept) {
        return members.stream()
                .min(Comparator.<String>comparingInt(one -> kept.get(one).size())
                        .thenComparingInt(this::shared))
                .map(kept::get)
                .orElseThrow();
    }

    private int shared(String member) {
        return shares.get(member).values().stream().mapToInt(List::size).sum();
    }
}
