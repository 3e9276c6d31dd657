package io.windlass.edge.kafkawire;

import io.vertx.core.Future;
import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.spi.queue.ReaderGroups;
import io.windlass.kernel.spi.queue.ReaderGroups.GroupId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupResponseData.MemberResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** Serves the requests that keep and end the session of a member. An operator removes members by id or instance. */
record SessionApis<S>(Desk<S> desk) {
    List<WireApi> all() {
        return List.of(
                WireApi.of(ApiKeys.HEARTBEAT, 0, 4, Scope.READ, this::beat),
                WireApi.of(ApiKeys.LEAVE_GROUP, 0, 5, Scope.READ, this::leave));
    }

    private Future<ApiMessage> beat(WireCall call, HeartbeatRequestData asked) {
        var member =
                new ReaderGroups.MemberId(GroupApis.id(call, asked.groupId()), asked.memberId(), asked.generationId());
        return desk.submit(desk.broker().beat(member))
                .map(WireErrors::acceptedByGroup)
                .map(new HeartbeatResponseData());
    }

    private Future<ApiMessage> leave(WireCall call, LeaveGroupRequestData asked) {
        GroupId group = GroupApis.id(call, asked.groupId());
        if (call.version() < 3) {
            return desk.submit(desk.broker().leave(group, List.of(asked.memberId())))
                    .map(WireErrors::acceptedByGroup)
                    .map(new LeaveGroupResponseData());
        }
        if (asked.members().size() == 1 && !asked.members().get(0).memberId().isEmpty()) {
            return removeOne(group, asked.members().get(0));
        }
        return desk.groups(call, List.of(group.group()))
                .map(found -> found.stream()
                        .flatMap(one -> one.members().stream())
                        .map(ReaderGroups.MemberState::id)
                        .collect(Collectors.toSet()))
                .compose(ids -> remove(group, asked.members(), ids));
    }

    /** A member that leaves by itself need not read the others. */
    private Future<ApiMessage> removeOne(GroupId group, LeaveGroupRequestData.MemberIdentity member) {
        return submit(group, List.of(member.memberId()))
                .map(error -> new LeaveGroupResponseData().setMembers(List.of(result(member, error))));
    }

    private Future<ApiMessage> remove(
            GroupId group, List<LeaveGroupRequestData.MemberIdentity> asked, Set<String> ids) {
        Map<String, String> byInstance = new HashMap<>();
        ids.forEach(id -> ReaderGroups.instance(id).ifPresent(instance -> byInstance.put(instance, id)));
        Set<String> gone = new LinkedHashSet<>();
        List<MemberResponse> results = new ArrayList<>();
        for (var one : asked) {
            String holder = byInstance.getOrDefault(one.groupInstanceId(), "");
            String id = one.memberId().isEmpty() ? holder : one.memberId();
            Errors error = Errors.NONE;
            if (ids.contains(id)) {
                gone.add(id);
            } else {
                error = holder.isEmpty() ? Errors.UNKNOWN_MEMBER_ID : Errors.FENCED_INSTANCE_ID;
            }
            results.add(result(one, error));
        }
        return submit(group, List.copyOf(gone)).map(new LeaveGroupResponseData().setMembers(results));
    }

    /** Returns an error that concerns a member, and fails with any other. */
    private Future<Errors> submit(GroupId group, List<String> gone) {
        return desk.submit(desk.broker().leave(group, gone))
                .map(WireErrors::ofGroup)
                .map(error -> {
                    if (error != Errors.UNKNOWN_MEMBER_ID && error != Errors.FENCED_INSTANCE_ID) {
                        error.maybeThrow();
                    }
                    return error;
                });
    }

    private static MemberResponse result(LeaveGroupRequestData.MemberIdentity member, Errors error) {
        return new MemberResponse()
                .setMemberId(member.memberId())
                .setGroupInstanceId(member.groupInstanceId())
                .setErrorCode(error.code());
    }
}
