package io.windlass.features.queue.state.membership;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.TreeMap;

/**
 * A sticky assignor: balances each topic's partitions to within one per member, and moves as few as
 * possible.
 */
public final class StickyAssignor {
    private final Map<String, List<String>> readers;
    private final Map<String, Map<String, List<Integer>>> shares = new TreeMap<>();
    private final Map<String, Integer> totals = new HashMap<>();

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
        Map<Integer, List<Integer>> owners = new HashMap<>();
        for (String member : members) {
            before.getOrDefault(member, Assignment.NONE)
                    .byTopic()
                    .getOrDefault(topic, List.of())
                    .forEach(partition -> owners.putIfAbsent(partition, kept.get(member)));
        }
        List<Integer> free = new ArrayList<>();
        int most = (count + members.size() - 1) / members.size();
        int withMost = count - (most - 1) * members.size();
        for (int partition = 0; partition < count; partition++) {
            List<Integer> owner = owners.get(partition);
            if (owner == null || owner.size() >= (withMost > 0 ? most : most - 1)) {
                free.add(partition);
            } else {
                owner.add(partition);
                withMost -= owner.size() == most ? 1 : 0;
            }
        }
        handOut(free, kept);
        kept.forEach((member, lanes) -> {
            if (!lanes.isEmpty()) {
                lanes.sort(Comparator.naturalOrder());
                shares.get(member).put(topic, lanes);
                totals.merge(member, lanes.size(), Integer::sum);
            }
        });
    }

    /** Gives each partition to the member with the fewest of this topic, then of all topics. */
    private void handOut(List<Integer> free, Map<String, List<Integer>> kept) {
        PriorityQueue<String> members = new PriorityQueue<>(
                Comparator.<String>comparingInt(one -> kept.get(one).size())
                        .thenComparingInt(one -> totals.getOrDefault(one, 0))
                        .thenComparing(Comparator.naturalOrder()));
        members.addAll(kept.keySet());
        for (int partition : free) {
            String member = members.remove();
            kept.get(member).add(partition);
            members.add(member);
        }
    }
}
