package io.windlass.features.queue.external;

import io.windlass.base.wire.Hashes;
import io.windlass.features.queue.groups.NoteKeys;
import io.windlass.features.queue.http.Handout;
import io.windlass.features.queue.http.PollSource;
import io.windlass.features.queue.state.DeliverableRange;
import io.windlass.features.queue.state.Group;
import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.Broker.NamedPartition;
import io.windlass.kernel.spi.queue.KeyedValue;
import io.windlass.kernel.spi.queue.RemoteBroker.Session;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Reads the messages of a poll from a Kafka cluster; the group's progress is in the logs. */
record RemoteSource(Remote remote, Logs logs) implements PollSource {
    /**
     * The progress of a group in a lane.
     *
     * @param isNew whether it has none here, so that its offset in Kafka counts
     */
    private record Cursor(NamedPartition lane, Progress progress, boolean isNew) {}

    @Override
    public Step<Topics> readKeys(
            Assignment assignment,
            int log,
            int wanted,
            Consumer<List<NoteKeys.Window>> receiver,
            Function<Answer, Step<Topics>> then) {
        return then.apply(Remote.unsupported("share", "the order of keys"));
    }

    @Override
    public Step<Topics> collect(Assignment assignment, int log, Handout handout, Function<Answer, Step<Topics>> then) {
        return cursors(
                assignment,
                assignment.lanes().get(log),
                cursors -> remote.call(
                        kafka -> {
                            offer(kafka, assignment, cursors, handout);
                            return then.apply(Logs.DONE);
                        },
                        then));
    }

    @Override
    public Step<Topics> await(Assignment assignment, long waitNanos, Function<Boolean, Step<Topics>> then) {
        List<NamedPartition> lanes =
                assignment.lanes().values().stream().flatMap(List::stream).toList();
        return cursors(assignment, lanes, cursors -> await(cursors, assignment.nowNanos(), waitNanos, then));
    }

    private Step<Topics> await(
            List<Cursor> cursors, long nowNanos, long waitNanos, Function<Boolean, Step<Topics>> then) {
        if (waitNanos <= 0) {
            return then.apply(true);
        }
        Step<Topics> look =
                remote.call(kafka -> reaches(kafka, cursors, nowNanos).isEmpty()
                        ? await(cursors, nowNanos, waitNanos - Remote.PAUSE_NANOS, then)
                        : then.apply(false));
        return remote.pause(() -> look);
    }

    private Step<Topics> cursors(
            Assignment assignment, List<NamedPartition> lanes, Function<List<Cursor>, Step<Topics>> then) {
        return logs.lookUp(
                lanes,
                NamedPartition::topic,
                name -> new FindCursor(assignment.group(), name),
                found -> then.apply(found.stream().flatMap(Optional::stream).toList()));
    }

    private record FindCursor(Group group, NamedPartition name) implements RowLookup<Topics, Optional<Cursor>> {
        @Override
        public Optional<Cursor> read(Topics rows, Moment now) {
            return rows.lane(group.id().tenant(), name)
                    .map(lane -> rows.readers.progress(group, lane))
                    .map(found -> new Cursor(name, found, !rows.readers.progress.contains(found.id())));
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
        return all;
    }

    private static void offer(Session kafka, Assignment assignment, List<Cursor> cursors, Handout handout) {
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
        reaches.forEach(reach -> handout.skip(reach, starts.get(reach.name())));
        for (DeliverableRange reach : reaches) {
            if (handout.room() > 0) {
                offer(kafka, reach, handout);
            }
        }
    }

    /** Offers the messages up to the first gap in the offsets, or skips a gap at the start. */
    private static void offer(Session kafka, DeliverableRange reach, Handout handout) {
        var found = kafka.read(reach.name(), reach.from(), reach.to(), handout.room());
        List<KeyedValue> consecutive = new ArrayList<>();
        for (long at = reach.from(); found.messages().containsKey(at); at++) {
            consecutive.add(found.messages().get(at));
        }
        long gapEnd =
                found.messages().isEmpty() ? found.next() : found.messages().firstKey();
        handout.offer(reach, reach.from(), consecutive, gapEnd);
    }
}
