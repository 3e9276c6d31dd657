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
        return desk.groups(call, List.of(group.group()))
                .map(found -> found.stream()
                        .flatMap(one -> one.members().stream())
                        .map(ReaderGroups.MemberState::id)
                        .toList())
                .compose(ids -> remove(group, asked.members(), ids));
    }

    private Future<ApiMessage> remove(
            GroupId group, List<LeaveGroupRequestData.MemberIdentity> asked, List<String> ids) {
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
            results.add(new MemberResponse()
                    .setMemberId(one.memberId())
                    .setGroupInstanceId(one.groupInstanceId())
                    .setErrorCode(error.code()));
        }
        return desk.submit(desk.broker().leave(group, List.copyOf(gone)))
                .map(WireErrors::ofGroup)
                .map(error -> {
                    if (error != Errors.UNKNOWN_MEMBER_ID) {
                        error.maybeThrow();
                    }
                    return new LeaveGroupResponseData().setMembers(results);
                });
    }
}
