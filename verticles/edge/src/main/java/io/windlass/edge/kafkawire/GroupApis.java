package io.windlass.edge.kafkawire;

import io.vertx.core.Future;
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
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.utils.Utils;

/** Serves the requests that inspect and delete consumer groups. */
record GroupApis<S>(Desk<S> desk) {
    private static final int NAME_BYTES_MAX = 256;

    /** The group protocol from before Kafka 4. */
    private static final String TYPE = "classic";

    List<WireApi> all() {
        return List.of(
                WireApi.of(ApiKeys.DESCRIBE_GROUPS, 0, 5, Scope.READ, this::describe),
                WireApi.of(ApiKeys.LIST_GROUPS, 0, 5, Scope.READ, this::list),
                WireApi.of(ApiKeys.DELETE_GROUPS, 0, 2, Scope.OPERATE, this::delete));
    }

    /** The group that a request names, if the name is valid. */
    static GroupId id(WireCall call, String name) {
        boolean isName =
                name != null && !name.isEmpty() && name.getBytes(StandardCharsets.UTF_8).length <= NAME_BYTES_MAX;
        if (!isName) {
            throw new InvalidGroupIdException("a group has a name of 1 to 256 bytes");
        }
        return new GroupId(call.tenant(), name);
    }

    private Future<ApiMessage> describe(WireCall call, DescribeGroupsRequestData asked) {
        List<String> names = asked.groups().stream().distinct().toList();
        var data = new DescribeGroupsResponseData();
        return names.isEmpty()
                ? Future.succeededFuture(data)
                : desk.groups(call, names)
                        .map(found -> data.setGroups(names.stream()
                                .map(name -> described(name, found))
                                .toList()));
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
                .setClientId(ReaderGroups.clientId(member.client()))
                .setClientHost(ReaderGroups.host(member.client()))
                .setMemberMetadata(Utils.toArray(member.metadata()))
                .setMemberAssignment(Utils.toArray(member.assignment()));
    }

    private Future<ApiMessage> list(WireCall call, ListGroupsRequestData asked) {
        return desk.groups(call, List.of())
                .map(groups -> groups.stream()
                        .filter(group ->
                                allows(asked.statesFilter(), group.phase()) && allows(asked.typesFilter(), TYPE))
                        .filter(group -> call.maySeeGroup(group.name()))
                        .map(GroupApis::listed)
                        .toList())
                .map(new ListGroupsResponseData()::setGroups);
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

    private Future<ApiMessage> delete(WireCall call, DeleteGroupsRequestData asked) {
        var data = new DeleteGroupsResponseData();
        return Desk.inTurn(asked.groupsNames(), name -> deleteOne(call, name).map(data.results()::add))
                .map(data);
    }

    private Future<DeleteGroupsResponseData.DeletableGroupResult> deleteOne(WireCall call, String name) {
        return desk.run(desk.broker().removeGroup(new GroupId(call.tenant(), name)))
                .compose(answer -> call.record(name, answer))
                .map(answer -> new DeleteGroupsResponseData.DeletableGroupResult()
                        .setGroupId(name)
                        .setErrorCode(WireErrors.ofGroup(answer).code()));
    }
}
