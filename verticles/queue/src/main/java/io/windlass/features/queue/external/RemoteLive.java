package io.windlass.features.queue.external;

import io.windlass.features.queue.http.LivePosition;
import io.windlass.features.queue.http.LiveTopic;
import io.windlass.features.queue.http.ReadMessage;
import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Follower;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.Broker.NamedPartition;
import io.windlass.kernel.spi.queue.KeyedValue;
import io.windlass.kernel.spi.queue.RemoteBroker;
import io.windlass.kernel.spi.queue.RemoteBroker.Session;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Streams a topic of a Kafka cluster to one client, as {@link LiveTopic} does from the log. */
final class RemoteLive implements Follower<Topics> {
    private static final int MESSAGES_MAX = 1_000;
    private static final int BYTES_WANTED = 1 << 18;

    private final RemoteBroker broker;
    private final LiveTopic.Wanted wanted;
    private final LivePosition position;
    private final Map<Integer, Long> next = new HashMap<>();

    /** Kept until the client has them, also when a later read fails. */
    private final List<Document> news = new ArrayList<>();

    private int turn;

    RemoteLive(RemoteBroker broker, LivePosition.Asked asked) {
        this.broker = broker;
        this.position = new LivePosition(asked);
        this.wanted = position.wanted();
    }

    Verb.Watching<Topics> watching() {
        return new Verb.Watching<>(
                new Verb.Inquiry<>(wanted.topic().route(), (rows, now) -> new Finding.Later<>(this::ask)), this);
    }

    @Override
    public Plan<Topics> next() {
        return logs -> news.isEmpty()
                ? Plan.call(resume -> ask(answer -> resume.accept(Plan.done(answer))))
                : Plan.done(Logs.DONE);
    }

    @Override
    public List<Document> found() {
        List<Document> all = position.mark(news);
        news.clear();
        return all;
    }

    private void ask(Consumer<Answer> onAnswer) {
        broker.call(
                this::read,
                answer -> broker.schedule(() -> onAnswer.accept(answer), news.isEmpty() ? Remote.PAUSE_NANOS : 0),
                onAnswer);
    }

    private Answer read(Session kafka) {
        String topic = wanted.topic().topic();
        int partitions = kafka.partitions(topic);
        Optional<Answer> missing = Remote.missing(partitions, wanted.partition().orElse(0));
        if (missing.isPresent()) {
            return missing.get();
        }
        List<NamedPartition> lanes = wanted.partition()
                .map(one -> List.of(new NamedPartition(topic, one)))
                .orElseGet(() -> Remote.lanes(topic, partitions));
        Map<NamedPartition, Long> ends = kafka.offsets(lanes, Broker.LATEST);
        if (next.isEmpty()) {
            begin(lanes, kafka.offsets(lanes, Broker.EARLIEST), ends);
        }
        int bytes = 0;
        for (int i = 0; i < lanes.size() && bytes < BYTES_WANTED && news.size() < MESSAGES_MAX; i++) {
            turn = (turn + 1) % lanes.size();
            bytes += read(kafka, lanes.get(turn), ends.get(lanes.get(turn)));
        }
        return Logs.DONE;
    }

    private int read(Session kafka, NamedPartition lane, long end) {
        int partition = lane.partition();
        long from = next.getOrDefault(partition, 0L);
        if (from >= end) {
            return 0;
        }
        RemoteBroker.Fetched found = kafka.read(lane, from, end, MESSAGES_MAX);
        for (var one : found.messages().entrySet()) {
            news.add(new LiveTopic.Come("message", ReadMessage.of(partition, one.getKey(), one.getValue())));
        }
        next.put(partition, found.next());
        return found.messages().values().stream().mapToInt(KeyedValue::bytes).sum();
    }

    private void begin(List<NamedPartition> lanes, Map<NamedPartition, Long> starts, Map<NamedPartition, Long> ends) {
        List<LiveTopic.From> all = new ArrayList<>();
        for (NamedPartition lane : lanes) {
            long from = position.start(lane.partition(), wanted.from(starts.get(lane), ends.get(lane)));
            next.put(lane.partition(), from);
            all.add(new LiveTopic.From(lane.partition(), from));
        }
        news.add(new LiveTopic.Begin("begin", all));
    }
}
