package io.windlass.edge.kafkawire;

import io.windlass.edge.listener.Address;
import io.windlass.kernel.endpoint.Endpoint.Scope;
import java.util.List;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/** Serves the requests that list the brokers, and find the coordinator of a group. */
record ClusterApis<S>(Desk<S> desk) {
    List<WireApi> all() {
        return List.of(
                WireApi.local(ApiKeys.FIND_COORDINATOR, 0, 4, Scope.READ, this::coordinator),
                WireApi.local(ApiKeys.DESCRIBE_CLUSTER, 0, 1, Scope.READ, this::cluster));
    }

    /** A group and a transactional id of the same name have the same coordinator. */
    private ApiMessage coordinator(WireCall call) {
        WireNodes.Reachable there = desk.reachable(call);
        var data = new FindCoordinatorResponseData();
        for (String key : RequestNames.groups(call).toList()) {
            WireNodes.Node leader =
                    there.log(desk.broker().route(call.tenant(), key)).leader();
            Address address = leader.address();
            if (call.version() < 4) {
                return data.setNodeId(leader.number()).setHost(address.host()).setPort(address.port());
            }
            data.coordinators()
                    .add(new FindCoordinatorResponseData.Coordinator()
                            .setKey(key)
                            .setNodeId(leader.number())
                            .setHost(address.host())
                            .setPort(address.port()));
        }
        return data;
    }

    private ApiMessage cluster(WireCall call) {
        WireNodes.Reachable there = desk.reachable(call);
        var data = new DescribeClusterResponseData()
                .setClusterId(desk.nodes().clusterId())
                .setControllerId(there.controller().number());
        for (WireNodes.Node node : there.all()) {
            data.brokers()
                    .add(new DescribeClusterResponseData.DescribeClusterBroker()
                            .setBrokerId(node.number())
                            .setHost(node.address().host())
                            .setPort(node.address().port()));
        }
        return data;
    }
}
