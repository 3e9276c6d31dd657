package io.windlass.server.it.queue;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.windlass.server.it.access.KafkaRequests;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;

/** A member of a group that sends single requests, each on a connection of its own. Its metadata is its name. */
final class WireMember {
    static final String TOPIC = "orders";

    final String name;
    String instance;
    String id = "";
    int generation = -1;
    int joinVersion = 9;
    int sessionMillis = 600_000;
    int rebalanceMillis = 10_000;
    List<String> protocols = List.of("range", "sticky");

    private final int port;
    private final String group;

    WireMember(int port, String group, String name) {
        this.port = port;
        this.group = group;
        this.name = name;
    }

    /** Joins, and keeps the id and the generation of the answer. */
    CompletableFuture<JoinGroupResponseData> join() {
        var request = new JoinGroupRequestData()
                .setGroupId(group)
                .setMemberId(id)
                .setGroupInstanceId(instance)
                .setProtocolType("test")
                .setSessionTimeoutMs(sessionMillis)
                .setRebalanceTimeoutMs(rebalanceMillis);
        for (String protocol : protocols) {
            request.protocols()
                    .add(new JoinGroupRequestData.JoinGroupRequestProtocol()
                            .setName(protocol)
                            .setMetadata(name.getBytes(StandardCharsets.UTF_8)));
        }
        return inThread(() -> {
            var answer = (JoinGroupResponseData) send(request, joinVersion).data();
            if (answer.errorCode() == 0 || answer.errorCode() == Errors.MEMBER_ID_REQUIRED.code()) {
                id = answer.memberId();
                generation = answer.generationId();
            }
            return answer;
        });
    }

    /** Assigns each of {@code members} its name, repeated, and returns the error and the member's own assignment. */
    CompletableFuture<String> sync(List<WireMember> members, int repeats) {
        var request = new SyncGroupRequestData()
                .setGroupId(group)
                .setMemberId(id)
                .setGroupInstanceId(instance)
                .setGenerationId(generation);
        for (WireMember member : members) {
            request.assignments()
                    .add(new SyncGroupRequestData.SyncGroupRequestAssignment()
                            .setMemberId(member.id)
                            .setAssignment(member.name.repeat(repeats).getBytes(StandardCharsets.UTF_8)));
        }
        return inThread(() -> {
            var answer = (SyncGroupResponseData) send(request, 3).data();
            return Errors.forCode(answer.errorCode()) + " " + new String(answer.assignment(), StandardCharsets.UTF_8);
        });
    }

    CompletableFuture<String> sync() {
        return sync(List.of(), 0);
    }

    Errors beat(int inGeneration) {
        return error(
                new HeartbeatRequestData()
                        .setGroupId(group)
                        .setMemberId(id)
                        .setGroupInstanceId(instance)
                        .setGenerationId(inGeneration),
                4);
    }

    Errors commit(int inGeneration) {
        var topic = new OffsetCommitRequestData.OffsetCommitRequestTopic()
                .setName(TOPIC)
                .setPartitions(List.of(new OffsetCommitRequestData.OffsetCommitRequestPartition()));
        return error(
                new OffsetCommitRequestData()
                        .setGroupId(group)
                        .setMemberId(id)
                        .setGroupInstanceId(instance)
                        .setGenerationIdOrMemberEpoch(inGeneration)
                        .setTopics(List.of(topic)),
                8);
    }

    Errors leave() {
        var member = new LeaveGroupRequestData.MemberIdentity().setMemberId(id).setGroupInstanceId(instance);
        return error(new LeaveGroupRequestData().setGroupId(group).setMembers(List.of(member)), 4);
    }

    DescribeGroupsResponseData.DescribedGroup describe() {
        var answer = send(new DescribeGroupsRequestData().setGroups(List.of(group)), 5);
        return ((DescribeGroupsResponseData) answer.data()).groups().get(0);
    }

    static <T> CompletableFuture<T> inThread(Supplier<T> work) {
        return CompletableFuture.supplyAsync(work, task -> new Thread(task).start());
    }

    private Errors error(ApiMessage request, int version) {
        return send(request, version).errorCounts().keySet().stream()
                .filter(error -> error != Errors.NONE)
                .findFirst()
                .orElse(Errors.NONE);
    }

    private AbstractResponse send(ApiMessage request, int version) {
        return assertDoesNotThrow(() -> {
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                return KafkaRequests.send(socket, request, version);
            }
        });
    }
}
