package io.windlass.features.queue.state;

import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.membership.Sharing;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.record.SortedRecords;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.TableSource;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.LongStream;

/**
 * The open messages as formats 2 to 4 keep them: in the spans of a {@link Progress}, in {@link OpenKeys}, and in rows
 * without a stage. A lane keeps this form until its first poll in format 5, see {@link #convert}.
 */
public final class Spans {
    public final Records<Progress.Id, OpenKeys> openKeys;
    public final SortedRecords<Progress> byDeath;

    private final Records<Progress.Id, Progress> progress;
    private final Topics topics;

    Spans(TableSource source, Records<Progress.Id, Progress> progress, Topics topics) {
        this.topics = topics;
        this.progress = progress;
        this.openKeys = OpenKeys.ROWS.in(source);
        this.byDeath = progress.sortedBy(Progress::deadAtNanos);
    }

    /** Whether a lane has something to {@link #convert}. */
    public boolean existIn(Progress.Id id) {
        return !topics.deliveries.open.isPolled(id)
                && progress.find(id)
                        .filter(found -> !found.spans().isEmpty() || openKeys.contains(id))
                        .isPresent();
    }

    /** Moves the open messages of a lane into their rows. They keep their receipts, attempts and times. */
    public void convert(Progress.Id id, long nowNanos) {
        Progress before = progress.get(id).disjoint();
        OpenKeys keys = keys(before);
        Map<Long, Long> hashes = keys.byOffset();
        for (Span span : before.spans()) {
            span.offsets()
                    .forEach(offset -> topics.deliveries.open.put(
                            staged(id.at(offset), span, hashes.getOrDefault(offset, Keyed.NO_KEY), nowNanos)));
        }
        for (Keyed first : keys.backlogs()) {
            long offsets = before.next() - first.offset();
            topics.deliveries.open.backlogs.put(
                    new Backlog(new Backlog.Id(id, first.hash()), first.offset(), offsets, offsets));
        }
        openKeys.removeIfPresent(id);
        topics.deliveries.open.advance(before.without(before.spans()), before.next());
    }

    private Delivery staged(Delivery.Id id, Span span, long key, long nowNanos) {
        // Format 3 has no row, and the number of the topic in its receipts.
        DeadLetter old = topics.deliveries.alive(id).orElseGet(() -> row(id, key, id.topic(), 0));
        Delivery.Stage timed = old.holder() == 0 ? Delivery.Stage.DELAYED : Delivery.Stage.OUT;
        return new Delivery(
                id,
                span.isVisible(nowNanos) ? Delivery.Stage.WAITING : timed,
                new Delivery.Attempt(
                        span.deliveries(), old.receipt(), old.holder(), span.visibleAtNanos(), span.isLast()),
                0,
                key,
                span.isBack(),
                Optional.empty());
    }

    /** Creates the row that format 4 keeps beside a span. */
    public static DeadLetter row(Delivery.Id id, long key, int receipt, long holder) {
        return new DeadLetter(
                id, 0, "", 0, "", 0, 0, key, receipt, holder, 0, Optional.empty(), false, false, Optional.empty());
    }

    /** The span that has a message open after so many deliveries. */
    public Optional<Span> find(Delivery.Id id, int deliveries) {
        return progress.find(id.progress()).flatMap(found -> found.open(id.offset(), deliveries));
    }

    public void ack(Delivery.Id id, int deliveries) {
        close(id);
        replace(id, deliveries, one -> Optional.empty());
    }

    public void nack(Delivery.Id id, int deliveries, long delayNanos, String reason, Moment moment) {
        if (find(id, deliveries).orElseThrow().isLast()) {
            topics.deliveries.bury(progress.get(id.progress()), id.offset(), deliveries, reason, moment);
            replace(id, deliveries, one -> Optional.empty());
        } else {
            topics.deliveries.alive(id).ifPresent(this::release);
            replace(id, deliveries, one -> Optional.of(one.visibleAt(moment.timeNanos() + delayNanos)));
        }
    }

    public void extend(Delivery.Id id, int deliveries, long untilNanos) {
        replace(id, deliveries, one -> Optional.of(one.visibleAt(Math.max(one.visibleAtNanos(), untilNanos))));
    }

    public void redrive(List<Delivery.Id> letters) {
        Map<Progress.Id, Progress> changed = new LinkedHashMap<>();
        for (Delivery.Id id : letters) {
            Progress before = progress.get(id.progress());
            if (topics.deliveries.isRevised() && id.offset() < before.next()) {
                release(topics.deliveries.dead(id).orElseThrow());
            } else {
                topics.deliveries.remove(id);
            }
            Progress after = before.and(Span.of(id.offset(), id.offset() + 1, true));
            progress.put(after);
            changed.put(after.id(), after);
        }
        changed.values().forEach(this::advance);
    }

