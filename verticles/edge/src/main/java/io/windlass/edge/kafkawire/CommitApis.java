package io.windlass.edge.kafkawire;

import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.ReaderGroups;
import io.windlass.kernel.spi.queue.ReaderGroups.Committed;
import io.windlass.kernel.spi.queue.ReaderGroups.GroupId;
import io.windlass.kernel.spi.queue.ReaderGroups.MemberId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** Serves the requests that commit, fetch and delete the offsets of consumer groups. */
final class CommitApis<S> {
    private final Desk<S> desk;

    CommitApis(Desk<S> desk) {
        this.desk = desk;
    }

    List<WireApi> all() {
        return List.of(
                WireApi.of(ApiKeys.OFFSET_COMMIT, 0, 8, Scope.READ, this::commit),
                WireApi.of(ApiKeys.OFFSET_DELETE, 0, 0, Scope.OPERATE, this::delete),
                WireApi.of(ApiKeys.OFFSET_FETCH, 0, 7, Scope.READ, this::fetch));
    }

    private void commit(WireCall call) {
        OffsetCommitRequestData asked = call.data(OffsetCommitRequestData.class);
        GroupId group = new GroupId(call.tenant(), GroupApis.name(asked.groupId()));
        MemberId member = new MemberId(group, asked.memberId(), asked.generationIdOrMemberEpoch());
        List<Committed> offsets = new ArrayList<>();
        for (OffsetCommitRequestData.OffsetCommitRequestTopic topic : asked.topics()) {
            for (OffsetCommitRequestData.OffsetCommitRequestPartition part : topic.partitions()) {
                String note = part.committedMetadata() == null ? "" : part.committedMetadata();
                offsets.add(new Committed(
                        new Broker.NamedPartition(topic.name(), part.partitionIndex()), part.committedOffset(), note));
            }
        }
        Told<ReaderGroups.Refusal> refused = new Told<>();
        desk.run(desk.broker().commit(member, offsets, refused), reply -> {
            Errors error = WireErrors.ofGroup(reply.answer());
            // Clients expect this error when a non-member commits to a group with members.
            Errors known = error == Errors.NON_EMPTY_GROUP ? Errors.UNKNOWN_MEMBER_ID : error;
            call.attempt(() -> call.answer(committed(asked, errors(refused, known))));
        });
    }

    /** The error of each partition: its own, or else that of the request. */
    private static Function<Broker.NamedPartition, Short> errors(Told<ReaderGroups.Refusal> refused, Errors otherwise) {
        Map<Broker.NamedPartition, Errors> errors = new HashMap<>();
        refused.all().forEach(one -> errors.put(one.lane(), WireErrors.of(one.code())));
        return lane -> errors.getOrDefault(lane, otherwise).code();
    }

    private static OffsetCommitResponseData committed(
            OffsetCommitRequestData asked, Function<Broker.NamedPartition, Short> errors) {
        var data = new OffsetCommitResponseData();
        for (var topic : asked.topics()) {
            var result = new OffsetCommitResponseData.OffsetCommitResponseTopic().setName(topic.name());
            for (var part : topic.partitions()) {
                short error = errors.apply(new Broker.NamedPartition(topic.name(), part.partitionIndex()));
                result.partitions()
                        .add(new OffsetCommitResponseData.OffsetCommitResponsePartition()
                                .setPartitionIndex(part.partitionIndex())
                                .setErrorCode(error));
            }
            data.topics().add(result);
        }
        return data;
    }

    private void delete(WireCall call) {
        var asked = call.data(OffsetDeleteRequestData.class);
        GroupId group = new GroupId(call.tenant(), GroupApis.name(asked.groupId()));
        List<Broker.NamedPartition> lanes = new ArrayList<>();
        for (var topic : asked.topics()) {
            topic.partitions()
                    .forEach(part -> lanes.add(new Broker.NamedPartition(topic.name(), part.partitionIndex())));
        }
        Told<ReaderGroups.Refusal> refused = new Told<>();
        desk.run(desk.broker().forget(group, lanes, refused), reply -> {
            Errors error = WireErrors.ofGroup(reply.answer());
            call.record(
                    group.group(),
                    reply,
                    () -> call.answer(deleted(asked, errors(refused, error)).setErrorCode(error.code())));
        });
    }

