package io.windlass.edge.kafkawire;

import io.vertx.core.Future;
import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.spi.queue.ReaderGroups;
import io.windlass.kernel.spi.queue.ReaderGroups.GroupState;
import io.windlass.kernel.spi.queue.ReaderGroups.MemberId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;

/** Serves the two rounds of a rebalance: joining, and sharing out partitions. */
record MemberApis<S>(Desk<S> desk) {
    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final int SESSION_MILLIS_MAX = 1_800_000;
    private static final int CLIENT_CHARS_MAX = 64;

    /** Leaves room for the rest of a member id. */
    private static final int INSTANCE_BYTES_MAX = 200;

    List<WireApi> all() {
        return List.of(
                WireApi.of(ApiKeys.JOIN_GROUP, 0, 9, Scope.READ, this::join),
                WireApi.of(ApiKeys.SYNC_GROUP, 0, 5, Scope.READ, this::sync));
    }

    private Future<ApiMessage> join(WireCall call, JoinGroupRequestData asked) {
        String client = call.client();
        String named = client.substring(0, Math.min(CLIENT_CHARS_MAX, client.length()));
        boolean isNew = asked.memberId().isEmpty();
        String id = isNew ? newId(named, asked.groupInstanceId()) : asked.memberId();
        MemberId member = new MemberId(GroupApis.id(call, asked.groupId()), id, -1);
        int rebalance = call.version() == 0 ? asked.sessionTimeoutMs() : asked.rebalanceTimeoutMs();
        ReaderGroups.Joining joining = new ReaderGroups.Joining(
                member,
                isNew,
                ReaderGroups.clientAt(named, call.session().client()),
                Math.max(1, Math.min(asked.sessionTimeoutMs(), SESSION_MILLIS_MAX)),
                Math.max(1, rebalance),
                asked.protocolType().isEmpty() ? ReaderGroups.CONSUMER : asked.protocolType(),
                asked.protocols().stream()
                        .map(one -> new ReaderGroups.Protocol(one.name(), ByteBuffer.wrap(one.metadata())))
                        .toList());
        // Older clients cannot be asked to come back with an id.
        boolean needsId = isNew && asked.groupInstanceId() == null && call.version() >= 4;
        Future<ApiMessage> answer = needsId ? reserve(desk.broker().reserve(joining), id) : enter(call, joining);
        return answer.recover(WireErrors.answering(new JoinGroupResponseData().setMemberId(id)::setErrorCode));
    }

    private Future<ApiMessage> reserve(Verb.Intent<S> reservation, String id) {
        return desk.submit(reservation)
                .map(WireErrors::acceptedByGroup)
                .map(new JoinGroupResponseData().setMemberId(id).setErrorCode(Errors.MEMBER_ID_REQUIRED.code()));
    }

    private Future<ApiMessage> enter(WireCall call, ReaderGroups.Joining joining) {
        MemberId member = joining.member();
        // The group continues without late members, which takes a little longer.
        long waitNanos = (joining.rebalanceMillis() + 5_000L) * NANOS_PER_MILLI;
        return submitAndWait(desk.broker().join(joining), found -> desk.broker().joined(member, waitNanos, found))
                .map(group -> joined(call, member, group));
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

    /** Submits a member's command, and then waits for the other members. */
    private Future<GroupState> submitAndWait(
            Verb.Intent<S> intent, Function<Consumer<GroupState>, Verb.Inquiry<S>> wait) {
        GroupState[] last = new GroupState[1];
        return desk.submit(intent)
                .map(WireErrors::acceptedByGroup)
                .compose(accepted -> desk.ask(wait.apply(group -> last[0] = group)))
                .map(WireErrors::acceptedByGroup)
                .map(accepted -> last[0]);
    }

    private static ApiMessage joined(WireCall call, MemberId member, GroupState group) {
        // A static leader that has taken its old place must not assign. Older versions cannot be
        // told so, and hear of another leader instead.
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

    private static JoinGroupResponseData.JoinGroupResponseMember shown(ReaderGroups.MemberState member) {
        return new JoinGroupResponseData.JoinGroupResponseMember()
                .setMemberId(member.id())
                .setGroupInstanceId(ReaderGroups.instance(member.id()).orElse(null))
                .setMetadata(Utils.toArray(member.metadata()));
    }

    private Future<ApiMessage> sync(WireCall call, SyncGroupRequestData asked) {
        MemberId member = new MemberId(GroupApis.id(call, asked.groupId()), asked.memberId(), asked.generationId());
        List<ReaderGroups.MemberState> shares = asked.assignments().stream()
                .map(one -> new ReaderGroups.MemberState(
                        one.memberId(), "", ReaderGroups.NOTHING, ByteBuffer.wrap(one.assignment())))
                .toList();
        return submitAndWait(
                        desk.broker().assign(member, shares),
                        found -> desk.broker().assigned(member, 30_000 * NANOS_PER_MILLI, found))
                .map(group -> synced(call, member, group));
    }

    private static SyncGroupResponseData synced(WireCall call, MemberId member, GroupState group) {
        if (group.generation() != member.generation() || !group.phase().equals("Stable")) {
            throw Errors.REBALANCE_IN_PROGRESS.exception();
        }
        SyncGroupResponseData answer = new SyncGroupResponseData()
                .setAssignment(ReaderGroups.member(group, member.id())
                        .map(one -> Utils.toArray(one.assignment()))
                        .orElse(new byte[0]));
        return call.version() >= 5 ? answer.setProtocolType(group.type()).setProtocolName(group.protocol()) : answer;
    }
}
