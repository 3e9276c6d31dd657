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
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.spi.queue.Broker;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** Finds offsets by time in the topics of one log. */
final class FindOffsets implements Question<Topics> {
    private final int tenant;
    private final List<Broker.TimedOffset> wanted;
    private final Deque<Broker.TimedOffset> found = new ArrayDeque<>();

    private FindOffsets(int tenant, List<Broker.TimedOffset> wanted) {
        this.tenant = tenant;
        this.wanted = wanted;
    }

    /** Asks the logs of the wanted topics; the results have the order of {@code wanted}. */
    static Plan.Step<Topics> inAll(
            Logs logs,
            List<Broker.TimedOffset> wanted,
            Consumer<List<Broker.TimedOffset>> receiver) {
        Map<Integer, FindOffsets> questions = new TreeMap<>();
        logs.split(wanted, one -> one.lane().topic())
                .forEach((log, part) -> questions.put(log, new FindOffsets(logs.tenant(), part)));
        return new Plan.Ask<>(
                new TreeMap<>(questions),
                Plan.ifAccepted(
                        () -> {
                            List<Broker.TimedOffset> all = new ArrayList<>();
                            for (Broker.TimedOffset one : wanted) {
                                all.add(questions.get(logs.of(one.lane().topic())).found.remove());
                            }
                            return Logs.tell(receiver, all);
                        }));
    }

    @Override
    public Finding<Topics> ask(Topics committed, Moment now) {
        found.clear();
        List<Function<IndexNode.Reader, Broker.TimedOffset>> searches =
                wanted.stream().map(one -> search(committed, one)).toList();
        if (wanted.stream().allMatch(one -> one.timeMillis() < 0)) {
            return run(searches, QueueLog.NO_NODES);
        }
        return QueueLog.trace(
                log -> {
                    Finding<Topics> done = run(searches, log);
                    return rows -> done;
                });
    }

    private Finding<Topics> run(
            List<Function<IndexNode.Reader, Broker.TimedOffset>> searches, IndexNode.Reader nodes) {
        searches.forEach(search -> found.add(search.apply(nodes)));
        return new Finding.Found<>(Logs.DONE);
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
