package io.windlass.features.queue.state;

import io.windlass.features.queue.state.topic.Topic;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The hashed keys of the open messages of a {@link Progress}, for a group that shares by {@link
 * Sharing#KEYS}.
 */
public record OpenKeys(
        Progress.Id id,
        @Property(value = "The keys.", max = 2_000) List<Keyed> keys) {
    static final RecordTable<Progress.Id, OpenKeys> ROWS = Topic.table(
            "open-keys", Progress.Id.class, OpenKeys.class, row -> row.id().topic());

    /** The hash of a message without a key, which waits for no other. */
    public static final long NO_KEY = 0;

    /** A message with the hash of its key. Keys with the same hash merely wait for each other. */
    public record Keyed(long offset, long hash) {}

    private Map<Long, Long> byOffset() {
        Map<Long, Long> hashes = new HashMap<>();
        keys.forEach(one -> hashes.put(one.offset, one.hash));
        return hashes;
    }

    private static Stream<Span> inOrder(Progress progress) {
        return progress.spans().stream().sorted(Comparator.comparingLong(Span::from));
    }

    /** Returns a copy with {@code more}, and without the messages that are done. */
    public OpenKeys with(List<Keyed> more, Progress progress) {
        Map<Long, Long> hashes = byOffset();
        more.forEach(one -> hashes.put(one.offset, one.hash));
        return new OpenKeys(
                id,
                inOrder(progress)
                        .flatMapToLong(span -> LongStream.range(span.from(), span.to()))
                        .distinct()
                        .mapToObj(offset -> new Keyed(offset, hashes.getOrDefault(offset, NO_KEY)))
                        .filter(one -> one.hash != NO_KEY)
                        .toList());
    }

    /**
     * Up to {@code limit} open messages that are visible, and the oldest of a key that no member
     * works on.
     */
    public List<DeliverableRange> free(String topic, Progress progress, long nowNanos, int limit) {
        Map<Long, Long> hashes = byOffset();
        Set<Long> taken = new HashSet<>();
        progress.spans().stream()
                .filter(span -> !span.isVisible(nowNanos))
                .flatMapToLong(span -> LongStream.range(span.from(), span.to()))
                .forEach(offset -> taken.add(hashes.getOrDefault(offset, NO_KEY)));
        List<DeliverableRange> free = new ArrayList<>();
        int count = 0;
        for (Span span :
                inOrder(progress).filter(one -> one.isVisible(nowNanos)).toList()) {
            long from = -1;
            for (long offset = span.from(); offset < span.to() && count < limit; offset++) {
                long hash = hashes.getOrDefault(offset, NO_KEY);
                if (hash != NO_KEY && !taken.add(hash)) {
                    from = -1;
                    continue;
                }
                if (from < 0) {
                    from = offset;
                } else {
                    free.remove(free.size() - 1);
                }
                free.add(new DeliverableRange(topic, id.lane(), from, offset + 1, Optional.of(span)));
                count++;
            }
        }
        return free;
    }
}
