package io.windlass.edge.kafkawire;

import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.ReaderGroups.Committed;
import io.windlass.kernel.spi.queue.ReaderGroups.GroupId;
import io.windlass.kernel.spi.queue.ReaderGroups.MemberId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** Serves the requests that commit and fetch the offsets of consumer groups. */
final class CommitApis<S> {
    private final Desk<S> desk;

    CommitApis(Desk<S> desk) {
        this.desk = desk;
    }

    List<WireApi> all() {
        return List.of(
                WireApi.of(ApiKeys.OFFSET_COMMIT, 2, 8, Scope.READ, this::commit),
                WireApi.of(ApiKeys.OFFSET_FETCH, 1, 7, Scope.READ, this::fetch));
    }

    private void commit(WireCall call) {
        OffsetCommitRequestData asked = call.data(OffsetCommitRequestData.class);
        GroupId group = new GroupId(call.tenant(), GroupApis.name(asked.groupId()));
        MemberId member = new MemberId(group, asked.memberId(), asked.generationIdOrMemberEpoch());
        List<Committed> offsets = new ArrayList<>();
        for (OffsetCommitRequestData.OffsetCommitRequestTopic topic : asked.topics()) {
            for (OffsetCommitRequestData.OffsetCommitRequestPartition part : topic.partitions()) {
                String note = part.committedMetadata() == null ? "" : part.committedMetadata();
                offsets.add(
                        new Committed(
                                new Broker.NamedPartition(topic.name(), part.partitionIndex()),
                                Math.max(0, part.committedOffset()),
                                note));
            }
        }
        desk.run(
                desk.broker().commit(member, offsets),
                reply -> {
                    Errors error = WireErrors.ofGroup(reply.answer());
                    // Clients expect this error when a non-member commits to a group with members.
                    Errors known =
                            error == Errors.NON_EMPTY_GROUP ? Errors.UNKNOWN_MEMBER_ID : error;
                    call.attempt(() -> call.answer(committed(asked, known)));
                });
    }

    private static OffsetCommitResponseData committed(OffsetCommitRequestData asked, Errors error) {
        return new OffsetCommitResponseData()
                .setTopics(asked.topics().stream().map(topic -> committed(topic, error)).toList());
    }

    private static OffsetCommitResponseData.OffsetCommitResponseTopic committed(
            OffsetCommitRequestData.OffsetCommitRequestTopic topic, Errors error) {
        return new OffsetCommitResponseData.OffsetCommitResponseTopic()
                .setName(topic.name())
                .setPartitions(
                        topic.partitions().stream()
                                .map(
                                        part ->
                                                new OffsetCommitResponseData
                                                                .OffsetCommitResponsePartition()
                                                        .setPartitionIndex(part.partitionIndex())
                                                        .setErrorCode(error.code()))
                                .toList());
    }

    private void fetch(WireCall call) {
        OffsetFetchRequestData asked = call.data(OffsetFetchRequestData.class);
        GroupId group = new GroupId(call.tenant(), GroupApis.name(asked.groupId()));
        List<Broker.NamedPartition> lanes = new ArrayList<>();
        if (asked.topics() != null) {
            asked.topics()
                    .forEach(
                            topic ->
                                    topic.partitionIndexes()
                                            .forEach(
                                                    part ->
                                                            lanes.add(
                                                                    new Broker.NamedPartition(
                                                                            topic.name(), part))));
            if (lanes.isEmpty()) {
                call.answer(new OffsetFetchResponseData());
                return;
            }
        }
        Told<Committed> found = new Told<>();
        desk.run(
                desk.broker().committed(group, lanes, found),
                reply -> {
                    Errors error = WireErrors.ofGroup(reply.answer());
                    call.attempt(
                            () -> {
                                if (error == Errors.NONE) {
                                    call.answer(
                                            new OffsetFetchResponseData()
                                                    .setTopics(fetched(found.all())));
                                } else {
                                    // The first version has no top-level error field.
                                    call.refuse(error);
                                }
                            });
                });
    }

    private static List<OffsetFetchResponseData.OffsetFetchResponseTopic> fetched(
            List<Committed> found) {
        Map<String, List<OffsetFetchResponseData.OffsetFetchResponsePartition>> topics =
                new LinkedHashMap<>();
        for (Committed one : found) {
            topics.computeIfAbsent(one.lane().topic(), none -> new ArrayList<>())
                    .add(
                            new OffsetFetchResponseData.OffsetFetchResponsePartition()
                                    .setPartitionIndex(one.lane().partition())
                                    .setCommittedOffset(one.offset())
                                    .setMetadata(one.note()));
        }
        return topics.entrySet().stream()
                .map(
                        topic ->
                                new OffsetFetchResponseData.OffsetFetchResponseTopic()
                                        .setName(topic.getKey())
                                        .setPartitions(topic.getValue()))
                .toList();
    }
}
