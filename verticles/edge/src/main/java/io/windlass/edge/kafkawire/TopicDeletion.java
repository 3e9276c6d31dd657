package io.windlass.edge.kafkawire;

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
import org.apache.kafka.common.protocol.Errors;

/** Serves the request that deletes topics, by name or by id. */
record TopicDeletion<S>(Desk<S> desk) {
    void delete(WireCall call) {
        var asked = call.data(DeleteTopicsRequestData.class);
        List<DeleteTopicState> topics = call.version() >= 6
                ? asked.topics()
                : asked.topicNames().stream()
                        .map(name -> new DeleteTopicState().setName(name))
                        .toList();
        if (topics.stream().allMatch(one -> one.name() != null)) {
            delete(call, topics, Map.of());
            return;
        }
        Told<TopicState> found = new Told<>();
        desk.run(
                desk.broker().topics(call.tenant(), List.of(), found),
                reply -> call.ifAccepted(
                        reply,
                        () -> delete(
                                call,
                                topics,
                                found.all().stream()
                                        .filter(one -> WireAccess.maySee(call.principal(), one.name()))
                                        .collect(Collectors.toMap(TopicApis::id, TopicState::name)))));
    }

    private void delete(WireCall call, List<DeleteTopicState> topics, Map<Uuid, String> names) {
        Function<DeleteTopicState, Optional<String>> name =
                one -> Optional.ofNullable(one.name() == null ? names.get(one.topicId()) : one.name());
        var items = new AdminItems<>(call, topics, one -> name.apply(one).orElseGet(one.topicId()::toString), false);
        items.run(
                desk,
                one -> desk.broker()
                        .removeTopic(call.tenant(), name.apply(one).orElseThrow(Errors.UNKNOWN_TOPIC_ID::exception)),
                errors -> {
                    var results = items.results(
                            errors,
                            (one, error) -> new DeleteTopicsResponseData.DeletableTopicResult()
                                    .setName(name.apply(one).orElse(null))
                                    .setTopicId(one.topicId())
                                    .setErrorCode(error.error().code())
                                    .setErrorMessage(error.message()));
                    call.answer(new DeleteTopicsResponseData()
                            .setResponses(
                                    new DeleteTopicsResponseData.DeletableTopicResultCollection(results.iterator())));
                });
    }
}
