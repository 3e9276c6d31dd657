package io.windlass.edge.external.kafka;

import static io.windlass.edge.external.kafka.KafkaClients.await;

import io.windlass.edge.external.kafka.MoveSide.Message;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.ConsumerGroupListing;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/** Prepares and checks a move from Kafka, whose messages MirrorMaker copies. It only reads from Kafka. */
public final class KafkaMove {
    /** The topics of MirrorMaker itself. Those of the brokers are not listed. */
    private static final Pattern INTERNAL = Pattern.compile("mm2-.*\\.internal|.*\\.checkpoints\\.internal");

    private static final String AGAIN = "begin again as the manual says";

    private static final String DELETED = "deleted";

    private final MoveSide source;
    private final MoveSide copy;
    private final Predicate<String> isSkippedGroup;
    private final Map<String, Integer> topics;
    private final Map<String, Config> settings;
    private final List<Fault> faults = new ArrayList<>();

    /** The clusters, as settings of Kafka's clients, and the names that stay behind. */
    public record Scope(
            Map<String, Object> kafka,
            Map<String, Object> windlass,
            Predicate<String> isSkippedTopic,
            Predicate<String> isSkippedGroup) {}

    /** A reason not to switch; {@code subject} is a topic, a partition or a group. */
    public record Fault(String subject, String problem, String remedy) {}

    /** The numbers of things that were compared, and what differs. */
    public record Report(int topics, int groups, List<Fault> faults) {}

    private KafkaMove(MoveSide source, MoveSide copy, Scope scope) {
        this.source = source;
        this.copy = copy;
        this.isSkippedGroup = scope.isSkippedGroup;
        this.topics = source.topics();
        topics.keySet().removeIf(INTERNAL.asMatchPredicate().or(scope.isSkippedTopic));
        this.settings = source.settings(topics.keySet());
    }

    /** Gives each topic a copy with the settings that are in effect in Kafka, and returns their number. */
    public static int prepare(Scope scope) throws IOException {
        return run(scope, KafkaMove::prepare);
    }

    public static Report compare(Scope scope) throws IOException {
        return run(scope, KafkaMove::compare);
    }

    private static <T> T run(Scope scope, Function<KafkaMove, T> work) throws IOException {
        try (MoveSide source = new MoveSide(scope.kafka);
                MoveSide copy = new MoveSide(scope.windlass)) {
            if (await(source.admin.describeCluster().clusterId())
                    .equals(await(copy.admin.describeCluster().clusterId()))) {
                throw new IOException("both addresses belong to the same cluster");
            }
            return work.apply(new KafkaMove(source, copy, scope));
        } catch (KafkaException failed) {
            throw new IOException(
                    failed.getMessage()
                            + (failed.getCause() == null
                                    ? ""
                                    : ": " + failed.getCause().getMessage()),
                    failed);
        }
    }

    private int prepare() {
        Map<String, Integer> copies = copy.topics();
        topics.forEach((name, partitions) -> {
            Map<String, String> values = MovedSettings.of(settings.get(name));
            if (!copies.containsKey(name)) {
                // Messages that are still to come must keep their times.
                values.remove(MovedSettings.TIMESTAMP_TYPE);
                await(copy.admin
                        .createTopics(
                                List.of(new NewTopic(name, Optional.of(partitions), Optional.empty()).configs(values)))
                        .all());
                return;
            }
            List<AlterConfigOp> edits = values.entrySet().stream()
                    .map(one ->
                            new AlterConfigOp(new ConfigEntry(one.getKey(), one.getValue()), AlterConfigOp.OpType.SET))
                    .toList();
            await(copy.admin
                    .incrementalAlterConfigs(Map.of(MoveSide.resource(name), edits))
                    .all());
            if (copies.get(name) < partitions) {
                await(copy.admin
                        .createPartitions(Map.of(name, NewPartitions.increaseTo(partitions)))
                        .all());
            }
        });
        return topics.size();
    }

    private Report compare() {
        List<TopicPartition> partitions = compareTopics();
        Map<TopicPartition, Long> stable = source.stableEnds(partitions);
        Set<TopicPartition> filled = compareMessages(partitions);
        List<String> groups = await(source.admin.listConsumerGroups().all()).stream()
                .map(ConsumerGroupListing::groupId)
                .filter(isSkippedGroup.negate())
                .sorted()
                .toList();
        Map<String, ConsumerGroupDescription> described =
                await(source.admin.describeConsumerGroups(groups).all());
        Set<TopicPartition> compared = Set.copyOf(partitions);
        for (String group : groups) {
            if (!described.get(group).members().isEmpty()) {
                fault("group " + group, "it still has members in Kafka", "stop its consumers");
            }
            compareOffsets(group, compared, filled);
        }
        Map<TopicPartition, Long> ends =
                source.offsets(partitions, OffsetSpec.latest(), IsolationLevel.READ_UNCOMMITTED);
        partitions.stream()
                .filter(one -> !ends.get(one).equals(stable.get(one)))
                .forEach(one -> fault(
                        "partition " + one, "Kafka has new messages or an open transaction", "stop its producers"));
        return new Report(topics.size(), groups.size(), faults);
    }

