package io.windlass.edge.kafkawire;

import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.spi.queue.Broker;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/** Finds offsets. */
final class OffsetApis<S> {
    private final Desk<S> desk;

    OffsetApis(Desk<S> desk) {
        this.desk = desk;
    }

    List<WireApi> all() {
        return List.of(
                WireApi.of(ApiKeys.LIST_OFFSETS, 0, 7, Scope.READ, this::list),
                WireApi.of(ApiKeys.OFFSET_FOR_LEADER_EPOCH, 0, 4, Scope.READ, this::ends));
    }

    private void list(WireCall call) {
        ListOffsetsRequestData asked = call.data(ListOffsetsRequestData.class);
        List<Broker.TimedOffset> wanted = new ArrayList<>();
        boolean isOldest = call.version() == 0;
        for (var topic : asked.topics()) {
            for (var part : topic.partitions()) {
                wanted.add(wanted(topic.name(), part.partitionIndex(), time(asked, part.timestamp())));
                if (isOldest) {
                    wanted.add(wanted(topic.name(), part.partitionIndex(), Broker.LATEST));
                }
            }
        }
        find(call, wanted, found -> {
            var topics = asked.topics().stream()
                    .map(topic -> listed(topic, found, isOldest))
                    .toList();
            call.answer(new ListOffsetsResponseData().setTopics(topics));
        });
    }

    private static long time(ListOffsetsRequestData asked, long timestamp) {
        return timestamp == Broker.LATEST && asked.isolationLevel() != 0 ? Broker.STABLE : timestamp;
    }

    private static Broker.TimedOffset wanted(String topic, int partition, long time) {
        return new Broker.TimedOffset(new Broker.NamedPartition(topic, partition), time, 0, Optional.empty());
    }

    private void find(WireCall call, List<Broker.TimedOffset> wanted, Consumer<Iterator<Broker.TimedOffset>> then) {
        Told<Broker.TimedOffset> found = new Told<>();
        desk.run(
                desk.broker().offsets(call.tenant(), wanted, found),
                reply -> call.ifAccepted(reply, () -> then.accept(found.all().iterator())));
    }

    private static ListOffsetsTopicResponse listed(
            ListOffsetsRequestData.ListOffsetsTopic topic, Iterator<Broker.TimedOffset> found, boolean isOldest) {
        var result = new ListOffsetsTopicResponse().setName(topic.name());
        for (var part : topic.partitions()) {
            int partition = part.partitionIndex();
            result.partitions()
                    .add(
                            isOldest
                                    ? inVersion0(partition, found.next(), found.next())
                                    : listed(partition, found.next()));
        }
        return result;
    }

    /**
     * Version 0 has a list of offsets, with the end of the partition if no message is late enough.
     */
    private static ListOffsetsPartitionResponse inVersion0(
            int partition, Broker.TimedOffset found, Broker.TimedOffset end) {
        long offset = found.offset() < 0 ? end.offset() : found.offset();
        return new ListOffsetsPartitionResponse()
                .setPartitionIndex(partition)
                .setErrorCode(WireErrors.of(found.trouble()).code())
                .setOldStyleOffsets(offset < 0 ? List.of() : List.of(offset));
    }

    private static ListOffsetsPartitionResponse listed(int partition, Broker.TimedOffset found) {
        return new ListOffsetsPartitionResponse()
                .setPartitionIndex(partition)
                .setErrorCode(WireErrors.of(found.trouble()).code())
                .setOffset(found.offset())
                .setTimestamp(found.timeMillis());
    }

    /** Answers OffsetForLeaderEpoch with each partition's end, since a partition has one epoch. */
    private void ends(WireCall call) {
        OffsetForLeaderEpochRequestData asked = call.data(OffsetForLeaderEpochRequestData.class);
        List<Broker.TimedOffset> wanted = new ArrayList<>();
        for (OffsetForLeaderTopic topic : asked.topics()) {
            topic.partitions().forEach(part -> wanted.add(wanted(topic.topic(), part.partition(), Broker.LATEST)));
        }
        find(call, wanted, found -> call.answer(ended(asked, found)));
    }

    private static OffsetForLeaderEpochResponseData ended(
            OffsetForLeaderEpochRequestData asked, Iterator<Broker.TimedOffset> found) {
        OffsetForLeaderEpochResponseData.OffsetForLeaderTopicResultCollection topics =
                new OffsetForLeaderEpochResponseData.OffsetForLeaderTopicResultCollection();
        for (OffsetForLeaderTopic topic : asked.topics()) {
            List<OffsetForLeaderEpochResponseData.EpochEndOffset> ends = new ArrayList<>();
            topic.partitions().forEach(part -> ends.add(end(part.partition(), found.next())));
            topics.add(new OffsetForLeaderEpochResponseData.OffsetForLeaderTopicResult()
                    .setTopic(topic.topic())
                    .setPartitions(ends));
        }
        return new OffsetForLeaderEpochResponseData().setTopics(topics);
    }

    private static OffsetForLeaderEpochResponseData.EpochEndOffset end(int partition, Broker.TimedOffset found) {
        return new OffsetForLeaderEpochResponseData.EpochEndOffset()
                .setPartition(partition)
                .setErrorCode(WireErrors.of(found.trouble()).code())
                .setLeaderEpoch(0)
                .setEndOffset(found.offset());
    }
}
