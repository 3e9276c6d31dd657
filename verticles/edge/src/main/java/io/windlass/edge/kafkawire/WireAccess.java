package io.windlass.edge.kafkawire;

import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.spi.queue.Broker;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;

/** Checks the requests of the Kafka port against the grants of their key. */
final class WireAccess {
    /** The system in grants. */
    static final String QUEUE = "queue";

    /** Requests that any key of the queue needs; their answers leave out what it may not see. */
    private static final Set<ApiKeys> OF_EVERY_CLIENT =
            Set.of(ApiKeys.METADATA, ApiKeys.DESCRIBE_CLUSTER, ApiKeys.DESCRIBE_CONFIGS);

    /** Requests that name nothing, or whose handlers check each name. */
    private static final Set<ApiKeys> WITH_ANY_PREFIX = Set.of(
            ApiKeys.PRODUCE,
            ApiKeys.FETCH,
            ApiKeys.INIT_PRODUCER_ID,
            ApiKeys.ADD_PARTITIONS_TO_TXN,
            ApiKeys.ADD_OFFSETS_TO_TXN,
            ApiKeys.END_TXN,
            ApiKeys.LIST_TRANSACTIONS,
            ApiKeys.DESCRIBE_TRANSACTIONS,
            ApiKeys.LIST_GROUPS,
            ApiKeys.DESCRIBE_LOG_DIRS,
            ApiKeys.DESCRIBE_ACLS,
            ApiKeys.CREATE_ACLS,
            ApiKeys.DELETE_ACLS,
            ApiKeys.LIST_PARTITION_REASSIGNMENTS,
            ApiKeys.DESCRIBE_CLIENT_QUOTAS,
            ApiKeys.CREATE_TOPICS,
            ApiKeys.DELETE_TOPICS,
            ApiKeys.CREATE_PARTITIONS,
            ApiKeys.ALTER_CONFIGS,
            ApiKeys.INCREMENTAL_ALTER_CONFIGS);

    /** Requests that name a group, and leave it as it is. */
    private static final Set<ApiKeys> LOOKS =
            Set.of(ApiKeys.FIND_COORDINATOR, ApiKeys.OFFSET_FETCH, ApiKeys.DESCRIBE_GROUPS);

    private WireAccess() {}

    /** The error for a request that needs {@code usual}; {@link Errors#NONE} if it is allowed. */
    static Errors refusal(WireCall call, Scope usual) {
        boolean isProducer = call.key() == ApiKeys.FIND_COORDINATOR
                && call.data(FindCoordinatorRequestData.class).keyType() == CoordinatorType.TRANSACTION.id();
        Scope scope = isProducer ? Scope.WRITE : usual;
        Principal caller = call.principal();
        boolean reads = caller.maySome(Broker.VIEW, Scope.READ) || caller.maySome(Broker.GROUP, Scope.READ);
        if (OF_EVERY_CLIENT.contains(call.key())) {
            return reads || caller.maySome(QUEUE, Scope.WRITE) || caller.maySome(QUEUE, Scope.OPERATE)
                    ? Errors.NONE
                    : Errors.CLUSTER_AUTHORIZATION_FAILED;
        }
        if (scope == Scope.READ ? !reads : !caller.maySome(QUEUE, scope)) {
            return Errors.CLUSTER_AUTHORIZATION_FAILED;
        }
        if (caller.may(QUEUE, scope, "") || WITH_ANY_PREFIX.contains(call.key())) {
            return Errors.NONE;
        }
        List<String> groups = RequestNames.groups(call).toList();
        List<String> topics = RequestNames.topics(call).toList();
        boolean isLook = scope == Scope.READ && LOOKS.contains(call.key());
        if (!groups.stream()
                .allMatch(name -> isLook
                        ? call.maySeeGroup(name)
                        : caller.may(scope == Scope.READ ? Broker.GROUP : QUEUE, scope, name))) {
            return Errors.GROUP_AUTHORIZATION_FAILED;
        }
        boolean isAllowed = topics.isEmpty()
                ? !groups.isEmpty() || call.may(scope, "")
                : topics.stream().allMatch(name -> call.may(scope, name));
        return isAllowed ? Errors.NONE : Errors.TOPIC_AUTHORIZATION_FAILED;
    }
}
