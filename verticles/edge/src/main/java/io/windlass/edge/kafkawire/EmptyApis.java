package io.windlass.edge.kafkawire;

import io.windlass.kernel.endpoint.Endpoint.Scope;
import java.util.List;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * Serves the requests about things that the queue does not have, which Kafka's tools send in
 * passing.
 */
final class EmptyApis {
    private EmptyApis() {}

    static List<WireApi> all() {
        return List.of(
                WireApi.local(ApiKeys.DESCRIBE_ACLS, 0, 3, Scope.READ, call -> new DescribeAclsResponseData()),
                WireApi.local(ApiKeys.CREATE_ACLS, 0, 3, Scope.OPERATE, EmptyApis::refuseAcls),
                WireApi.local(ApiKeys.DELETE_ACLS, 0, 3, Scope.OPERATE, EmptyApis::refuseAcls),
                WireApi.local(
                        ApiKeys.DESCRIBE_CLIENT_QUOTAS,
                        0,
                        1,
                        Scope.READ,
                        call -> new DescribeClientQuotasResponseData()),
                WireApi.local(
                        ApiKeys.LIST_PARTITION_REASSIGNMENTS,
                        0,
                        0,
                        Scope.READ,
                        call -> new ListPartitionReassignmentsResponseData()));
    }

    private static ApiMessage refuseAcls(WireCall call) {
        throw Errors.SECURITY_DISABLED.exception("there are no ACLs: give the client an API key with grants");
    }
}
