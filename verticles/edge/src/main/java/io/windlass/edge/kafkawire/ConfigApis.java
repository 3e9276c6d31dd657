package io.windlass.edge.kafkawire;

import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.spi.queue.Broker;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** Reports the settings of topics under Kafka's configuration names. */
final class ConfigApis<S> {
    static final String RETENTION_MILLIS = "retention.ms";
    static final String RETENTION_BYTES = "retention.bytes";

    /** The config source of a value that is set on the topic itself. */
    private static final byte OF_TOPIC = 1;

    private final Desk<S> desk;

    ConfigApis(Desk<S> desk) {
        this.desk = desk;
    }

    List<WireApi> all() {
        return List.of(WireApi.of(ApiKeys.DESCRIBE_CONFIGS, 1, 4, Scope.READ, this::describe));
    }

    private void describe(WireCall call) {
        List<DescribeConfigsResource> asked =
                call.data(DescribeConfigsRequestData.class).resources();
        List<String> names =
                asked.stream()
                        .filter(ConfigApis::isTopic)
                        .map(DescribeConfigsResource::resourceName)
                        .toList();
        if (names.isEmpty()) {
            call.answer(answer(asked, List.of()));
            return;
        }
        Told<Broker.TopicTerms> found = new Told<>();
        desk.run(
                desk.broker().topics(call.tenant(), names, found),
                reply -> call.ifAccepted(reply, () -> call.answer(answer(asked, found.all()))));
    }

    private static boolean isTopic(DescribeConfigsResource resource) {
        return resource.resourceType() == ConfigResource.Type.TOPIC.id();
    }

    private static DescribeConfigsResponseData answer(
            List<DescribeConfigsResource> asked, List<Broker.TopicTerms> found) {
        return new DescribeConfigsResponseData()
                .setResults(asked.stream().map(resource -> result(resource, found)).toList());
    }

    private static DescribeConfigsResult result(
            DescribeConfigsResource resource, List<Broker.TopicTerms> found) {
        DescribeConfigsResult result =
                new DescribeConfigsResult()
                        .setResourceType(resource.resourceType())
                        .setResourceName(resource.resourceName());
        if (!isTopic(resource)) {
            return result;
        }
        return found.stream()
                .filter(topic -> topic.name().equals(resource.resourceName()))
                .findFirst()
                .map(topic -> result.setConfigs(configs(topic, resource.configurationKeys())))
                .orElseGet(() -> result.setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code()));
    }

    private static List<DescribeConfigsResourceResult> configs(
            Broker.TopicTerms topic, List<String> wanted) {
        Map<String, String> all = new LinkedHashMap<>();
        all.put("cleanup.policy", "delete");
        all.put(RETENTION_MILLIS, Long.toString(topic.retentionMillis()));
        all.put(RETENTION_BYTES, Long.toString(topic.retentionBytes().orElse(-1L)));
        all.put("max.message.bytes", "1048588");
        all.put("message.timestamp.type", "CreateTime");
        return all.entrySet().stream()
                .filter(one -> wanted == null || wanted.isEmpty() || wanted.contains(one.getKey()))
                .map(
                        one ->
                                new DescribeConfigsResourceResult()
                                        .setName(one.getKey())
                                        .setValue(one.getValue())
                                        .setConfigSource(OF_TOPIC))
                .toList();
    }
}
