package io.windlass.edge.external.hazelcast;

import io.windlass.edge.listener.Address;
import java.util.Map;

/**
 * The addresses of the directory's members.
 *
 * @param cluster the cluster name; members of other clusters are refused
 * @param node this node's name
 * @param members the member addresses by node name, including this node
 * @param listen the host that this node's member binds
 */
public record DirectorySettings(String cluster, String node, Map<String, Address> members, String listen) {
    Address own() {
        return members.get(node);
    }
}
