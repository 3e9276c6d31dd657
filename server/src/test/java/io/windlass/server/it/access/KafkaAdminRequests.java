package io.windlass.server.it.access;

import static io.windlass.server.it.access.KafkaRequests.needing;

import io.windlass.server.it.access.KafkaRequests.Example;
import java.util.List;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;

/** The administrative requests among the {@link KafkaRequests}. */
final class KafkaAdminRequests {
    private static final String NAME = "k-1";
    private static final byte TOPIC = 2;

    /** Matches all values of a filter of ACLs. */
    private static final byte ANY = 1;

    private KafkaAdminRequests() {}

    static List<Example> all() {
        var replace = new AlterConfigsRequestData();
        replace.resources()
                .add(new AlterConfigsRequestData.AlterConfigsResource()
                        .setResourceType(TOPIC)
                        .setResourceName(NAME));
        var edit = new IncrementalAlterConfigsRequestData();
        edit.resources()
                .add(new IncrementalAlterConfigsRequestData.AlterConfigsResource()
                        .setResourceType(TOPIC)
                        .setResourceName(NAME));
        var records = new DeleteRecordsRequestData();
        records.topics()
                .add(new DeleteRecordsRequestData.DeleteRecordsTopic()
                        .setName(NAME)
                        .setPartitions(List.of(new DeleteRecordsRequestData.DeleteRecordsPartition())));
        var acls = new DescribeAclsRequestData()
                .setResourceTypeFilter(ANY)
                .setOperation(ANY)
                .setPermissionType(ANY);
        var creation = new CreateAclsRequestData.AclCreation()
                .setResourceType(TOPIC)
                .setResourceName("any")
                .setOperation((byte) 2)
                .setPermissionType((byte) 3);
        var deletion = new DeleteAclsRequestData.DeleteAclsFilter()
                .setResourceTypeFilter(ANY)
                .setOperation(ANY)
                .setPermissionType(ANY);
        return List.of(
                needing("operate", replace, 1),
                needing("operate", edit, 1),
                needing("operate", records, 1),
                needing("operate", new OffsetDeleteRequestData().setGroupId(NAME), 0),
                needing("operate", new CreateAclsRequestData().setCreations(List.of(creation)), 1),
                needing("operate", new DeleteAclsRequestData().setFilters(List.of(deletion)), 1),
                needing("read", acls, 1),
                needing("read", new DescribeLogDirsRequestData().setTopics(null), 3),
                needing("read", new DescribeClientQuotasRequestData(), 0),
                needing("read", new ListPartitionReassignmentsRequestData(), 0));
    }
}
