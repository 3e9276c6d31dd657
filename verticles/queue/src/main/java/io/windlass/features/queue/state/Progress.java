package io.windlass.features.queue.state;

import io.windlass.base.wire.Id128;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.record.RecordTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * The progress of a group in a partition of a topic. From format 5 on it is a position alone, and {@link OpenMessages}
 * hold the committed offset back. Earlier formats have {@link Spans}:
 *
 * <pre>
 *   |  read  | open spans with acknowledged messages between them |  new ones
 *            committed                                            next
 * </pre>
 *
 * @param group the name of the group
 * @param committed the committed offset; all earlier messages are done
 * @param next the first offset that no poll has delivered
 * @param note the metadata committed with the offset
 * @param deadAtNanos the earliest time at which an unacknowledged span is dead-lettered
 * @param spans the open (unacknowledged) spans
 */
public record Progress(
        Id id, String group, long committed, long next, String note, long deadAtNanos, List<Span> spans) {
    static final RecordTable<Id, Progress> ROWS = RecordTable.of("group-progress", Id.class, Progress.class);

    /**
     * New messages are delivered only while fewer than this many are unacknowledged. One poll adds
     * at most as many again, so the row fits even with one span per message.
     */
    private static final int OPEN_MAX = 1_000;

    /** Identifies the progress by group ({@link Group.Id#code}) and lane. */
    public record Id(Id128 group, int topic, int partition) {
        public static Id of(Group.Id group, TopicPartition.Id lane) {
            return new Id(group.code(), lane.topic(), lane.partition());
        }

        public Delivery.Id at(long offset) {
            return new Delivery.Id(group, topic, partition, offset);
        }

        public TopicPartition.Id lane() {
            return new TopicPartition.Id(topic, partition);
        }
    }

    /** Creates the progress of a group that starts at {@code offset}. */
    static Progress at(Group.Id group, TopicPartition.Id lane, long offset) {
        return new Progress(Id.of(group, lane), group.group(), offset, offset, "", Long.MAX_VALUE, List.of());
    }

    /** Returns a copy positioned at {@code offset}. Only redriven dead letters stay open. */
    public Progress from(long offset, String otherNote) {
        List<Span> back = spans.stream().filter(Span::isBack).toList();
        return new Progress(id, group, offset, offset, otherNote, deadAtNanos, back).with(offset, back);
    }

    /**
     * Returns a copy after a commit by a client of Kafka. A negative offset is shown as it was;
     * members by HTTP go on at the end for -1, and otherwise at the start.
     */
    public Progress committing(long offset, String otherNote, TopicPartition lane) {
        Progress moved = from(offset >= 0 ? offset : offset == -1 ? lane.end() : lane.start(), otherNote);
        return offset >= 0
                ? moved
                : new Progress(id, group, offset, moved.next, otherNote, moved.deadAtNanos, moved.spans);
    }

    /** The committed offset, or the position if a negative one was committed. */
    public long done() {
        return committed < 0 ? next : committed;
    }

    /** The open messages that the committed offset has passed. */
    public LongStream redriven() {
        return offsets().filter(offset -> offset < done());
    }

    /** The first offset that the group has yet to finish. */
    public long oldest() {
        return redriven().min().orElse(done());
    }

    /** The number of further messages that may be unacknowledged. */
    public int room() {
        return (int) Math.max(0, OPEN_MAX - openCount());
    }

    public long openCount() {
        return spans.stream().mapToLong(Span::count).sum();
    }

    /** The offsets of the open messages. */
    LongStream offsets() {
        return spans.stream().flatMapToLong(Span::offsets);
    }

    /** Returns a copy whose spans are in order, and have no message twice and none that will come as a new one. */
    public Progress disjoint() {
        List<Span> parts = new ArrayList<>();
        long end = 0;
        for (Span span :
                spans.stream().sorted(Comparator.comparingLong(Span::from)).toList()) {
            Span part = span.between(Math.max(end, span.from()), Math.min(next, span.to()));
            if (part.count() > 0) {
                parts.add(part);
                end = part.to();
            }
        }
        return with(next, parts).committedUpTo(committed);
    }

    Progress committedUpTo(long limit) {
        return new Progress(id, group, Math.min(committed, limit), next, note, deadAtNanos, spans);
    }

    /**
     * Returns a copy in which {@code messages}, in the order of their offsets, are open in the state of {@code like}.
     */
    public Progress opening(List<Keyed> messages, Span like) {
        List<Span> more = new ArrayList<>(spans);
        int first = 0;
        for (int i = 0; i < messages.size(); i++) {
            long end = messages.get(i).offset() + 1;
            if (i + 1 == messages.size() || messages.get(i + 1).offset() > end) {
                more.add(like.between(messages.get(first).offset(), end));
                first = i + 1;
            }
        }
        return with(next, more);
    }

    /** Drops the expired messages before {@code start}. */
    Progress since(long start) {
        if (spans.stream().noneMatch(span -> span.from() < start) && next >= start) {
            return this;
        }
        List<Span> left = spans.stream()
                .filter(span -> span.to() > start)
                .map(span -> span.between(Math.max(start, span.from()), span.to()))
                .toList();
        return with(Math.max(next, start), left);
    }

    /**
     * Records a delivery of new messages up to {@code end}; an empty {@code span} means auto-ack.
     */
    public Progress given(long end, Optional<Span> span) {
        return span.map(this::and).orElse(this).with(end);
    }

    /** Returns a copy with {@code span} added. */
    public Progress and(Span span) {
        List<Span> more = new ArrayList<>(spans);
        more.add(span);
        return with(next, more);
    }

    /**
     * Finds the open span that contains {@code offset} and has the delivery count {@code
     * deliveries}.
     */
    public Optional<Span> open(long offset, int deliveries) {
        return spans.stream()
                .filter(one -> one.contains(offset) && one.deliveries() == deliveries)
                .findFirst();
    }

    /** Records a delivery of {@code portion}, which {@code by} keeps open. */
    public Progress taken(Portion portion, Optional<Span> by) {
        if (portion.isNew()) {
            return given(portion.to(), by);
        }
        Span old = open(portion.from(), portion.deliveries()).orElseThrow();
        return replaced(portion.from(), portion.to(), old, by);
    }

    /**
     * Replaces the offsets {@code [from, to)} of {@code old} with {@code by}, or removes them if
     * {@code by} is empty.
     */
    public Progress replaced(long from, long to, Span old, Optional<Span> by) {
        List<Span> others = new ArrayList<>();
        for (Span span : spans) {
            if (!span.equals(old)) {
                others.add(span);
                continue;
            }
            if (span.from() < from) {
                others.add(span.between(span.from(), from));
            }
            by.ifPresent(others::add);
            if (to < span.to()) {
                others.add(span.between(to, span.to()));
            }
        }
        return with(next, others);
    }

    /** Returns a copy without the spans in {@code gone}. */
    public Progress without(List<Span> gone) {
        return with(next, spans.stream().filter(span -> !gone.contains(span)).toList());
    }

    private Progress with(long end) {
        return with(end, spans);
    }

    private Progress with(long end, List<Span> others) {
        long done = end;
        long dead = Long.MAX_VALUE;
        for (Span span : others) {
            done = span.isBack() ? done : Math.min(done, span.from());
            dead = span.isLast() ? Math.min(dead, span.visibleAtNanos()) : dead;
        }
        return new Progress(id, group, done, end, note, dead, List.copyOf(others));
    }
}