    private void replace(Delivery.Id id, int deliveries, Function<Span, Optional<Span>> change) {
        Progress before = progress.get(id.progress());
        long offset = id.offset();
        Span span = before.open(offset, deliveries).orElseThrow();
        progress.put(before.replaced(offset, offset + 1, span, change.apply(span.between(offset, offset + 1))));
    }

    private void release(DeadLetter held) {
        topics.deliveries.letterRows.put(row(held.id(), held.key(), held.receipt(), 0));
    }

    private void close(Delivery.Id id) {
        topics.deliveries.alive(id).ifPresent(row -> topics.deliveries.remove(id));
    }

    /** The offsets since the start of the oldest backlog. */
    long backlogged(Progress of) {
        return of.next()
                - keptKeys(of).backlogs().stream()
                        .mapToLong(Keyed::offset)
                        .min()
                        .orElse(of.next());
    }

    /** The keys of the open messages of a progress, and its backlogs. */
    public OpenKeys keys(Progress of) {
        return keptKeys(of).with(List.of(), of, topics.deliveries);
    }

    private OpenKeys keptKeys(Progress of) {
        return openKeys.find(of.id())
                .map(keys -> keys.within(
                        topics.lane(of.id().lane()).map(TopicPartition::start).orElse(0L), of.next()))
                .orElseGet(() -> new OpenKeys(of.id(), List.of(), List.of()));
    }

    /** Removes a progress, which must exist. */
    void forget(Progress.Id id) {
        closeOthers(id, LongStream.empty());
        progress.remove(id);
        openKeys.removeIfPresent(id);
    }

    /** Stores a progress, and removes the rows of the messages that it no longer has open. */
    public void advance(Progress changed) {
        Progress after = topics.deliveries.isRevised() ? changed.disjoint() : changed;
        closeOthers(after.id(), after.offsets());
        progress.put(after);
    }

    /** Stores a progress whose offset was set. */
    void reset(Progress changed) {
        if (topics.deliveries.isRevised()) {
            openKeys.removeIfPresent(changed.id());
        }
        advance(changed);
    }

    private void closeOthers(Progress.Id id, LongStream ascending) {
        long[] open = ascending.toArray();
        progress.find(id)
                .ifPresent(before -> before.offsets()
                        .filter(offset -> Arrays.binarySearch(open, offset) < 0)
                        .mapToObj(id::at)
                        .forEach(this::close));
    }

    /** Returns a copy whose committed offset is not beyond any backlog. */
    Progress shown(Progress of) {
        return of.committedUpTo(
                keptKeys(of).backlogs().stream().mapToLong(Keyed::offset).min().orElse(Long.MAX_VALUE));
    }

    /** The progress from which a poll goes on. A group that no longer shares by key goes back to its backlogs. */
    public Progress polled(Group group, TopicPartition lane, Sharing share) {
        Progress found = topics.readers.progress(group.id(), lane);
        boolean goesOn = share == Sharing.KEYS || keptKeys(found).backlogs().isEmpty();
        return (goesOn ? found : found.from(shown(found).committed(), found.note())).disjoint();
    }

    /**
     * The messages below {@code end} that a member may be given of one lane. By key, a range without a span has to be
     * opened first.
     */
    public List<DeliverableRange> deliverable(
            String topic, Progress of, long end, Sharing share, long holder, long nowNanos) {
        if (share == Sharing.PARTITIONS && isHeld(of, holder, nowNanos)) {
            return List.of();
        }
        List<DeliverableRange> all = DeliverableRange.of(topic, of, end, nowNanos);
        if (share == Sharing.KEYS) {
            OpenKeys keys = keys(of);
            OptionalLong drained = keys.drained();
            all.removeIf(one -> one.span().isPresent() || drained.isPresent());
            drained.ifPresent(
                    from -> all.add(new DeliverableRange(topic, of.id().lane(), from, of.next(), Optional.empty())));
            all.addAll(keys.free(topic, of, nowNanos));
        }
        return all;
    }

    /** The holder of a span, which one poll has taken. */
    public long holder(Progress progress, Span span) {
        return topics.deliveries
                .alive(progress.id().at(span.from()))
                .map(DeadLetter::holder)
                .orElse(0L);
    }

    /** Whether another member still works on messages of a partition, which its successor must not overtake. */
    public boolean isHeld(Progress progress, long successor, long nowNanos) {
        return progress.spans().stream()
                .filter(span -> span.visibleAtNanos() > nowNanos)
                .mapToLong(span -> holder(progress, span))
                .anyMatch(other -> other != 0 && other != successor);
    }
}
