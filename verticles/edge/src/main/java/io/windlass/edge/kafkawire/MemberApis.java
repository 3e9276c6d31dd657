package io.windlass.edge.kafkawire;

import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.spi.queue.ReaderGroups;
import io.windlass.kernel.spi.queue.ReaderGroups.GroupId;
import io.windlass.kernel.spi.queue.ReaderGroups.GroupState;
import io.windlass.kernel.spi.queue.ReaderGroups.MemberId;
import io.windlass.kernel.spi.queue.ReaderGroups.MemberState;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** Serves group membership: joining, sharing out partitions, and heartbeats. */
final class MemberApis<S> {
    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final int SESSION_MILLIS_MAX = 1_800_000;
    private static final int REBALANCE_MILLIS_MAX = 3_600_000;
    private static final int CLIENT_CHARS_MAX = 64;

    /** Leaves room for the rest of a member id. */
    private static final int INSTANCE_BYTES_MAX = 200;

    private final Desk<S> desk;

    MemberApis(Desk<S> desk) {
        this.desk = desk;
    }

    List<WireApi> all() {
        return List.of(
                WireApi.of(ApiKeys.JOIN_GROUP, 0, 9, Scope.READ, this::join),
                WireApi.of(ApiKeys.SYNC_GROUP, 0, 5, Scope.READ, this::sync),
                WireApi.of(ApiKeys.HEARTBEAT, 0, 4, Scope.READ, this::beat),
                WireApi.of(ApiKeys.LEAVE_GROUP, 0, 5, Scope.READ, new MemberLeaving<>(desk)::leave));
    }

    private void join(WireCall call) {
        JoinGroupRequestData asked = call.data(JoinGroupRequestData.class);
        String client = call.client();
        String named = client.substring(0, Math.min(CLIENT_CHARS_MAX, client.length()));
        boolean isNew = asked.memberId().isEmpty();
        String id = isNew ? newId(named, asked.groupInstanceId()) : asked.memberId();
        GroupId group = new GroupId(call.tenant(), GroupApis.name(asked.groupId()));
        MemberId member = new MemberId(group, id, -1);
        int wanted = call.version() == 0 ? asked.sessionTimeoutMs() : asked.rebalanceTimeoutMs();
        int rebalance = Math.min(wanted, REBALANCE_MILLIS_MAX);
        ReaderGroups.Joining joining = new ReaderGroups.Joining(
                member,
                isNew,
                named,
                Math.max(1, Math.min(asked.sessionTimeoutMs(), SESSION_MILLIS_MAX)),
                Math.max(1, rebalance),
                asked.protocolType().isEmpty() ? ReaderGroups.CONSUMER : asked.protocolType(),
                asked.protocols().stream()
                        .map(one -> new ReaderGroups.Protocol(one.name(), ByteBuffer.wrap(one.metadata())))
                        .toList());
        desk.submit(
                desk.broker().join(joining),
                reply -> call.attempt(() -> {
                    Errors error = WireErrors.ofGroup(reply.answer());
                    if (error == Errors.NONE) {
                        awaitOthers(call, member, rebalance);
                    } else {
                        refuse(call, id, error);
                    }
                }));
    }

    private static String newId(String client, String instance) {
        String uuid = UUID.randomUUID().toString();
        if (instance == null) {
            return client + "-" + uuid;
        }
        if (instance.getBytes(StandardCharsets.UTF_8).length > INSTANCE_BYTES_MAX) {
            throw Errors.INVALID_REQUEST.exception();
        }
        return ReaderGroups.staticId(instance, uuid);
    }

    private static void refuse(WireCall call, String member, Errors error) {
        call.answer(new JoinGroupResponseData()
                .setErrorCode(error.code())
                .setGenerationId(-1)
                .setProtocolName("")
                .setMemberId(member));
    }

    private void awaitOthers(WireCall call, MemberId member, int rebalanceMillis) {
        List<GroupState> told = new ArrayList<>();
        // The group continues without late members, which takes a little longer.
        long waitNanos = (rebalanceMillis + 5_000L) * NANOS_PER_MILLI;
        desk.ask(
                desk.broker().joined(member, waitNanos, told::add),
                reply -> call.attempt(() -> {
                    Errors error = WireErrors.ofGroup(reply.answer());
                    if (error == Errors.NONE) {
                        GroupState group = told.get(told.size() - 1);
                        call.answer(joined(call, member, group));
                    } else {
                        refuse(call, member.id(), error);
                    }
                }));
    }

