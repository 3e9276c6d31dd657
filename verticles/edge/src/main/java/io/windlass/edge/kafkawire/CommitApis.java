package io.windlass.edge.kafkawire;

import io.vertx.core.Future;
import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.spi.queue.Broker.NamedPartition;
import io.windlass.kernel.spi.queue.ReaderGroups;
import io.windlass.kernel.spi.queue.ReaderGroups.Committed;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.OffsetCommitResponse;
import org.apache.kafka.common.requests.OffsetDeleteResponse;

/** Serves the requests that commit, fetch and delete the offsets of consumer groups. */
record CommitApis<S>(Desk<S> desk) {

    List<WireApi> all() {
        return List.of(
                WireApi.of(ApiKeys.OFFSET_COMMIT, 0, 8, Scope.READ, this::commit),
                WireApi.of(ApiKeys.OFFSET_DELETE, 0, 0, Scope.OPERATE, this::delete),
                WireApi.of(ApiKeys.OFFSET_FETCH, 0, 7, Scope.READ, this::fetch));
    }

    private Future<ApiMessage> commit(WireCall call, OffsetCommitRequestData asked) {
        var member = new ReaderGroups.MemberId(
                GroupApis.id(call, asked.groupId()), asked.memberId(), asked.generationIdOrMemberEpoch());
        List<Committed> offsets = new ArrayList<>();
        for (var topic : asked.topics()) {
            for (var part : topic.partitions()) {
                offsets.add(
                        offset(topic.name(), part.partitionIndex(), part.committedOffset(), part.committedMetadata()));
            }
        }
        return desk.<ReaderGroups.Refusal>collect(refused -> desk.broker().commit(member, offsets, refused))
                .map(refused -> {
                    Errors error = WireErrors.ofGroup(refused.answer());
                    // Clients expect this error when a non-member commits to a group with members.
                    Errors known = error == Errors.NON_EMPTY_GROUP ? Errors.UNKNOWN_MEMBER_ID : error;
                    var response = new OffsetCommitResponse.Builder();
                    addErrors(
                            offsets.stream().map(Committed::lane).toList(),
                            refused.items(),
                            known,
                            response::addPartition);
                    return response.build().data();
                });
    }

    /** An offset of a request, whose metadata may be null. */
    static Committed offset(String topic, int partition, long offset, String metadata) {
        return new Committed(new NamedPartition(topic, partition), offset, metadata == null ? "" : metadata);
    }

    private interface PartitionErrors {
        void add(String topic, int partition, Errors error);
    }

    /** Adds the error of each partition: its own, or else that of the request. */
    private static void addErrors(
            List<NamedPartition> partitions,
            List<ReaderGroups.Refusal> refused,
            Errors otherwise,
            PartitionErrors response) {
        Map<NamedPartition, Errors> errors = new HashMap<>();
        refused.forEach(one -> errors.put(one.lane(), WireErrors.of(one.code())));
        partitions.forEach(one -> response.add(one.topic(), one.partition(), errors.getOrDefault(one, otherwise)));
    }

    private Future<ApiMessage> delete(WireCall call, OffsetDeleteRequestData asked) {
        var group = GroupApis.id(call, asked.groupId());
        List<NamedPartition> partitions = new ArrayList<>();
        for (var topic : asked.topics()) {
            topic.partitions().forEach(part -> partitions.add(new NamedPartition(topic.name(), part.partitionIndex())));
        }
        return desk.<ReaderGroups.Refusal>collect(refused -> desk.broker().forget(group, partitions, refused))
                .compose(refused -> {
                    Errors error = WireErrors.ofGroup(refused.answer());
                    var response = new OffsetDeleteResponse.Builder();
                    addErrors(partitions, refused.items(), error, response::addPartition);
                    return call.record(group.group(), refused.answer())
                            .map(response.build().data().setErrorCode(error.code()));
                });
    }

    /**
     * Reads the offsets after the unstable partitions, so that those of a transaction that has just ended are there.
     */
    private Future<ApiMessage> fetch(WireCall call, OffsetFetchRequestData asked) {
        var group = GroupApis.id(call, asked.groupId());
        List<NamedPartition> partitions = new ArrayList<>();
        if (asked.topics() != null) {
            for (var topic : asked.topics()) {
                topic.partitionIndexes().forEach(part -> partitions.add(new NamedPartition(topic.name(), part)));
            }
            if (partitions.isEmpty()) {
                return Future.succeededFuture(new OffsetFetchResponseData());
            }
        }
        Future<List<NamedPartition>> unstable = asked.requireStable()
                ? desk.read(
                        found -> desk.broker().transactions().unstable(group, partitions, found), WireErrors::ofGroup)
                : Future.succeededFuture(List.of());
        return unstable.compose(known -> desk.<Committed>read(
                        found -> desk.broker().committed(group, partitions, found), WireErrors::ofGroup))
                .map(found -> fetched(found, new HashSet<>(unstable.result())));
    }

    private static ApiMessage fetched(List<Committed> found, Set<NamedPartition> unstable) {
        Map<String, OffsetFetchResponseData.OffsetFetchResponseTopic> topics = new LinkedHashMap<>();
        for (Committed one : found) {
            boolean isUnstable = unstable.contains(one.lane());
            topics.computeIfAbsent(
                            one.lane().topic(),
                            name -> new OffsetFetchResponseData.OffsetFetchResponseTopic().setName(name))
                    .partitions()
                    .add(new OffsetFetchResponseData.OffsetFetchResponsePartition()
                            .setPartitionIndex(one.lane().partition())
                            .setErrorCode(isUnstable ? Errors.UNSTABLE_OFFSET_COMMIT.code() : 0)
                            .setCommittedOffset(isUnstable ? -1 : one.offset())
                            .setMetadata(one.note()));
        }
        return new OffsetFetchResponseData().setTopics(List.copyOf(topics.values()));
    }
}
