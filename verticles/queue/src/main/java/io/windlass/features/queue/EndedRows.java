package io.windlass.features.queue;

import io.windlass.base.wire.Hashes;
import io.windlass.features.queue.groups.Acknowledge;
import io.windlass.features.queue.groups.ForgetLetters;
import io.windlass.features.queue.state.Delayed;
import io.windlass.features.queue.state.Deliveries;
import io.windlass.features.queue.state.Orphans;
import io.windlass.features.queue.state.Producer;
import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.Receipt;
import io.windlass.features.queue.state.SentId;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.topics.ArchiveSentIds;
import io.windlass.features.queue.topics.ForgetProducers;
import io.windlass.features.queue.topics.ForgetSentIds;
import io.windlass.features.queue.topics.RemoveOrphans;
import io.windlass.features.queue.workers.ExpireMessages;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the commands of one turn that free the rows of expired, purged and deleted things. */
final class EndedRows {
    /** The rows of one kind in one turn. */
    private static final int ROWS_MAX = 5_000;

    private static final int PROGRESS_SAMPLE = 32;

    /** Receipts name their topic, and so many fit into the smallest frame of the log. */
    private static final int RECEIPTS_MAX = 400;

    private final Topics rows;
    private final Deadlines deadlines;
    private final List<Command<Topics>> due = new ArrayList<>();

    private EndedRows(Topics rows, Deadlines deadlines) {
        this.rows = rows;
        this.deadlines = deadlines;
    }

    static List<Command<Topics>> due(Topics committed, Deadlines deadlines) {
        EndedRows ended = new EndedRows(committed, deadlines);
        ended.ofTopics();
        ended.ofGroups();
        committed.orphans.next(deadlines).map(RemoveOrphans::new).ifPresent(ended.due::add);
        return ended.due;
    }

    private void ofTopics() {
        add(rows.sentIdsByEnd.due(deadlines, ROWS_MAX), SentId::id, ForgetSentIds::new);
        Deadlines idle = deadlines.delayedBy(ForgetProducers.IDLE_NANOS);
        add(rows.producersByUse.due(idle, ROWS_MAX), Producer::id, ForgetProducers::new);
        List<Delayed> obsolete = rows.schedule.obsolete(ROWS_MAX);
        Stream.concat(
                        obsolete.stream().flatMap(one -> one.sentId().stream()),
                        rows.messageIds.delivered(Deliveries.BATCH_MAX).stream().map(SentId::id))
                .collect(Collectors.groupingBy(SentId.Id::topic, LinkedHashMap::new, Collectors.toList()))
                .forEach((topic, ids) -> add(ids, id -> id, some -> release(topic, some)));
        add(obsolete, Delayed::id, ids -> removal(List.of(), ids));
    }

    private Command<Topics> release(int topic, List<SentId.Id> ids) {
        Optional<Topic> found = rows.numbered(topic);
        return found.isPresent() ? new ArchiveSentIds(found.get().id(), ids) : removal(ids, List.of());
    }

    private static RemoveOrphans removal(List<SentId.Id> ids, List<Delayed.Id> delayed) {
        return new RemoveOrphans(new Orphans(ids, delayed, List.of(), List.of(), List.of()));
    }

    private void ofGroups() {
        due.addAll(ExpireMessages.due(rows, rows.deliveries.open.lanes(), deadlines, ROWS_MAX / Deliveries.BATCH_MAX));
        add(rows.deliveries.letters.expired(deadlines.byAge(), ROWS_MAX), id -> id, ForgetLetters::new);
        add(rows.deliveries.letters.obsolete(any -> true, ROWS_MAX), id -> id, ForgetLetters::new);
        rows.readers.progress.sample(Hashes.mix(deadlines.nowNanos()), PROGRESS_SAMPLE).stream()
                .filter(progress -> !progress.spans().isEmpty())
                .flatMap(progress ->
                        rows.numbered(progress.id().topic()).map(topic -> closing(topic, progress)).stream())
                .filter(ack -> !ack.receipts().isEmpty())
                .findFirst()
                .ifPresent(due::add);
    }

    /** Closes the messages of spans that their lane no longer has, and that no member works on. */
    private Acknowledge closing(Topic topic, Progress progress) {
        int partition = progress.id().partition();
        long start = rows.lane(topic, partition).start();
        List<Receipt> gone = progress.spans().stream()
                .filter(span -> span.from() < start)
                .filter(span ->
                        rows.readers.spans.holder(progress, span) == 0 || deadlines.isDue(span.visibleAtNanos()))
                .flatMap(span -> span.offsets()
                        .mapToObj(offset -> new Receipt(topic.id().topic(), partition, offset, span.deliveries())))
                .filter(receipt -> receipt.offset() < start)
                .limit(RECEIPTS_MAX)
                .toList();
        return new Acknowledge(new Group.Id(topic.id().tenant(), progress.group()), gone, true, 0, "");
    }

    /** Adds commands for the keys of the {@code ended} rows. */
    private <R, K> void add(List<R> ended, Function<R, K> key, Function<List<K>, Command<Topics>> command) {
        for (int from = 0; from < ended.size(); from += Deliveries.BATCH_MAX) {
            List<R> some = ended.subList(from, Math.min(ended.size(), from + Deliveries.BATCH_MAX));
            due.add(command.apply(some.stream().map(key).toList()));
        }
    }
}
