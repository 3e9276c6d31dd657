package io.windlass.features.queue.external;

import io.windlass.features.queue.http.LogStore;
import io.windlass.features.queue.http.MessageStore;
import io.windlass.features.queue.http.PollRound;
import io.windlass.features.queue.state.Portion;
import io.windlass.features.queue.state.QueueCommand;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Sharing;
import io.windlass.features.queue.topics.MessageDecoder;
import io.windlass.features.queue.workers.LeaseOffsets;
import io.windlass.features.queue.workers.Work;
import io.windlass.features.queue.workers.Worker;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.RemoteBroker;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;

/** The messages in a Kafka cluster. The logs have the group's progress and leases. */
record RemoteStore(Remote remote, LogStore mirror) implements MessageStore {
    @Override
    public Step<Topics, Map<Integer, Work>> find(
            PollRound round, IntFunction<Worker> workerOfLog, long waitNanos, boolean prepares) {
        if (round.sharing() == Sharing.KEYS) {
            return Plan.refuse(Remote.unsupported("share", "the order of keys"));
        }
        return mirror.find(round, workerOfLog, 0, prepares)
                .then(possible -> remote.call(kafka -> Plan.done(confirmAll(kafka, possible, workerOfLog))))
                .then(found -> found.isEmpty() && waitNanos > 0
                        ? remote.pause().then(() -> find(round, workerOfLog, waitNanos - Remote.PAUSE_NANOS, prepares))
                        : Plan.done(found));
    }

    private static Map<Integer, Work> confirmAll(
            RemoteBroker.Session kafka, Map<Integer, Work> possible, IntFunction<Worker> workerOfLog) {
        Map<Integer, Work> found = new TreeMap<>();
        possible.forEach((log, work) -> {
            Work confirmed = confirm(kafka, work, workerOfLog.apply(log));
            // Work that is empty from the start tells of a rebalance.
            if (work.isEmpty() || !confirmed.isEmpty()) {
                found.put(log, confirmed);
            }
        });
        return found;
    }

    /** Keeps the lanes that have messages. In a new lane, the group first skips to its offset in Kafka. */
    private static Work confirm(RemoteBroker.Session kafka, Work work, Worker worker) {
        var ends = Remote.ends(kafka, work.lanes().stream().map(Work.Lane::name).toList());
        List<Work.Lane> filled = work.lanes().stream()
                .filter(lane -> ends.containsKey(lane.name()))
                .map(lane -> lane.until(Math.min(lane.end(), ends.get(lane.name()))))
                .filter(Work.Lane::hasMessages)
                .toList();
        Map<Broker.NamedPartition, Long> committed = filled.stream().allMatch(Work.Lane::isKnown)
                ? Map.of()
                : kafka.committed(worker.group().group());
        List<QueueCommand> preparations = new ArrayList<>(work.preparations());
        List<Work.Lane> lanes = new ArrayList<>();
        for (Work.Lane lane : filled) {
            long start = lane.isKnown() ? 0 : Math.min(lane.end(), committed.getOrDefault(lane.name(), 0L));
            if (start > lane.next()) {
                preparations.add(LeaseOffsets.of(worker, List.of(lane.portion(start, start)), 0, lane.next()));
            } else {
                lanes.add(lane);
            }
        }
        return new Work(preparations, lanes);
    }

    @Override
    public Step<Topics, List<Bodies>> read(int log, List<Portion> portions, int bytesWanted) {
        List<Broker.NamedPartition> names =
                portions.stream().map(Portion::name).distinct().toList();
        return remote.call(kafka -> {
            var starts = kafka.offsets(names, Broker.EARLIEST);
            var ends = kafka.offsets(names, Broker.LATEST);
            return Plan.done(Bodies.ofEach(portions, bytesWanted, (portion, visitor) -> {
                long from = Math.max(portion.from(), starts.get(portion.name()));
                long end = portion.isNew() ? ends.get(portion.name()) : portion.to();
                return from >= end
                        ? from
                        : visit(kafka.read(portion.name(), from, end, (int) portion.count()), visitor);
            }));
        });
    }

    static long visit(RemoteBroker.Fetched found, MessageDecoder.Visitor visitor) {
        for (var one : found.messages().entrySet()) {
            if (!visitor.take(one.getKey(), one.getValue())) {
                return one.getKey() + 1;
            }
        }
        return found.next();
    }
}
