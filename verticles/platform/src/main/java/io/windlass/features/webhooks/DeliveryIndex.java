package io.windlass.features.webhooks;

import io.windlass.kernel.record.RecordFollower;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.rule.Deadlines;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Indexes the committed deliveries per webhook, so that an unresponsive webhook delays no other.
 */
final class DeliveryIndex implements RecordFollower<Delivery> {
    /** The maximum number of concurrent deliveries per webhook. */
    private static final int AT_ONCE = 4;

    /** The maximum number of finished deliveries kept per webhook. */
    private static final int KEPT_MAX = 1_000;

    private static final long KEPT_NANOS = 7 * 86_400_000_000_000L;
    private static final int ENTRY_BYTES = 400;

    private final Records<Delivery.Id, Delivery> rows;
    private final Map<Long, Line> lines = new TreeMap<>();
    private int count;

    /** The rows of one webhook: pending ones without their texts by due time, finished ones by id. */
    private record Line(TreeMap<Turn, Delivery> waiting, TreeMap<Long, Integer> ended) {}

    private record Turn(long nanos, long id, int row) implements Comparable<Turn> {
        @Override
        public int compareTo(Turn other) {
            int byTime = Long.compare(nanos, other.nanos);
            return byTime != 0 ? byTime : Long.compare(id, other.id);
        }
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
        count++;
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
        count--;
    }

    @Override
    public long memoryBytes() {
        return (long) count * ENTRY_BYTES;
    }

    /** Returns the due deliveries, at most {@link #AT_ONCE} per webhook. */
    List<Delivery> due(Deadlines deadlines) {
        return lines.values().stream()
                .flatMap(line -> line.waiting.keySet().stream().limit(AT_ONCE))
                .filter(turn -> deadlines.isDue(turn.nanos))
                .map(turn -> rows.at(turn.row))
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
