package io.windlass.features.queue.http;

import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.Range;
import io.windlass.features.queue.state.topic.Spreading;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.topics.FindTopic;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Follower;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.spi.queue.Unpacker;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Streams a topic's messages to one client, in order within each partition. */
public final class LiveTopic implements Follower<Topics> {
    private final Wanted wanted;
    private final LivePosition position;
    private final Unpacker unpacker;
    private final Supplier<Spreading> spreading;
    private final List<Document> news = new ArrayList<>();

    /** The progress in each log with partitions of the topic, by its index. */
    private final Map<Integer, LiveRead.Place> places = new TreeMap<>();

    LiveTopic(LivePosition.Asked asked, Unpacker unpacker, Supplier<Spreading> spreading) {
        this.spreading = spreading;
        this.position = new LivePosition(asked);
        this.wanted = position.wanted();
        this.unpacker = unpacker;
    }

    /** The parameters of a stream. */
    public record Wanted(
            Topic.Id topic,

            @Property(value = "Only this partition.", example = "2", max = Topic.PARTITIONS_MAX - 1)
            Optional<Integer> partition,

            @Property(
                    value = "The start offset in each partition, earliest or latest;" + " latest by default.",
                    example = "earliest",
                    type = OffsetType.class)
            Optional<String> offset) {
        public long from(long start, long end) {
            return Math.min(end, OffsetType.resolve(offset.orElse("latest"), start, end));
        }
    }

    /** The first message of a stream, which lists the start offsets. */
    public record Begin(
            @Property(value = "Always begin.", example = "begin")
            String op,

            @Property("The streamed partitions.") List<From> partitions)
            implements RecordDocument {}

    /** The start offset in one partition. */
    public record From(
            @Property(value = "The partition.", example = "2")
            int partition,

            @Property(value = "The offset at which the stream starts.", example = "17")
            long offset) {}

    /** A streamed message. */
    public record Come(
            @Property(value = "Always message.", example = "message")
            String op,

            ReadMessage message) implements RecordDocument {}

    /** Creates the subscription, which first checks that the topic exists. */
    Verb.Watching<Topics> watching() {
        return new Verb.Watching<>(
                new Verb.Inquiry<>(wanted.topic.route(), new LiveRead.Start(wanted).asQuestion()), this);
    }

    @Override
    public Plan<Topics> next() {
        return logs -> places.isEmpty()
                ? FindTopic.required(wanted.topic).then(found -> begin(logs, found))
                : widen(logs).then(this::read);
    }

    @Override
    public List<Document> found() {
        List<Document> all = position.mark(news);
        news.clear();
        return all;
    }

    private Step<Topics, Answer> begin(int logs, FindTopic.Found topic) {
        position.follow(topic.topic());
        Spreading spread = spreading.get();
        Map<Integer, LiveRead.Start> starts = new TreeMap<>();
        Stream<Route> routes = wanted.partition
                .map(one -> Stream.of(spread.route(wanted.topic, topic.ranges(), one)))
                .orElseGet(() -> IntStream.range(0, Math.max(spread.founded(logs), Range.logs(topic.ranges())))
                        .mapToObj(Route::at));
        routes.forEach(route -> starts.put(
                spread.index(topic.isSpread() ? route : wanted.topic.route(), logs), new LiveRead.Start(wanted)));
        return FindTopic.whenCopied(wanted.topic, () -> Plan.readEach(starts)).then(found -> {
            Map<Integer, Long> offsets = new TreeMap<>();
            found.forEach((log, place) -> {
                Map<Integer, Long> own = new TreeMap<>(place.offsets());
                own.replaceAll(position::start);
                offsets.putAll(own);
                places.put(log, new LiveRead.Place(place.topic(), own, 0));
            });
            news.add(new Begin(
                    "begin",
                    offsets.entrySet().stream()
                            .map(one -> new From(one.getKey(), one.getValue()))
                            .toList()));
            return read();
        });
    }

    /** Takes in the logs of further ranges, from their beginning. One that lacks the topic is asked again next time. */
    private Step<Topics, Answer> widen(int logs) {
        int all = wanted.partition.isPresent()
                ? 0
                : Math.min(logs, Range.logs(spreading.get().topics().ranges(wanted.topic)));
        LiveRead.Start start = new LiveRead.Start(new Wanted(wanted.topic, Optional.empty(), Optional.of("earliest")));
        Map<Integer, LiveRead.Start> starts = new TreeMap<>();
        IntStream.range(0, all).filter(log -> !places.containsKey(log)).forEach(log -> starts.put(log, start));
        return Plan.readEach(starts).then(found -> Logs.tell(places::putAll, found), refusal -> Plan.done(Plan.OK));
    }

    private Step<Topics, Answer> read() {
        Map<Integer, LiveRead> reads = new TreeMap<>();
        places.forEach((log, place) -> reads.put(log, new LiveRead(wanted, unpacker, place, news.isEmpty())));
        return Plan.readEach(reads).then(found -> {
            found.forEach((log, part) -> {
                places.put(log, part.reached());
                part.messages().forEach(message -> news.add(new Come("message", message)));
            });
            return Plan.done(Logs.DONE);
        });
    }
}