    private static OffsetDeleteResponseData deleted(
            OffsetDeleteRequestData asked, Function<Broker.NamedPartition, Short> errors) {
        var data = new OffsetDeleteResponseData();
        for (var topic : asked.topics()) {
            var result = new OffsetDeleteResponseData.OffsetDeleteResponseTopic().setName(topic.name());
            for (var part : topic.partitions()) {
                short error = errors.apply(new Broker.NamedPartition(topic.name(), part.partitionIndex()));
                result.partitions()
                        .add(new OffsetDeleteResponseData.OffsetDeleteResponsePartition()
                                .setPartitionIndex(part.partitionIndex())
                                .setErrorCode(error));
            }
            data.topics().add(result);
        }
        return data;
    }

    private void fetch(WireCall call) {
        OffsetFetchRequestData asked = call.data(OffsetFetchRequestData.class);
        GroupId group = new GroupId(call.tenant(), GroupApis.name(asked.groupId()));
        List<Broker.NamedPartition> lanes = new ArrayList<>();
        if (asked.topics() != null) {
            asked.topics()
                    .forEach(topic -> topic.partitionIndexes()
                            .forEach(part -> lanes.add(new Broker.NamedPartition(topic.name(), part))));
            if (lanes.isEmpty()) {
                call.answer(new OffsetFetchResponseData());
                return;
            }
        }
        if (!asked.requireStable()) {
            fetch(call, group, lanes, List.of());
            return;
        }
        Told<Broker.NamedPartition> unstable = new Told<>();
        desk.run(
                desk.broker().transactions().unstable(group, lanes, unstable),
                reply -> call.attempt(() -> {
                    if (reply.isAccepted()) {
                        fetch(call, group, lanes, unstable.all());
                    } else {
                        call.refuse(WireErrors.ofGroup(reply.answer()));
                    }
                }));
    }

    /**
     * Reads the offsets after {@code unstable}, so that those of a transaction that has just ended
     * are there.
     */
    private void fetch(
            WireCall call, GroupId group, List<Broker.NamedPartition> lanes, List<Broker.NamedPartition> unstable) {
        Told<Committed> found = new Told<>();
        desk.run(desk.broker().committed(group, lanes, found), reply -> {
            Errors error = WireErrors.ofGroup(reply.answer());
            call.attempt(() -> {
                if (error == Errors.NONE) {
                    call.answer(new OffsetFetchResponseData().setTopics(fetched(found.all(), unstable)));
                } else {
                    // The first version has no top-level error field.
                    call.refuse(error);
                }
            });
        });
    }

    private static List<OffsetFetchResponseData.OffsetFetchResponseTopic> fetched(
            List<Committed> found, List<Broker.NamedPartition> unstable) {
        Map<String, List<OffsetFetchResponseData.OffsetFetchResponsePartition>> topics = new LinkedHashMap<>();
        for (Committed one : found) {
            topics.computeIfAbsent(one.lane().topic(), none -> new ArrayList<>())
                    .add(new OffsetFetchResponseData.OffsetFetchResponsePartition()
                            .setPartitionIndex(one.lane().partition())
                            .setErrorCode(unstable.contains(one.lane()) ? Errors.UNSTABLE_OFFSET_COMMIT.code() : 0)
                            .setCommittedOffset(unstable.contains(one.lane()) ? -1 : one.offset())
                            .setMetadata(one.note()));
        }
        return topics.entrySet().stream()
                .map(topic -> new OffsetFetchResponseData.OffsetFetchResponseTopic()
                        .setName(topic.getKey())
                        .setPartitions(topic.getValue()))
                .toList();
    }
}
