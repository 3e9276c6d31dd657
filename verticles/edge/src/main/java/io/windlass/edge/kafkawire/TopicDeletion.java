package io.windlass.edge.kafkawire;

import io.vertx.core.Future;
import io.windlass.kernel.spi.queue.TopicCatalog.TopicState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** Serves the request that deletes topics, by name or by id. */
record TopicDeletion<S>(Desk<S> desk) {
    Future<ApiMessage> delete(WireCall call, DeleteTopicsRequestData asked) {
        List<DeleteTopicState> topics = call.version() >= 6
                ? asked.topics()
                : asked.topicNames().stream()
                        .map(name -> new DeleteTopicState().setName(name))
                        .toList();
        if (topics.stream().allMatch(one -> one.name() != null)) {
            return remove(call, topics, Map.of());
        }
        return desk.visibleTopics(call, List.of())
                .map(all -> all.stream().collect(Collectors.toMap(TopicApis::id, TopicState::name)))
                .compose(names -> remove(call, topics, names));
    }

    private Future<ApiMessage> remove(WireCall call, List<DeleteTopicState> topics, Map<Uuid, String> names) {
        Function<DeleteTopicState, Optional<String>> name =
                one -> Optional.ofNullable(one.name() == null ? names.get(one.topicId()) : one.name());
        var items = new AdminItems<>(
                call, topics, one -> name.apply(one).orElseGet(one.topicId()::toString), /* isDry= */ false);
        return items.run(
                        desk,
                        one -> desk.broker()
                                .removeTopic(
                                        call.tenant(), name.apply(one).orElseThrow(Errors.UNKNOWN_TOPIC_ID::exception)),
                        (one, error) -> new DeleteTopicsResponseData.DeletableTopicResult()
                                .setName(name.apply(one).orElse(null))
                                .setTopicId(one.topicId())
                                .setErrorCode(error.error().code())
                                .setErrorMessage(error.message()))
                .map(results -> new DeleteTopicsResponseData()
                        .setResponses(new DeleteTopicsResponseData.DeletableTopicResultCollection(results.iterator())));
    }
}
