package io.windlass.edge.kafkawire;

import io.windlass.kernel.spi.queue.ReaderGroups;
import io.windlass.kernel.spi.queue.ReaderGroups.GroupId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupResponseData.MemberResponse;
import org.apache.kafka.common.protocol.Errors;

/** Serves the request with which members leave, or an operator removes them by id or instance. */
record MemberLeaving<S>(Desk<S> desk) {
    void leave(WireCall call) {
        var asked = call.data(LeaveGroupRequestData.class);
        GroupId group = new GroupId(call.tenant(), GroupApis.name(asked.groupId()));
        if (call.version() < 3) {
            desk.submit(
                    desk.broker().leave(group, List.of(asked.memberId())),
                    reply -> answer(call, WireErrors.ofGroup(reply.answer()), List.of()));
            return;
        }
        Told<ReaderGroups.GroupState> found = new Told<>();
        desk.run(desk.broker().groups(group.tenant(), List.of(group.group()), found), reply -> {
            if (reply.isAccepted()) {
                List<String> ids = found.all().stream()
                        .flatMap(one -> one.members().stream())
                        .map(ReaderGroups.MemberState::id)
                        .toList();
                call.attempt(() -> leave(call, group, asked.members(), ids));
            } else {
                answer(call, WireErrors.ofGroup(reply.answer()), List.of());
            }
        });
    }

    private void leave(
            WireCall call, GroupId group, List<LeaveGroupRequestData.MemberIdentity> asked, List<String> ids) {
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
        desk.submit(desk.broker().leave(group, List.copyOf(gone)), reply -> {
            Errors error = WireErrors.ofGroup(reply.answer());
            answer(call, error == Errors.UNKNOWN_MEMBER_ID ? Errors.NONE : error, results);
        });
    }

    private static void answer(WireCall call, Errors error, List<MemberResponse> members) {
        call.attempt(() -> call.answer(new LeaveGroupResponseData()
                .setErrorCode(error.code())
                .setMembers(error == Errors.NONE ? members : List.of())));
    }
}
