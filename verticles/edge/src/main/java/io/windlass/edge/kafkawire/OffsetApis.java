package io.windlass.edge.kafkawire;

import io.vertx.core.Future;
import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.spi.queue.Broker;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/** Finds offsets. */
record OffsetApis<S>(Desk<S> desk) {

    List<WireApi> all() {
        return List.of(
                WireApi.of(ApiKeys.LIST_OFFSETS, 0, 7, Scope.READ, this::list),
                WireApi.of(ApiKeys.OFFSET_FOR_LEADER_EPOCH, 0, 4, Scope.READ, this::ends));
    }

    private Future<ApiMessage> list(WireCall call, ListOffsetsRequestData asked) {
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
        return find(call, wanted)
                .map(found -> asked.topics().stream()
                        .map(topic -> listed(topic, found, isOldest))
                        .toList())
                .map(new ListOffsetsResponseData()::setTopics);
    }

    private static long time(ListOffsetsRequestData asked, long timestamp) {
        return timestamp == Broker.LATEST && asked.isolationLevel() != 0 ? Broker.STABLE : timestamp;
    }

    private static Broker.TimedOffset wanted(String topic, int partition, long time) {
        return new Broker.TimedOffset(new Broker.NamedPartition(topic, partition), time, 0, Optional.empty());
    }

    private Future<Iterator<Broker.TimedOffset>> find(WireCall call, List<Broker.TimedOffset> wanted) {
        return desk.<Broker.TimedOffset>read(
                        found -> desk.broker().offsets(call.tenant(), wanted, found), WireErrors::of)
                .map(List::iterator);
    }

    private static ListOffsetsTopicResponse listed(
            ListOffsetsRequestData.ListOffsetsTopic topic, Iterator<Broker.TimedOffset> all, boolean isOldest) {
        var result = new ListOffsetsTopicResponse().setName(topic.name());
        for (var part : topic.partitions()) {
            Broker.TimedOffset found = all.next();
            var partition = new ListOffsetsPartitionResponse()
                    .setPartitionIndex(part.partitionIndex())
                    .setErrorCode(WireErrors.of(found.trouble()).code());
            if (isOldest) {
                // Version 0 has a list of offsets, with the end of the partition if no message is late enough.
                long end = all.next().offset();
                long offset = found.offset() < 0 ? end : found.offset();
                partition.setOldStyleOffsets(offset < 0 ? List.of() : List.of(offset));
            } else {
                partition.setOffset(found.offset()).setTimestamp(found.timeMillis());
            }
            result.partitions().add(partition);
        }
        return result;
    }

    /** Answers OffsetForLeaderEpoch with each partition's end, since a partition has one epoch. */
    private Future<ApiMessage> ends(WireCall call, OffsetForLeaderEpochRequestData asked) {
        List<Broker.TimedOffset> wanted = new ArrayList<>();
        for (OffsetForLeaderTopic topic : asked.topics()) {
            topic.partitions().forEach(part -> wanted.add(wanted(topic.topic(), part.partition(), Broker.LATEST)));
        }
        return find(call, wanted).map(found -> ended(asked, found));
    }

    private static ApiMessage ended(OffsetForLeaderEpochRequestData asked, Iterator<Broker.TimedOffset> all) {
        var data = new OffsetForLeaderEpochResponseData();
        for (var topic : asked.topics()) {
            var result = new OffsetForLeaderEpochResponseData.OffsetForLeaderTopicResult().setTopic(topic.topic());
            for (var part : topic.partitions()) {
                Broker.TimedOffset found = all.next();
                result.partitions()
                        .add(new OffsetForLeaderEpochResponseData.EpochEndOffset()
                                .setPartition(part.partition())
                                .setErrorCode(WireErrors.of(found.trouble()).code())
                                .setLeaderEpoch(0)
                                .setEndOffset(found.offset()));
            }
            data.topics().add(result);
        }
        return data;
    }
}
