package io.windlass.features.queue.external;

import io.windlass.base.wire.Hashes;
import io.windlass.features.queue.http.PollRound;
import io.windlass.features.queue.legacy.Handout;
import io.windlass.features.queue.legacy.NoteKeys;
import io.windlass.features.queue.legacy.PollSource;
import io.windlass.features.queue.state.DeliverableRange;
import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.membership.Sharing;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.Broker.NamedPartition;
import io.windlass.kernel.spi.queue.RemoteBroker.Session;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the messages of a poll in format 4 from a Kafka cluster; the group's progress is in the logs. */
record RemoteSource(Remote remote, Logs logs) implements PollSource {
    /**
     * The progress of a group in a lane.
     *
     * @param isNew whether it has none here, so that its offset in Kafka counts
     */
    private record Cursor(
            NamedPartition lane,
            Progress progress,
            boolean isNew,
            @Since(4) int incarnation) {}

    @Override
    public Step<Topics, List<NoteKeys.Window>> readKeys(PollRound assignment, int log, int wanted) {
        return Plan.refuse(Remote.unsupported("share", "the order of keys"));
    }

    @Override
    public Step<Topics, Answer> collect(PollRound assignment, int log, Handout handout) {
        return cursors(assignment, assignment.lanes().get(log))
                .then(cursors -> remote.call(kafka -> {
                    offer(kafka, assignment, cursors, handout);
                    return Plan.done(Plan.OK);
                }));
    }

    @Override
    public Step<Topics, Boolean> await(PollRound assignment, long waitNanos) {
        List<NamedPartition> lanes =
                assignment.lanes().values().stream().flatMap(List::stream).toList();
        return cursors(assignment, lanes).then(cursors -> await(cursors, assignment.nowNanos(), waitNanos));
    }

    private Step<Topics, Boolean> await(List<Cursor> cursors, long nowNanos, long waitNanos) {
        if (waitNanos <= 0) {
            return Plan.done(true);
        }
        Step<Topics, Boolean> look =
                remote.call(kafka -> reaches(kafka, cursors, nowNanos).isEmpty()
                        ? await(cursors, nowNanos, waitNanos - Remote.PAUSE_NANOS)
                        : Plan.done(false));
        return remote.pause().then(() -> look);
    }

    private Step<Topics, List<Cursor>> cursors(PollRound assignment, List<NamedPartition> lanes) {
        return logs.lookUp(
                        lanes,
                        NamedPartition::topic,
                        name -> new FindCursor(
                                assignment.group(),
                                name,
                                Optional.of(assignment.holder())
                                        .filter(any -> assignment.sharing() == Sharing.PARTITIONS),
                                assignment.nowNanos()))
                .map(found -> found.stream().flatMap(Optional::stream).toList());
    }

    private record FindCursor(
            Group group,
            NamedPartition name,
            @Since(4) Optional<Long> successor,
            @Since(4) long nowNanos) implements RowLookup<Topics, Optional<Cursor>> {
        @Override
        public Optional<Cursor> read(Topics rows, Moment now) {
            return rows.lane(group.id().tenant(), name)
                    .map(lane -> rows.readers.spans.polled(group, lane, Sharing.MESSAGES))
                    .filter(found ->
                            successor.isEmpty() || !rows.readers.spans.isHeld(found, successor.get(), nowNanos))
                    .map(found ->
                            new Cursor(name, found, !rows.readers.progress.contains(found.id()), rows.incarnation()));
        }
    }

    private static List<DeliverableRange> reaches(Session kafka, List<Cursor> cursors, long nowNanos) {
        Map<NamedPartition, Long> ends =
                Remote.ends(kafka, cursors.stream().map(Cursor::lane).toList());
        List<DeliverableRange> all = new ArrayList<>();
        for (Cursor cursor : cursors) {
            if (ends.containsKey(cursor.lane)) {
                all.addAll(DeliverableRange.of(cursor.lane.topic(), cursor.progress, ends.get(cursor.lane), nowNanos));
            }
        }
        // Polls begin with different lanes, so that a busy one does not starve the others.
        Collections.rotate(all, (int) Hashes.mix(nowNanos));
        all.sort(DeliverableRange.BY_DUE_TIME);
        return DeliverableRange.inOrder(all);
    }

    private static void offer(Session kafka, PollRound assignment, List<Cursor> cursors, Handout handout) {
        List<DeliverableRange> reaches = reaches(kafka, cursors, assignment.nowNanos());
        Map<NamedPartition, Long> starts = new HashMap<>(
                kafka.offsets(reaches.stream().map(DeliverableRange::name).toList(), Broker.EARLIEST));
        List<NamedPartition> unread = cursors.stream()
                .filter(Cursor::isNew)
                .map(Cursor::lane)
                .filter(starts::containsKey)
                .toList();
        if (!unread.isEmpty()) {
            Map<NamedPartition, Long> committed =
                    kafka.committed(assignment.group().id().group());
            unread.forEach(lane -> starts.merge(lane, committed.getOrDefault(lane, 0L), Math::max));
        }
        cursors.forEach(cursor -> handout.bind(cursor.incarnation));
        reaches.forEach(reach -> handout.cover(reach, starts.get(reach.name()), List.of()));
        for (DeliverableRange reach : reaches) {
            if (handout.room() == 0
                    || !handout.offer(
                            reach,
                            visitor -> RemoteStore.visit(
                                    kafka.read(reach.name(), reach.from(), reach.to(), handout.room()), visitor))) {
                return;
            }
        }
    }
}
