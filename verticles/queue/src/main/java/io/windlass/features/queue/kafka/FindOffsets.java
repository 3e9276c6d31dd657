package io.windlass.features.queue.kafka;

import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.features.queue.topics.TimeSearch;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.Unpacker;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Finds offsets by time in the topics of one log. */
record FindOffsets(Unpacker unpacker, int tenant, List<Broker.TimedOffset> wanted)
        implements Lookup<Topics, List<Broker.TimedOffset>> {
    /** Asks the logs of the wanted partitions; the results have the order of {@code wanted}. */
    static Step<Topics, Answer> inAll(
            Unpacker unpacker,
            Logs logs,
            List<Broker.TimedOffset> wanted,
            Consumer<List<Broker.TimedOffset>> receiver) {
        Map<Integer, FindOffsets> questions = new TreeMap<>();
        logs.split(wanted, Broker.TimedOffset::lane)
                .forEach((log, part) -> questions.put(log, new FindOffsets(unpacker, logs.tenant(), part)));
        return Plan.readEach(questions)
                .then(found ->
                        Logs.tell(receiver, Logs.merge(found, wanted.stream().map(one -> logs.of(one.lane())))));
    }

    @Override
    public Finding<Topics> ask(Topics committed, Moment now, Consumer<List<Broker.TimedOffset>> found) {
        if (Logs.areElsewhere(committed, tenant, wanted.stream().map(Broker.TimedOffset::lane))) {
            return new Finding.Found<>(SharedTable.STALE);
        }
        return rest(committed, List.of(), found);
    }

    /** Finds the offsets that come after those in {@code known}. */
    private Finding<Topics> rest(
            Topics rows, List<Broker.TimedOffset> known, Consumer<List<Broker.TimedOffset>> found) {
        List<Broker.TimedOffset> all = new ArrayList<>(known);
        for (Broker.TimedOffset one : wanted.subList(known.size(), wanted.size())) {
            Optional<TopicPartition> lane = rows.lane(tenant, one.lane());
            if (lane.isEmpty()) {
                all.add(new Broker.TimedOffset(
                        one.lane(), -1, -1, Optional.of(QueueRejection.PARTITION_NOT_FOUND.code())));
            } else if (one.timeMillis() == Broker.EARLIEST || one.timeMillis() == Broker.LATEST) {
                all.add(at(
                        one,
                        -1,
                        one.timeMillis() == Broker.EARLIEST
                                ? lane.get().start()
                                : lane.get().end()));
            } else if (one.timeMillis() == Broker.STABLE) {
                all.add(at(one, -1, rows.stableEnd(lane.get())));
            } else {
                TimeSearch.Ending then = (later, hit) -> {
                    Broker.TimedOffset result = hit.map(first -> at(one, first.timeMillis(), first.offset()))
                            .orElseGet(() -> at(one, -1, -1));
                    return rest(
                            later,
                            Stream.concat(all.stream(), Stream.of(result)).toList(),
                            found);
                };
                return one.timeMillis() == Broker.HIGHEST
                        ? TimeSearch.highest(rows, unpacker, lane.get(), then)
                        : new TimeSearch(unpacker, lane.get().id(), Math.max(0, one.timeMillis()), then).from(rows, 0);
            }
        }
        return Lookup.done(found, all);
    }

    private static Broker.TimedOffset at(Broker.TimedOffset one, long timeMillis, long offset) {
        return new Broker.TimedOffset(one.lane(), timeMillis, offset, Optional.empty());
    }
}
