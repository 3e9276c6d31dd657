package io.windlass.edge.kafkawire;

import java.util.stream.Stream;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;

/**
 * The topics and groups that a request names. One that is not listed here names none, so a key with
 * a prefix cannot send it.
 */
final class RequestNames {
    private RequestNames() {}

    static Stream<String> topics(WireCall call) {
        return switch (call.key()) {
            case DESCRIBE_PRODUCERS ->
                call.data(DescribeProducersRequestData.class).topics().stream().map(one -> one.name());
            case WRITE_TXN_MARKERS ->
                call.data(WriteTxnMarkersRequestData.class).markers().stream()
                        .flatMap(one -> one.topics().stream())
                        .map(one -> one.name());
            case TXN_OFFSET_COMMIT ->
                call.data(TxnOffsetCommitRequestData.class).topics().stream().map(one -> one.name());
            case LIST_OFFSETS ->
                call.data(ListOffsetsRequestData.class).topics().stream().map(one -> one.name());
            case OFFSET_FOR_LEADER_EPOCH ->
                call.data(OffsetForLeaderEpochRequestData.class).topics().stream()
                        .map(one -> one.topic());
            case OFFSET_COMMIT ->
                call.data(OffsetCommitRequestData.class).topics().stream().map(one -> one.name());
            case OFFSET_DELETE ->
                call.data(OffsetDeleteRequestData.class).topics().stream().map(one -> one.name());
            case DELETE_RECORDS ->
                call.data(DeleteRecordsRequestData.class).topics().stream().map(one -> one.name());
            default -> Stream.empty();
        };
    }

    static Stream<String> groups(WireCall call) {
        return switch (call.key()) {
            case TXN_OFFSET_COMMIT ->
                Stream.of(call.data(TxnOffsetCommitRequestData.class).groupId());
            case JOIN_GROUP -> Stream.of(call.data(JoinGroupRequestData.class).groupId());
            case SYNC_GROUP -> Stream.of(call.data(SyncGroupRequestData.class).groupId());
            case HEARTBEAT -> Stream.of(call.data(HeartbeatRequestData.class).groupId());
            case LEAVE_GROUP -> Stream.of(call.data(LeaveGroupRequestData.class).groupId());
            case OFFSET_COMMIT ->
                Stream.of(call.data(OffsetCommitRequestData.class).groupId());
            case OFFSET_FETCH ->
                Stream.of(call.data(OffsetFetchRequestData.class).groupId());
            case OFFSET_DELETE ->
                Stream.of(call.data(OffsetDeleteRequestData.class).groupId());
            case FIND_COORDINATOR ->
                call.version() >= 4
                        ? call.data(FindCoordinatorRequestData.class).coordinatorKeys().stream()
                        : Stream.of(call.data(FindCoordinatorRequestData.class).key());
            case DESCRIBE_GROUPS -> call.data(DescribeGroupsRequestData.class).groups().stream();
            case DELETE_GROUPS -> call.data(DeleteGroupsRequestData.class).groupsNames().stream();
            default -> Stream.empty();
        };
    }
}
