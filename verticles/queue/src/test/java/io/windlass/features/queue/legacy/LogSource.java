package io.windlass.features.queue.legacy;

import io.windlass.features.queue.http.PollRound;
import io.windlass.features.queue.state.DeliverableRange;
import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.index.LaneIndex;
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
import io.windlass.kernel.spi.queue.Unpacker;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Reads the messages of a poll from the logs. */
public record LogSource(Unpacker unpacker) implements PollSource {
    /** The batches in memory that a poll looks at in one reach. */
    private static final int BATCHES_MAX = 4_096;

    @Override
    public Step<Topics, Answer> collect(PollRound assignment, int log, Handout handout) {
        return Plan.ask(Route.at(log), new Collect(unpacker, assignment, log, handout.left()).into(handout::receive));
    }

    @Override
    public Step<Topics, List<NoteKeys.Window>> readKeys(PollRound assignment, int log, int wanted) {
        return Plan.find(Route.at(log), new ReadKeys(unpacker, assignment, log, wanted))
                .map(windows -> windows.orElse(List.of()));
    }

    private record Collect(Unpacker unpacker, PollRound assignment, int log, Handout.Left left)
            implements Lookup<Topics, Handout.Offer> {
        @Override
        public Finding<Topics> ask(Topics rows, Moment now, Consumer<Handout.Offer> found) {
            if (Logs.areElsewhere(rows, assignment.group().id().tenant(), assignment.lanes().get(log).stream())) {
                return new Finding.Found<>(SharedTable.STALE);
            }
            List<DeliverableRange> all = reaches(rows, assignment, log, now);
            all.removeIf(
                    one -> assignment.sharing() == Sharing.KEYS && one.span().isEmpty());
            Handout handout = new Handout(left);
            // The oldest message comes first, so that a busy lane does not starve the others.
            all.sort(DeliverableRange.BY_DUE_TIME.thenComparingLong(one -> arrival(rows, one)));
            return new LogSource(unpacker).read(rows, DeliverableRange.inOrder(all), handout, found);
        }
    }

    static long arrival(Topics rows, DeliverableRange reach) {
        return rows.indexes.sequenceNear(rows.lane(reach.lane()).orElseThrow(), reach.from());
    }

    /** The messages that the member may be given in one log. */
    static List<DeliverableRange> reaches(Topics rows, PollRound assignment, int log, Moment now) {
        long time = Math.max(assignment.nowNanos(), now.timeNanos());
        List<DeliverableRange> all = new ArrayList<>();
        for (Broker.NamedPartition name : assignment.lanes().get(log)) {
            Optional<TopicPartition> lane = rows.lane(assignment.group().id().tenant(), name);
            if (lane.isPresent()
                    && !rows.transactions.isUnstable(
                            Progress.Id.of(assignment.group().id(), lane.get().id()))) {
                Progress progress = rows.readers.spans.polled(assignment.group(), lane.get(), assignment.sharing());
                all.addAll(rows.readers.spans.deliverable(
                        name.topic(),
                        progress,
                        rows.stableEnd(lane.get()),
                        assignment.sharing(),
                        assignment.holder(),
                        time));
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
        // Every other offset can be a marker.
        long room = 2L * handout.room();
        for (int i = 0; i < reaches.size() && room > 0; i++) {
            DeliverableRange reach = reaches.get(i);
            int count = (int) Math.min(BATCHES_MAX, reach.to() - reach.from());
            indexes.put(reach, rows.indexes.from(rows.lane(reach.lane()).orElseThrow(), reach.from(), count));
            room -= count;
        }
        if (indexes.isEmpty()) {
            return new Finding.Found<>(Logs.DONE);
        }
        return MessageDecoder.trace(unpacker, Handout.BYTES_WANTED, reader -> {
            for (var one : indexes.entrySet()) {
                if (!handout.offer(
                        one.getKey(),
                        visitor -> reader.read(
                                one.getValue(),
                                one.getKey().topic(),
                                one.getKey().from(),
                                visitor))) {
                    break;
                }
            }
            return later -> Lookup.done(found, handout.offered());
        });
    }
}
