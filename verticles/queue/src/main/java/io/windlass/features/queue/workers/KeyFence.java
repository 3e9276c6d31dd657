package io.windlass.features.queue.workers;

import io.windlass.features.queue.state.Epochs;
import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.spi.queue.Broker;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Keeps the order of keys that added partitions have moved: a message waits while its key has an unfinished one of an
 * earlier {@link Epochs epoch}, in any log. Finished messages stay finished, so an outdated fence only delays messages.
 *
 * @param epoch the latest epoch that any key may reach, since the group does not know all keys of that one yet
 * @param busy the keys that are still in an earlier epoch, in the order of their hashes
 */
public record KeyFence(
        String topic,
        int epoch,

        @Property(value = "The busy keys.", max = KeyFence.KEYS_MAX)
        List<BusyKey> busy) {
    /** With more busy keys in the topics of a poll, all keys of a topic wait for the earliest epoch. */
    static final int KEYS_MAX = 2_000;

    private static final Comparator<BusyKey> BY_HASH = Comparator.comparingLong(BusyKey::hash);

    record BusyKey(long hash, int epoch) {}

    /** Reads the fence of each topic from the logs that have its lanes. */
    public static Plan.Step<Topics, List<KeyFence>> read(
            Group.Id group, Map<Integer, List<Broker.NamedPartition>> lanes) {
        IntStream logs = lanes.keySet().stream()
                .mapToInt(log -> log)
                .filter(log -> !lanes.get(log).isEmpty());
        return Plan.readEach(logs, log -> new Find(group, lanes.get(log)))
                .map(found -> byTopic(found.stream().flatMap(List::stream)));
    }

    private record Find(Group.Id group, List<Broker.NamedPartition> names) implements Lookup<Topics, List<KeyFence>> {
        @Override
        public Finding<Topics> ask(Topics rows, Moment now, Consumer<List<KeyFence>> found) {
            if (Logs.areElsewhere(rows, group.tenant(), names.stream())) {
                return new Finding.Found<>(SharedTable.STALE);
            }
            Stream<GroupLane> lanes = names.stream().flatMap(name -> GroupLane.find(rows, group, name).stream());
            return Lookup.done(found, byTopic(lanes.map(KeyFence::of)));
        }
    }

    /** Whether a message of the epoch {@code other} may be delivered. */
    boolean admits(long hash, int other) {
        int index = Collections.binarySearch(busy, new BusyKey(hash, other), BY_HASH);
        return other <= epoch && (index < 0 || other <= busy.get(index).epoch);
    }

    /** The fence of one lane, which {@link #join} has yet to sort and bound. */
    private static KeyFence of(GroupLane lane) {
        long start = lane.partition().start();
        long end = lane.epochs().presentFrom();
        long unread = lane.progress().spans().isEmpty()
                ? lane.open().unread(start).findFirst().orElse(lane.progress().next())
                : lane.progress().oldest();
        List<BusyKey> busy = lane.open()
                .unfinished(start, end)
                .map(one -> new BusyKey(one.hash(), lane.epoch(one.offset())))
                .distinct()
                .limit(KEYS_MAX + 1)
                .toList();
        return busy.size() > KEYS_MAX
                ? new KeyFence(
                        lane.topic(), lane.epoch(Math.min(unread, lane.open().oldest(start))), List.of())
                : new KeyFence(lane.topic(), lane.epoch(unread), busy);
    }

    private static List<KeyFence> byTopic(Stream<KeyFence> parts) {
        List<KeyFence> fences = new ArrayList<>();
        int room = KEYS_MAX;
        for (List<KeyFence> ofTopic : parts.collect(
                        Collectors.groupingBy(KeyFence::topic, TreeMap::new, Collectors.toList()))
                .values()) {
            KeyFence fence = join(ofTopic, room);
            fences.add(fence);
            room -= fence.busy.size();
        }
        return fences;
    }

    private static KeyFence join(List<KeyFence> parts, int room) {
        String topic = parts.get(0).topic;
        int epoch = parts.stream().mapToInt(KeyFence::epoch).min().orElseThrow();
        Map<Long, Integer> earliest = parts.stream()
                .flatMap(part -> part.busy.stream())
                .filter(key -> key.epoch < epoch)
                .collect(Collectors.toMap(BusyKey::hash, BusyKey::epoch, Math::min, TreeMap::new));
        if (earliest.size() > room) {
            return new KeyFence(topic, Collections.min(earliest.values()), List.of());
        }
        List<BusyKey> busy = new ArrayList<>();
        earliest.forEach((hash, first) -> busy.add(new BusyKey(hash, first)));
        return new KeyFence(topic, epoch, busy);
    }
}
