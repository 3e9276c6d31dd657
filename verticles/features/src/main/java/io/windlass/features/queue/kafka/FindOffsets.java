package io.windlass.features.queue.kafka;

import io.windlass.features.queue.state.BatchLocation;
import io.windlass.features.queue.state.IndexNode;
import io.windlass.features.queue.state.LaneIndex;
import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.TopicPartition;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.topics.QueueLog;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.spi.queue.Broker;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** Finds offsets by time in the topics of one log. */
record FindOffsets(int tenant, List<Broker.TimedOffset> wanted)
        implements Lookup<Topics, List<Broker.TimedOffset>> {
    /** Asks the logs of the wanted partitions; the results have the order of {@code wanted}. */
    static Plan.Step<Topics> inAll(
            Logs logs,
            List<Broker.TimedOffset> wanted,
            Consumer<List<Broker.TimedOffset>> receiver) {
        Map<Integer, FindOffsets> questions = new TreeMap<>();
        logs.split(wanted, Broker.TimedOffset::lane)
                .forEach((log, part) -> questions.put(log, new FindOffsets(logs.tenant(), part)));
        return Logs.ask(
                questions,
                found ->
                        Logs.tell(
                                receiver,
                                Logs.merge(
                                        found, wanted.stream().map(one -> logs.of(one.lane())))));
    }

    @Override
    public Finding<Topics> ask(
            Topics committed, Moment now, Consumer<List<Broker.TimedOffset>> found) {
        if (Logs.areElsewhere(committed, tenant, wanted.stream().map(Broker.TimedOffset::lane))) {
            return new Finding.Found<>(SharedTable.STALE);
        }
        List<Function<IndexNode.Reader, Broker.TimedOffset>> searches =
                wanted.stream().map(one -> search(committed, one)).toList();
        if (wanted.stream().allMatch(one -> one.timeMillis() < 0)) {
            return Lookup.done(found, run(searches, QueueLog.NO_NODES));
        }
        return QueueLog.trace(
                log -> {
                    List<Broker.TimedOffset> all = run(searches, log);
                    return rows -> Lookup.done(found, all);
                });
    }

    private static List<Broker.TimedOffset> run(
            List<Function<IndexNode.Reader, Broker.TimedOffset>> searches, IndexNode.Reader nodes) {
        return searches.stream().map(search -> search.apply(nodes)).toList();
    }

    private Function<IndexNode.Reader, Broker.TimedOffset> search(
            Topics committed, Broker.TimedOffset one) {
        Optional<TopicPartition> lane = committed.lane(tenant, one.lane());
        if (lane.isEmpty()) {
            Optional<String> trouble = Optional.of(QueueRejection.PARTITION_NOT_FOUND.code());
            return nodes -> new Broker.TimedOffset(one.lane(), one.timeMillis(), -1, trouble);
        }
        if (one.timeMillis() < 0) {
            return nodes ->
                    at(
                            one,
                            one.timeMillis() == Broker.EARLIEST
                                    ? lane.get().start()
                                    : lane.get().end());
        }
        long timeNanos = BatchLocation.nanos(one.timeMillis());
        LaneIndex index = committed.indexes.since(lane.get(), timeNanos);
        return nodes ->
                at(one, index.since(nodes, timeNanos).map(BatchLocation::offset).orElse(-1L));
    }

    private static Broker.TimedOffset at(Broker.TimedOffset one, long offset) {
        return new Broker.TimedOffset(one.lane(), one.timeMillis(), offset, Optional.empty());
    }
}
