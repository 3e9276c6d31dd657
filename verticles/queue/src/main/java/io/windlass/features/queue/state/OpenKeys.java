package io.windlass.features.queue.state;

import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Since;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The hashed keys, up to format 4, of the open messages of a {@link Progress}, for a group that shares by {@link
 * Sharing#KEYS}.
 *
 * @param backlogs the busy keys. Their messages from that offset on are not open but wait in the log, so that they take
 *     neither memory nor the room of other keys
 */
public record OpenKeys(
        Progress.Id id,
        @Property(value = "The keys.", max = 2_000) List<Keyed> keys,

        @Since(4) @Property(value = "The backlogs.", max = 2_000)
        List<Keyed> backlogs) {
    static final RecordTable<Progress.Id, OpenKeys> ROWS =
            RecordTable.of("open-keys", Progress.Id.class, OpenKeys.class);

    /** This much of a partition's room is for the first messages of keys. */
    private static final int RESERVED = 500;

    /** A key gets one part in so many of the other room. */
    private static final int SHARES = 8;

    /** Returns a copy whose backlogs lie within the offsets {@code [start, next)}. */
    OpenKeys within(long start, long next) {
        return new OpenKeys(
                id,
                keys,
                backlogs.stream()
                        .map(one -> new Keyed(Math.max(start, one.offset()), one.hash()))
                        .filter(one -> one.offset() < next)
                        .toList());
    }

    /** The start of the oldest backlog whose key has no open message left. */
    public OptionalLong drained() {
        Set<Long> open = new HashSet<>(byOffset().values());
        return backlogs.stream()
                .filter(one -> !open.contains(one.hash()))
                .mapToLong(Keyed::offset)
                .min();
    }

    /**
     * Sorts all messages of the offsets {@code [from, to)}, which are new or are read again for the backlogs.
     *
     * @param opened gets those that become open
     * @return a copy with the backlogs that remain
     */
    public OpenKeys admit(Progress progress, long from, long to, List<Keyed> messages, List<Keyed> opened) {
        Map<Long, Integer> counts = new HashMap<>();
        keys.forEach(one -> counts.merge(one.hash(), 1, Integer::sum));
        Map<Long, Long> waiting = new TreeMap<>();
        Map<Long, Long> resumed = new TreeMap<>();
        backlogs.forEach(
                one -> (one.offset() >= from && one.offset() < to ? resumed : waiting).put(one.hash(), one.offset()));
        int spare = progress.room() - RESERVED;
        for (Keyed one : messages) {
            if (waiting.containsKey(one.hash()) || one.offset() < resumed.getOrDefault(one.hash(), progress.next())) {
                continue;
            }
            int count = counts.merge(one.hash(), 1, Integer::sum);
            if (one.hash() == Keyed.NO_KEY || count == 1 || count * SHARES < spare - opened.size()) {
                opened.add(one);
            } else {
                waiting.put(one.hash(), one.offset());
            }
        }
        if (to < progress.next()) {
            resumed.keySet().forEach(hash -> waiting.putIfAbsent(hash, to));
        }
        return new OpenKeys(
                id,
                keys,
                waiting.entrySet().stream()
                        .map(one -> new Keyed(one.getValue(), one.getKey()))
                        .toList());
    }

    Map<Long, Long> byOffset() {
        Map<Long, Long> hashes = new HashMap<>();
        keys.forEach(one -> hashes.put(one.offset(), one.hash()));
        return hashes;
    }

    private static Stream<Span> inOrder(Progress progress) {
        return progress.spans().stream().sorted(Comparator.comparingLong(Span::from));
    }

    /** Returns a copy with {@code more}, and without the messages that are done. */
    public OpenKeys with(List<Keyed> more, Progress progress, Deliveries rows) {
        Map<Long, Long> hashes = byOffset();
        more.forEach(one -> hashes.put(one.offset(), one.hash()));
        return new OpenKeys(
                id,
                inOrder(progress)
                        .flatMapToLong(Span::offsets)
                        .distinct()
                        .mapToObj(offset ->
                                new Keyed(offset, hashes.computeIfAbsent(offset, at -> rows.key(id.at(at)))))
                        .filter(one -> one.hash() != Keyed.NO_KEY)
                        .toList(),
                backlogs);
    }

    /** The open messages that are visible, and the oldest of a key that no member works on. */
    public List<DeliverableRange> free(String topic, Progress progress, long nowNanos) {
        Map<Long, Long> hashes = byOffset();
        Set<Long> taken = new HashSet<>();
        progress.spans().stream()
                .filter(span -> !span.isVisible(nowNanos))
                .flatMapToLong(Span::offsets)
                .forEach(offset -> taken.add(hashes.getOrDefault(offset, Keyed.NO_KEY)));
        List<DeliverableRange> free = new ArrayList<>();

        for (Span span :
                inOrder(progress).filter(one -> one.isVisible(nowNanos)).toList()) {
            long from = -1;
            for (long offset = span.from(); offset < span.to(); offset++) {
                long hash = hashes.getOrDefault(offset, Keyed.NO_KEY);
                if (hash != Keyed.NO_KEY && !taken.add(hash)) {
                    from = -1;
                    continue;
                }
                if (from < 0) {
                    from = offset;
                } else {
                    free.remove(free.size() - 1);
                }
                free.add(new DeliverableRange(topic, id.lane(), from, offset + 1, Optional.of(span)));
            }
        }
        return free;
    }
}
