package io.windlass.features.queue.http;

import io.windlass.features.queue.groups.NoteKeys;
import io.windlass.features.queue.state.DeliverableRange;
import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.index.LaneIndex;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.membership.Sharing;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.features.queue.topics.MessageDecoder;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.KeyedValue;
import io.windlass.kernel.spi.queue.Unpacker;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Reads the messages of a poll from the logs. */
record LogSource(Unpacker unpacker) implements PollSource {
    @Override
    public Step<Topics, Answer> collect(Assignment assignment, int log, Handout handout) {
        return Plan.ask(Route.at(log), new Collect(unpacker, assignment, log, handout.left()).into(handout::receive));
    }

    @Override
    public Step<Topics, List<NoteKeys.Window>> readKeys(Assignment assignment, int log, int wanted) {
        return Plan.find(Route.at(log), new ReadKeys(unpacker, assignment, log, wanted))
                .map(windows -> windows.orElse(List.of()));
    }

    private record Collect(Unpacker unpacker, Assignment assignment, int log, Handout.Left left)
            implements Lookup<Topics, Handout.Offer> {
        @Override
        public Finding<Topics> ask(Topics rows, Moment now, Consumer<Handout.Offer> found) {
            if (Logs.areElsewhere(rows, assignment.group().id().tenant(), assignment.lanes().get(log).stream())) {
                return new Finding.Found<>(SharedTable.STALE);
            }
            List<DeliverableRange> all = reaches(rows, assignment, log, now, left.count());
            all.removeIf(
                    one -> assignment.sharing() == Sharing.KEYS && one.span().isEmpty());
            // The oldest message comes first, so that a busy lane does not starve the others.
            all.sort(DeliverableRange.BY_DUE_TIME.thenComparingLong(one -> arrival(rows, one)));
            return new LogSource(unpacker).read(rows, all, new Handout(left), found);
        }
    }

    static long arrival(Topics rows, DeliverableRange reach) {
        return rows.indexes.sequenceNear(rows.lane(reach.lane()).orElseThrow(), reach.from());
    }

    /**
     * The messages that are new or visible again; of those that wait for their key's turn, up to
     * {@code limit} a lane.
     */
    static List<DeliverableRange> reaches(Topics rows, Assignment assignment, int log, Moment now, int limit) {
        long time = Math.max(assignment.nowNanos(), now.timeNanos());
        List<DeliverableRange> all = new ArrayList<>();
        for (Broker.NamedPartition name : assignment.lanes().get(log)) {
            Optional<TopicPartition> lane = rows.lane(assignment.group().id().tenant(), name);
            if (lane.isPresent()
                    && !rows.transactions.isUnstable(
                            Progress.Id.of(assignment.group().id(), lane.get().id()))) {
                Progress progress = rows.readers.progress(assignment.group(), lane.get());
                List<DeliverableRange> some =
                        new ArrayList<>(DeliverableRange.of(name.topic(), progress, rows.stableEnd(lane.get()), time));
                if (assignment.sharing() == Sharing.KEYS
                        && some.removeIf(one -> one.span().isPresent())) {
                    all.addAll(rows.readers.keys(progress.id()).free(name.topic(), progress, time, limit));
                }
                all.addAll(some);
            }
        }
        return all;
    }

    /**
     * Copies the index of as many reaches as can fill the handout, and reads them on the worker.
     */
    private Finding<Topics> read(
            Topics rows, List<DeliverableRange> reaches, Handout handout, Consumer<Handout.Offer> found) {
        Map<DeliverableRange, LaneIndex> indexes = new LinkedHashMap<>();
        handout.bind(rows.incarnation());
        long room = handout.room();
        for (int i = 0; i < reaches.size() && room > 0; i++) {
            DeliverableRange reach = reaches.get(i);
            int count = (int) Math.min(room, reach.to() - reach.from());
            indexes.put(reach, rows.indexes.from(rows.lane(reach.lane()).orElseThrow(), reach.from(), count));
            room -= count;
        }
        if (indexes.isEmpty()) {
            return new Finding.Found<>(Logs.DONE);
        }
        return MessageDecoder.trace(unpacker, Handout.BYTES_WANTED, reader -> {
            indexes.forEach((reach, index) -> offer(reader, reach, index, handout));
            return later -> Lookup.done(found, handout.offered());
        });
    }

    private static void offer(MessageDecoder reader, DeliverableRange reach, LaneIndex index, Handout handout) {
        if (handout.room() == 0 || reader.isFull()) {
            return;
        }
        long[] next = {reach.from()};
        index.walk(reader.log(), reach.from(), place -> {
            long offset = next[0];
            long wanted = Math.min(handout.room(), reach.to() - offset);
            List<KeyedValue> contents = new ArrayList<>();
            long[] gapEnd = {-1};
            long reached = reader.read(place, offset, (at, content) -> {
                if (at != offset + contents.size()) {
                    gapEnd[0] = at;
                    return false;
                }
                return contents.add(content) && contents.size() < wanted;
            });
            long end = gapEnd[0] < 0 ? reached : gapEnd[0];
            if (end > offset) {
                next[0] = handout.offer(reach, offset, contents, end);
            }
            return next[0] == end && end < reach.to() && handout.room() > 0 && !reader.isFull();
        });
    }

    @Override
    public Step<Topics, Boolean> await(Assignment assignment, long waitNanos) {
        Map<Integer, Wait> waits = new TreeMap<>();
        assignment.lanes().keySet().forEach(log -> waits.put(log, new Wait(assignment, log, waitNanos)));
        return Plan.readEach(waits).map(Map::isEmpty);
    }

    /** Waits in one log for a message, or for a rebalance of the group. */
    private record Wait(Assignment assignment, int log, long waitNanos) implements Lookup<Topics, Boolean> {
        @Override
        public boolean mayWait() {
            return true;
        }

        @Override
        public Finding<Topics> ask(Topics rows, Moment now, Consumer<Boolean> hasNews) {
            Group group = rows.readers.group(assignment.group().id());
            boolean isRebalanced = !group.members().isEmpty()
                    && !group.state().equals(assignment.group().state());
            if (isRebalanced || !reaches(rows, assignment, log, now, 1).isEmpty()) {
                return Lookup.done(hasNews, true);
            }
            List<TopicPartition.Id> lanes = assignment.lanes().get(log).stream()
                    .flatMap(name -> rows.lane(group.id().tenant(), name).stream())
                    .map(TopicPartition::id)
                    .toList();
            Finding.News rebalance = rows.readers.arrivals.in(List.of(group.number()));
            // An acknowledgement can free the next message of a key, or make room for new ones.
            Finding.News move = rows.readers.moves.in(
                    lanes.stream().map(lane -> Progress.Id.of(group.id(), lane)).toList());
            return new Finding.Awaited<>(rows.arrivals.in(lanes).or(rebalance).or(move), waitNanos, Logs.DONE);
        }
    }
}
