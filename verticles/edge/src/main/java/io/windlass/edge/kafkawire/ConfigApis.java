package io.windlass.edge.kafkawire;

import io.vertx.core.Future;
import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.spi.queue.TopicCatalog;
import io.windlass.kernel.spi.queue.TopicCatalog.Operation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;

/** Serves the requests that show and change the settings of topics, and show those of brokers. */
record ConfigApis<S>(Desk<S> desk) {
    /** The operations in the order of their numbers in the protocol. */
    private static final List<Operation> OPERATIONS =
            List.of(Operation.SET, Operation.DELETE, Operation.APPEND, Operation.SUBTRACT);

    /** The changes of one topic or broker; reading them may throw Kafka's errors. */
    private record Resource(byte type, String name, Supplier<List<TopicCatalog.Edit>> edits) {}

    List<WireApi> all() {
        return List.of(
                WireApi.of(ApiKeys.DESCRIBE_CONFIGS, 0, 4, Scope.READ, this::describe),
                WireApi.of(ApiKeys.ALTER_CONFIGS, 0, 2, Scope.OPERATE, this::replace),
                WireApi.of(ApiKeys.INCREMENTAL_ALTER_CONFIGS, 0, 1, Scope.OPERATE, this::alter));
    }

    private Future<ApiMessage> describe(WireCall call, DescribeConfigsRequestData asked) {
        var names = asked.resources().stream()
                .filter(one -> one.resourceType() == ConfigResource.Type.TOPIC.id())
                .map(one -> one.resourceName());
        return desk.topics(call, names.toList())
                .map(topics -> new DescribeConfigsResponseData()
                        .setResults(asked.resources().stream()
                                .map(one -> described(call, one, topics))
                                .toList()));
    }

    private DescribeConfigsResponseData.DescribeConfigsResult described(
            WireCall call,
            DescribeConfigsRequestData.DescribeConfigsResource resource,
            Map<String, TopicCatalog.TopicState> topics) {
        String name = resource.resourceName();
        var result = new DescribeConfigsResponseData.DescribeConfigsResult()
                .setResourceType(resource.resourceType())
                .setResourceName(name);
        List<ShownConfig> all = List.of();
        if (resource.resourceType() == ConfigResource.Type.TOPIC.id()) {
            if (!topics.containsKey(name)) {
                Errors error =
                        call.maySee(name) ? Errors.UNKNOWN_TOPIC_OR_PARTITION : Errors.TOPIC_AUTHORIZATION_FAILED;
                return result.setErrorCode(error.code()).setErrorMessage(error.message());
            }
            all = ShownConfig.ofTopic(desk.broker(), topics.get(name));
        } else if (resource.resourceType() == ConfigResource.Type.BROKER.id() && !name.isEmpty()) {
            all = ShownConfig.ofBroker(desk, name, new Replication(desk.reachable(call)));
        }
        List<String> wanted = resource.configurationKeys();
        return result.setConfigs(all.stream()
                .filter(one -> wanted == null
                        || wanted.isEmpty()
                        || wanted.contains(one.setting().name()))
                .map(one -> one.described(call.data(DescribeConfigsRequestData.class), call.version()))
                .toList());
    }

    /** As in Kafka, the settings that this request leaves out get their defaults. */
    private Future<ApiMessage> replace(WireCall call, AlterConfigsRequestData asked) {
        List<Resource> resources = asked.resources().stream()
                .map(one -> new Resource(
                        one.resourceType(),
                        one.resourceName(),
                        () -> one.configs().stream().map(ConfigApis::value).toList()))
                .toList();
        var items = new AdminItems<>(call, resources, Resource::name, asked.validateOnly());
        return items.run(desk, one -> change(items, one, TopicCatalog.Mode.REPLACE), ConfigApis::replaced)
                .map(new AlterConfigsResponseData()::setResponses);
    }

    private static TopicCatalog.Edit value(AlterConfigsRequestData.AlterableConfig config) {
        return TopicCatalog.Edit.of(config.name(), Optional.ofNullable(config.value()));
    }

    private static AlterConfigsResponseData.AlterConfigsResourceResponse replaced(Resource one, ApiError error) {
        return new AlterConfigsResponseData.AlterConfigsResourceResponse()
                .setResourceType(one.type)
                .setResourceName(one.name)
                .setErrorCode(error.error().code())
                .setErrorMessage(error.message());
    }

    private Future<ApiMessage> alter(WireCall call, IncrementalAlterConfigsRequestData asked) {
        List<Resource> resources = asked.resources().stream()
                .map(one -> new Resource(
                        one.resourceType(),
                        one.resourceName(),
                        () -> one.configs().stream().map(ConfigApis::edit).toList()))
                .toList();
        var items = new AdminItems<>(call, resources, Resource::name, asked.validateOnly());
        return items.run(desk, one -> change(items, one, TopicCatalog.Mode.ALTER), ConfigApis::edited)
                .map(new IncrementalAlterConfigsResponseData()::setResponses);
    }

    private static TopicCatalog.Edit edit(IncrementalAlterConfigsRequestData.AlterableConfig config) {
        int number = config.configOperation();
        if (number < 0 || number >= OPERATIONS.size()) {
            throw Errors.INVALID_REQUEST.exception("there is no operation " + number);
        }
        Operation operation = OPERATIONS.get(number);
        if (config.value() == null && operation != Operation.DELETE) {
            throw Errors.INVALID_REQUEST.exception(config.name() + " needs a value");
        }
        return new TopicCatalog.Edit(config.name(), operation, operation == Operation.DELETE ? "" : config.value());
    }

    private static IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse edited(
            Resource one, ApiError error) {
        return new IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse()
                .setResourceType(one.type)
                .setResourceName(one.name)
                .setErrorCode(error.error().code())
                .setErrorMessage(error.message());
    }

    private Plan<S> change(AdminItems<Resource> items, Resource resource, TopicCatalog.Mode mode) {
        if (resource.type != ConfigResource.Type.TOPIC.id()) {
            throw Errors.INVALID_REQUEST.exception(
                    "only topics can be changed: nodes have their settings in windlass.yaml");
        }
        Replication replication = new Replication(desk.reachable(items.call()));
        List<TopicCatalog.Edit> edits =
                resource.edits.get().stream().map(replication::lowered).toList();
        return desk.broker()
                .change(
                        items.call().tenant(),
                        new TopicCatalog.Change(resource.name, mode, Optional.empty(), edits),
                        items.isDry());
    }
}
