package io.windlass.edge.kafkawire;

import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.spi.queue.ReaderGroups;
import io.windlass.kernel.spi.queue.ReaderGroups.GroupId;
import io.windlass.kernel.spi.queue.ReaderGroups.GroupState;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.kafka.common.errors.InvalidGroupIdException;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** Serves the requests that inspect and delete consumer groups. */
final class GroupApis<S> {
    private static final int NAME_BYTES_MAX = 256;

    /** The group protocol from before Kafka 4. */
    private static final String TYPE = "classic";

    private final Desk<S> desk;

    GroupApis(Desk<S> desk) {
        this.desk = desk;
    }

    List<WireApi> all() {
        return List.of(
                WireApi.of(ApiKeys.DESCRIBE_GROUPS, 0, 5, Scope.READ, this::describe),
                WireApi.of(ApiKeys.LIST_GROUPS, 0, 5, Scope.READ, this::list),
                WireApi.of(ApiKeys.DELETE_GROUPS, 0, 2, Scope.OPERATE, this::delete));
    }

    /** The name of a group as a client sends it, if it is a valid group name. */
    static String name(String name) {
        boolean isName =
                name != null && !name.isEmpty() && name.getBytes(StandardCharsets.UTF_8).length <= NAME_BYTES_MAX;
        if (!isName) {
            throw new InvalidGroupIdException("a group has a name of 1 to 256 bytes");
        }
        return name;
    }

    private void describe(WireCall call) {
        List<String> names = call.data(DescribeGroupsRequestData.class).groups().stream()
                .distinct()
                .toList();
        Told<GroupState> found = new Told<>();
        if (names.isEmpty()) {
            call.answer(new DescribeGroupsResponseData());
            return;
        }
        desk.run(desk.broker().groups(call.tenant(), names, found), reply -> {
            Errors error = WireErrors.ofGroup(reply.answer());
            call.attempt(() -> {
                if (error == Errors.NONE) {
                    call.answer(described(names, found.all()));
                } else {
                    call.refuse(error);
                }
            });
        });
    }

    private static DescribeGroupsResponseData described(List<String> names, List<GroupState> found) {
        return new DescribeGroupsResponseData()
                .setGroups(names.stream().map(name -> described(name, found)).toList());
    }

    private static DescribeGroupsResponseData.DescribedGroup described(String name, List<GroupState> found) {
        GroupState group = found.stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseGet(() -> ReaderGroups.missing(name));
        return new DescribeGroupsResponseData.DescribedGroup()
                .setGroupId(name)
                .setGroupState(group.phase())
                .setProtocolType(group.type())
                .setProtocolData(group.protocol())
                .setMembers(group.members().stream().map(GroupApis::described).toList());
    }

    private static DescribeGroupsResponseData.DescribedGroupMember described(ReaderGroups.MemberState member) {
        return new DescribeGroupsResponseData.DescribedGroupMember()
                .setMemberId(member.id())
                .setGroupInstanceId(ReaderGroups.instance(member.id()).orElse(null))
                .setClientId(member.client())
                .setMemberMetadata(MemberApis.bytes(member.metadata()))
                .setMemberAssignment(MemberApis.bytes(member.assignment()));
    }

    private void list(WireCall call) {
        Told<GroupState> found = new Told<>();
        desk.run(
                desk.broker().groups(call.tenant(), List.of(), found),
                reply -> call.attempt(() -> call.answer(new ListGroupsResponseData()
                        .setErrorCode(WireErrors.ofGroup(reply.answer()).code())
                        .setGroups(listed(call, found.all())))));
    }

    private static List<ListGroupsResponseData.ListedGroup> listed(WireCall call, List<GroupState> groups) {
        var asked = call.data(ListGroupsRequestData.class);
        return groups.stream()
                .filter(group -> allows(asked.statesFilter(), group.phase()) && allows(asked.typesFilter(), TYPE))
                .filter(group -> call.principal().may(WireAccess.QUEUE, Scope.READ, group.name()))
                .map(GroupApis::listed)
                .toList();
    }

    private static boolean allows(List<String> filter, String value) {
        return filter.isEmpty() || filter.stream().anyMatch(value::equalsIgnoreCase);
    }

    private static ListGroupsResponseData.ListedGroup listed(GroupState group) {
        return new ListGroupsResponseData.ListedGroup()
                .setGroupId(group.name())
                .setGroupType(TYPE)
                .setProtocolType(group.type())
                .setGroupState(group.phase());
    }

    private void delete(WireCall call) {
        DeleteGroupsResponseData.DeletableGroupResultCollection results =
                new DeleteGroupsResponseData.DeletableGroupResultCollection();
        delete(call, call.data(DeleteGroupsRequestData.class).groupsNames(), results);
    }

    /** Deletes the named groups one after another. */
    private void delete(
            WireCall call, List<String> names, DeleteGroupsResponseData.DeletableGroupResultCollection results) {
        if (names.isEmpty()) {
            call.answer(new DeleteGroupsResponseData().setResults(results));
            return;
        }
        String name = names.get(0);
        desk.run(desk.broker().removeGroup(new GroupId(call.tenant(), name)), reply -> {
            Errors error = WireErrors.ofGroup(reply.answer());
            results.add(new DeleteGroupsResponseData.DeletableGroupResult()
                    .setGroupId(name)
                    .setErrorCode(error.code()));
            call.record(name, reply, () -> delete(call, names.subList(1, names.size()), results));
        });
    }
}
