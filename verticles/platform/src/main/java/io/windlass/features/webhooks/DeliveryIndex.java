package io.windlass.features.webhooks;

import io.windlass.kernel.record.RecordFollower;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.rule.Deadlines;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/**
 * Indexes the committed deliveries per webhook, so that an unresponsive webhook delays no other.
 */
final class DeliveryIndex implements RecordFollower<Delivery> {
    /** The concurrent deliveries of a new or failing webhook. */
    static final int AT_ONCE_MIN = 4;

    /** The wider windows share so many requests, which leaves half of the node's to other webhooks. */
    private static final int AT_ONCE_SHARED = 512;

    /** The finished deliveries that a webhook keeps while memory is short. */
    private static final int KEPT_MIN = 20;

    /** The maximum number of finished deliveries kept per webhook. */
    private static final int KEPT_MAX = 1_000;

    private static final long KEPT_NANOS = 7 * 86_400_000_000_000L;
    private static final int PENDING_BYTES = 400;
    private static final int ENDED_BYTES = 80;

    private final Records<Delivery.Id, Delivery> rows;
    private final Map<Long, Line> lines = new TreeMap<>();
    private long bytes;

    /** The rows of one webhook: pending ones without their texts by due time, finished ones by id. */
    private record Line(TreeMap<Turn, Delivery> waiting, TreeMap<Long, Integer> ended) {}

    private record Turn(long nanos, long id, int row) implements Comparable<Turn> {
        @Override
        public int compareTo(Turn other) {
            int byTime = Long.compare(nanos, other.nanos);
            return byTime != 0 ? byTime : Long.compare(id, other.id);
        }
    }

    interface WindowRule {
        /** The requests in flight for a webhook whose receiver was last overloaded after so many successes. */
        long width(Webhook.Id webhook, long retried, long overloadedAt);
    }

    DeliveryIndex(Records<Delivery.Id, Delivery> rows) {
        this.rows = rows;
        rows.follow(this);
    }

    @Override
    public void enters(int row, Delivery delivery) {
        Line line = lines.computeIfAbsent(delivery.webhook(), number -> new Line(new TreeMap<>(), new TreeMap<>()));
        if (delivery.isPending()) {
            line.waiting.put(
                    new Turn(delivery.retry().nextNanos(), delivery.id().deliveryId(), row), delivery);
        } else {
            line.ended.put(delivery.id().deliveryId(), row);
        }
        bytes += delivery.isPending() ? PENDING_BYTES : ENDED_BYTES;
    }

    @Override
    public void leaves(int row, Delivery delivery) {
        Line line = lines.get(delivery.webhook());
        if (delivery.isPending()) {
            line.waiting.remove(
                    new Turn(delivery.retry().nextNanos(), delivery.id().deliveryId(), row));
        } else {
            line.ended.remove(delivery.id().deliveryId());
        }
        if (line.waiting.isEmpty() && line.ended.isEmpty()) {
            lines.remove(delivery.webhook());
        }
        bytes -= delivery.isPending() ? PENDING_BYTES : ENDED_BYTES;
    }

    @Override
    public long memoryBytes() {
        return bytes;
    }

    /** Returns the due deliveries within the window of each webhook. */
    List<Delivery> due(Deadlines deadlines, WindowRule rule) {
        List<List<Turn>> windows = lines.values().stream()
                .map(line ->
                        line.waiting.keySet().stream().limit(window(line, rule)).toList())
                .toList();
        long wide = windows.stream().filter(turns -> turns.size() > AT_ONCE_MIN).count();
        long share = Math.max(AT_ONCE_MIN, AT_ONCE_SHARED / Math.max(1, wide));
        return windows.stream()
                .flatMap(turns -> turns.stream().limit(share))
                .filter(turn -> deadlines.isDue(turn.nanos))
                .map(turn -> rows.at(turn.row))
                .toList();
    }

    /** A message that the receiver keeps refusing while it accepts others does not count as retried. */
    private long window(Line line, WindowRule rule) {
        if (line.waiting.size() <= 1) {
            return 1;
        }
        var failed = line.waiting.entrySet().stream()
                .filter(one -> one.getValue().retry().attempts() > 0)
                .toList();
        long retried =
                failed.stream().filter(one -> one.getValue().refusals() <= 1).count();
        long overloadedAt = failed.stream()
                .max(Comparator.comparingLong(one -> one.getValue().deliveredBefore()))
                .map(newest -> rows.at(newest.getKey().row))
                .filter(Delivery::hasMetOverload)
                .map(Delivery::deliveredBefore)
                .orElse(0L);
        return rule.width(rows.at(line.waiting.firstKey().row).id().webhook(), retried, overloadedAt);
    }

    /** Returns some deliveries of the webhooks whose numbers pass {@code isRemoved}. */
    List<Delivery> orphans(LongPredicate isRemoved) {
        return lines.keySet().stream()
                .filter(isRemoved::test)
                .map(lines::get)
                .flatMap(line ->
                        Stream.concat(line.waiting.keySet().stream().map(Turn::row), line.ended.values().stream()))
                .limit(KEPT_MAX)
                .map(rows::at)
                .toList();
    }

    /** Returns some of the oldest finished deliveries of tenants that are short of memory. */
    List<Delivery> evictable(IntPredicate tenants) {
        return lines.values().stream()
                .map(Line::ended)
                .filter(ended -> ended.size() > KEPT_MIN)
                .filter(ended ->
                        tenants.test(rows.at(ended.firstEntry().getValue()).id().tenant()))
                .flatMap(ended -> ended.values().stream().limit(ended.size() - KEPT_MIN))
                .limit(KEPT_MAX)
                .map(rows::at)
                .toList();
    }

    /** Returns finished deliveries that exceed the retention count or age. */
    List<Delivery> surplus(Deadlines deadlines) {
        List<Delivery> surplus = new ArrayList<>();
        for (Line line : lines.values()) {
            if (!line.ended.isEmpty()) {
                Delivery oldest = rows.at(line.ended.firstEntry().getValue());
                boolean isOld = deadlines.isDue(oldest.retry().firstNanos() + KEPT_NANOS + 1);
                int tooMany = line.ended.size() - KEPT_MAX;
                line.ended.values().stream()
                        .limit(Math.max(isOld ? 1 : 0, tooMany))
                        .map(rows::at)
                        .forEach(surplus::add);
            }
        }
        return surplus;
    }

    /** The deliveries of a webhook with ids below {@code before}, the newest first. */
    List<Delivery> newest(long webhook, long before, int limit) {
        Line line = lines.getOrDefault(webhook, new Line(new TreeMap<>(), new TreeMap<>()));
        TreeMap<Long, Integer> all = new TreeMap<>(line.ended);
        line.waiting.forEach((turn, one) -> all.put(one.id().deliveryId(), turn.row));
        return all.headMap(before, false).descendingMap().values().stream()
                .limit(limit)
                .map(rows::at)
                .toList();
    }

    /** The pending deliveries of a webhook, whose texts are empty. */
    Collection<Delivery> pending(long webhook) {
        return lines.containsKey(webhook) ? lines.get(webhook).waiting.values() : List.of();
    }

    /** The time of the oldest event that is pending for a webhook. */
    Optional<Long> oldestNanos(long webhook) {
        return pending(webhook).stream().map(one -> one.news().timeNanos()).min(Long::compare);
    }
}
