package io.windlass.features.queue.http;

import io.windlass.features.queue.state.Portion;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.index.LaneIndex;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.features.queue.topics.MessageDecoder;
import io.windlass.features.queue.workers.FindWork;
import io.windlass.features.queue.workers.Work;
import io.windlass.features.queue.workers.Worker;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.spi.queue.Unpacker;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/** The messages in the queue's own logs. */
public record LogStore(Unpacker unpacker) implements MessageStore {
    @Override
    public Step<Topics, Map<Integer, Work>> find(
            PollRound round, IntFunction<Worker> workerOfLog, long waitNanos, boolean prepares) {
        Map<Integer, FindWork> lookups = new TreeMap<>();
        round.lanes()
                .forEach((log, names) -> lookups.put(
                        log,
                        new FindWork(
                                workerOfLog.apply(log),
                                round.group().state(),
                                names,
                                round.nowNanos(),
                                waitNanos,
                                prepares,
                                unpacker)));
        return Plan.readEach(lookups);
    }

    @Override
    public Step<Topics, List<Bodies>> read(int log, List<Portion> portions, int bytesWanted) {
        return Plan.read(Route.at(log), new ReadBodies(unpacker, portions, bytesWanted));
    }

    private record ReadBodies(Unpacker unpacker, List<Portion> portions, int bytesWanted)
            implements Lookup<Topics, List<Bodies>> {
        @Override
        public Finding<Topics> ask(Topics rows, Moment now, Consumer<List<Bodies>> found) {
            Map<Portion, LaneIndex> indexes = new HashMap<>();
            for (Portion portion : portions) {
                // Every other batch can be a marker.
                int batches = 2 * (int) portion.count();
                rows.lane(portion.lane())
                        .filter(lane -> lane.start() < portion.to())
                        .ifPresent(
                                lane -> indexes.put(portion, rows.indexes.from(lane, start(portion, lane), batches)));
            }
            return MessageDecoder.trace(unpacker, bytesWanted, reader -> {
                reader.omitLarge();
                List<Bodies> all = Bodies.ofEach(portions, bytesWanted, (portion, visitor) -> {
                    LaneIndex index = indexes.get(portion);
                    return index == null
                            ? portion.to()
                            : reader.read(index, portion.topic(), start(portion, index.lane()), visitor);
                });
                List<Bodies> sized = all.stream()
                        .map(one -> one.omitting(reader.omittedBytes()))
                        .toList();
                return later -> Lookup.done(found, sized);
            });
        }

        /** Messages may have been deleted since the lease. */
        private static long start(Portion portion, TopicPartition lane) {
            return Math.max(portion.from(), lane.start());
        }
    }
}