    /** Returns the partitions that both sides have. */
    private List<TopicPartition> compareTopics() {
        Map<String, Integer> copies = copy.topics();
        copies.keySet().retainAll(topics.keySet());
        Map<String, Config> copied = copy.settings(copies.keySet());
        List<TopicPartition> partitions = new ArrayList<>();
        topics.forEach((name, count) -> {
            int there = copies.getOrDefault(name, 0);
            if (there != count) {
                fault(
                        "topic " + name,
                        "it has " + count + " partitions in Kafka and " + there + " in Windlass",
                        there < count ? "run prepare" : AGAIN);
            }
            if (there > 0) {
                MovedSettings.faults(settings.get(name), copied.get(name))
                        .forEach(problem -> fault(
                                "topic " + name,
                                problem,
                                problem.startsWith(MovedSettings.TIMESTAMP_TYPE)
                                        ? "run prepare when its messages have arrived"
                                        : "run prepare"));
            }
            IntStream.range(0, Math.min(count, there))
                    .forEach(index -> partitions.add(new TopicPartition(name, index)));
        });
        return partitions;
    }

    /** Returns the partitions whose copy has messages. */
    private Set<TopicPartition> compareMessages(List<TopicPartition> partitions) {
        Map<TopicPartition, Message> last = source.last(partitions);
        Map<TopicPartition, Message> lastCopied = copy.last(partitions);
        for (TopicPartition one : partitions) {
            if (last.containsKey(one) && !isSame(one, last, lastCopied)) {
                fault(
                        "partition " + one,
                        "its last message is not the last of the copy",
                        "wait for MirrorMaker, and look for errors in its log");
            } else {
                (MovedSettings.isCompacted(settings.get(one.topic())) ? lostKey(one) : lostMessage(one))
                        .ifPresent(offset -> fault(
                                "partition " + one,
                                "the copy lacks the message at offset " + offset,
                                "mend the error in MirrorMaker's log, and " + AGAIN));
            }
        }
        return lastCopied.keySet();
    }

    /** The first message that the copy lacks in its order. The copy may have older messages, and duplicates. */
    private Optional<Long> lostMessage(TopicPartition one) {
        Iterator<Message> copied = copy.all(one).map(Message::of).iterator();
        return source.all(one)
                .filter(record -> {
                    Object wanted = content(one, Message.of(record));
                    while (copied.hasNext()) {
                        if (content(one, copied.next()).equals(wanted)) {
                            return false;
                        }
                    }
                    return true;
                })
                .map(ConsumerRecord::offset)
                .findFirst();
    }

    /** The first message that is the latest of its key, and is not so in the copy. A tombstone may be absent. */
    private Optional<Long> lostKey(TopicPartition one) {
        Map<String, Object> copied = new HashMap<>();
        copy.all(one).forEach(record -> copied.put(Message.digest(record.key()), state(one, record)));
        Map<String, Long> lost = new HashMap<>();
        source.all(one).forEach(record -> {
            String key = Message.digest(record.key());
            if (state(one, record).equals(copied.getOrDefault(key, DELETED))) {
                lost.remove(key);
            } else {
                lost.put(key, record.offset());
            }
        });
        return lost.values().stream().min(Long::compare);
    }

    private Object state(TopicPartition one, ConsumerRecord<byte[], byte[]> record) {
        return record.value() == null ? DELETED : content(one, Message.of(record));
    }

    private void compareOffsets(String group, Set<TopicPartition> compared, Set<TopicPartition> filled) {
        Map<TopicPartition, Long> committed = source.committed(group);
        committed.keySet().retainAll(compared);
        Map<TopicPartition, Long> copied = copy.committed(group);
        copied.keySet().retainAll(committed.keySet());
        Map<TopicPartition, Message> next = source.next(committed);
        Map<TopicPartition, Message> nextCopied = copy.next(copied);
        for (TopicPartition one : committed.keySet()) {
            String remedy = next.containsKey(one)
                    ? "let it read to the end in Kafka"
                    : "wait for MirrorMaker, and check groups.exclude";
            if (!copied.containsKey(one) && filled.contains(one)) {
                fault("group " + group, "it has no offset for " + one + " in Windlass", remedy);
            } else if (copied.containsKey(one) && !isSame(one, next, nextCopied)) {
                fault("group " + group, "it would go on at another message of " + one, remedy);
            }
        }
    }

    private boolean isSame(
            TopicPartition one, Map<TopicPartition, Message> original, Map<TopicPartition, Message> copied) {
        Function<Message, Object> content = message -> content(one, message);
        return Optional.ofNullable(original.get(one))
                .map(content)
                .equals(Optional.ofNullable(copied.get(one)).map(content));
    }

    private Object content(TopicPartition one, Message message) {
        return MovedSettings.hasAppendTime(settings.get(one.topic())) ? message.digest() : message;
    }

    private void fault(String subject, String problem, String remedy) {
        faults.add(new Fault(subject, problem, remedy));
    }
}