    private static JoinGroupResponseData joined(WireCall call, MemberId member, GroupState group) {
        // A static leader that has taken its old place must not assign. Older versions cannot be
        // told so,
        // and hear of another leader instead.
        boolean isBack = group.leader().equals(member.id()) && group.phase().equals("Stable");
        String leader = isBack && call.version() < 9 ? "former-" + group.leader() : group.leader();
        List<JoinGroupResponseData.JoinGroupResponseMember> members = leader.equals(member.id())
                ? group.members().stream().map(MemberApis::shown).toList()
                : List.of();
        JoinGroupResponseData answer = new JoinGroupResponseData()
                .setGenerationId(group.generation())
                .setProtocolName(group.protocol())
                .setLeader(leader)
                .setSkipAssignment(isBack && call.version() >= 9)
                .setMemberId(member.id())
                .setMembers(members);
        return call.version() >= 7 ? answer.setProtocolType(group.type()) : answer;
    }

    private static JoinGroupResponseData.JoinGroupResponseMember shown(MemberState member) {
        return new JoinGroupResponseData.JoinGroupResponseMember()
                .setMemberId(member.id())
                .setGroupInstanceId(ReaderGroups.instance(member.id()).orElse(null))
                .setMetadata(bytes(member.metadata()));
    }

    /** The bytes that are left in a buffer. */
    static byte[] bytes(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(buffer.position(), bytes);
        return bytes;
    }

    private void sync(WireCall call) {
        SyncGroupRequestData asked = call.data(SyncGroupRequestData.class);
        GroupId group = new GroupId(call.tenant(), GroupApis.name(asked.groupId()));
        MemberId member = new MemberId(group, asked.memberId(), asked.generationId());
        List<MemberState> shares = asked.assignments().stream()
                .map(one ->
                        new MemberState(one.memberId(), "", ReaderGroups.NOTHING, ByteBuffer.wrap(one.assignment())))
                .toList();
        desk.submit(
                desk.broker().assign(member, shares),
                reply -> call.attempt(() -> {
                    Errors error = WireErrors.ofGroup(reply.answer());
                    if (error == Errors.NONE) {
                        awaitLeader(call, member);
                    } else {
                        call.answer(synced(error));
                    }
                }));
    }

    private static SyncGroupResponseData synced(Errors error) {
        return new SyncGroupResponseData().setErrorCode(error.code());
    }

    private void awaitLeader(WireCall call, MemberId member) {
        List<GroupState> told = new ArrayList<>();
        desk.ask(
                desk.broker().assigned(member, 30_000 * NANOS_PER_MILLI, told::add),
                reply -> call.attempt(() -> {
                    Errors error = WireErrors.ofGroup(reply.answer());
                    call.answer(error == Errors.NONE ? synced(call, member, told.get(told.size() - 1)) : synced(error));
                }));
    }

    private static SyncGroupResponseData synced(WireCall call, MemberId member, GroupState group) {
        if (group.generation() != member.generation() || !group.phase().equals("Stable")) {
            return synced(Errors.REBALANCE_IN_PROGRESS);
        }
        SyncGroupResponseData answer = new SyncGroupResponseData()
                .setAssignment(ReaderGroups.member(group, member.id())
                        .map(one -> bytes(one.assignment()))
                        .orElse(new byte[0]));
        return call.version() >= 5 ? answer.setProtocolType(group.type()).setProtocolName(group.protocol()) : answer;
    }

    private void beat(WireCall call) {
        HeartbeatRequestData asked = call.data(HeartbeatRequestData.class);
        GroupId group = new GroupId(call.tenant(), GroupApis.name(asked.groupId()));
        desk.submit(desk.broker().beat(new MemberId(group, asked.memberId(), asked.generationId())), reply -> {
            short error = WireErrors.ofGroup(reply.answer()).code();
            call.attempt(() -> call.answer(new HeartbeatResponseData().setErrorCode(error)));
        });
    }
}
