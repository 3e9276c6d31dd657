package io.windlass.edge.kafkawire;

import io.vertx.core.Future;
import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.spi.queue.Broker;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** Serves the request that fetches record batches. */
record FetchApis<S>(Desk<S> desk) {
    /** The first version that has the ids of topics in place of their names. */
    private static final int BY_ID = 13;

    private static final int BYTES_MAX = 4 << 20;
    private static final long WAIT_MILLIS_MAX = 30_000;
    private static final long NANOS_PER_MILLI = 1_000_000;

    List<WireApi> all() {
        return List.of(WireApi.of(ApiKeys.FETCH, 4, 17, Scope.READ, this::resolve));
    }

    /** Gives the topics their names. One with an unknown id keeps the empty name, which no topic has. */
    private Future<ApiMessage> resolve(WireCall call, FetchRequestData asked) {
        if (call.version() < BY_ID) {
            return fetch(call, asked);
        }
        TopicNames names = call.session().topicNames();
        return names.learn(
                        asked.topics().stream().map(topic -> topic.topicId()).toList(),
                        wanted -> desk.visibleTopics(call, wanted))
                .compose(known -> {
                    asked.topics().forEach(topic -> topic.setTopic(names.of(topic.topicId())));
                    return fetch(call, asked);
                });
    }

    /** Takes the name from the topics that turn out to be deleted. */
    private Future<?> confirm(WireCall call, FetchRequestData asked, List<Broker.Found> found) {
        if (call.version() < BY_ID) {
            return Future.succeededFuture();
        }
        TopicNames names = call.session().topicNames();
        List<Uuid> ids = asked.topics().stream()
                .flatMap(topic -> topic.partitions().stream().map(part -> topic.topicId()))
                .toList();
        return names.confirm(ids, found, wanted -> desk.visibleTopics(call, wanted))
                .onSuccess(known -> asked.topics().forEach(topic -> topic.setTopic(names.of(topic.topicId()))));
    }

    private Future<ApiMessage> fetch(WireCall call, FetchRequestData asked) {
        List<Broker.Wanted> wanted = new ArrayList<>();
        for (FetchRequestData.FetchTopic topic : asked.topics()) {
            if (!topic.topic().isEmpty() && !call.may(Scope.READ, topic.topic())) {
                throw Errors.TOPIC_AUTHORIZATION_FAILED.exception();
            }
            for (FetchRequestData.FetchPartition part : topic.partitions()) {
                wanted.add(new Broker.Wanted(
                        new Broker.NamedPartition(topic.topic(), part.partition()),
                        part.fetchOffset(),
                        part.partitionMaxBytes()));
            }
        }
        long waitMillis = Math.max(0, Math.min(asked.maxWaitMs(), WAIT_MILLIS_MAX));
        FetchWait wait = call.session().fetchWait();
        Broker.FetchLimits limits = new Broker.FetchLimits(
                asked.minBytes(),
                Math.min(asked.maxBytes(), BYTES_MAX),
                wait.nanos(waitMillis * NANOS_PER_MILLI, System.nanoTime()),
                asked.isolationLevel() != 0);
        var lease = call.session().leases().begin();
        return desk.<Broker.Found>read(
                        found -> desk.broker().fetch(call.tenant(), wanted, limits, lease, found), WireErrors::of)
                .compose(found -> confirm(call, asked, found).map(found))
                .map(found -> {
                    if (found.stream().anyMatch(Broker.Found::hasMore)) {
                        wait.sawBacklog(System.nanoTime());
                    }
                    Iterator<Broker.Found> next = found.iterator();
                    return response(asked, topic -> {
                        Broker.Found part = next.next();
                        return call.version() >= BY_ID && topic.isEmpty()
                                ? failed(Errors.UNKNOWN_TOPIC_ID)
                                : fetched(part, limits.isCommitted());
                    });
                });
    }

    /** The refusal of a whole fetch. librdkafka cannot parse null records, and repeats such a fetch without a pause. */
    static FetchResponseData refused(FetchRequestData asked, Errors error) {
        return response(asked, topic -> failed(error)).setErrorCode(error.code());
    }

    private static FetchResponseData.PartitionData failed(Errors error) {
        return new FetchResponseData.PartitionData()
                .setErrorCode(error.code())
                .setHighWatermark(-1)
                .setRecords(new PiecedResponse.Batches(List.of()));
    }

    private static FetchResponseData response(
            FetchRequestData asked, Function<String, FetchResponseData.PartitionData> next) {
        var data = new FetchResponseData();
        for (var topic : asked.topics()) {
            var result = new FetchResponseData.FetchableTopicResponse()
                    .setTopic(topic.topic())
                    .setTopicId(topic.topicId());
            topic.partitions()
                    .forEach(part ->
                            result.partitions().add(next.apply(topic.topic()).setPartitionIndex(part.partition())));
            data.responses().add(result);
        }
        return data;
    }

    private static FetchResponseData.PartitionData fetched(Broker.Found found, boolean isCommitted) {
        return new FetchResponseData.PartitionData()
                .setErrorCode(WireErrors.of(found.trouble()).code())
                .setHighWatermark(found.end())
                .setLastStableOffset(found.stableEnd())
                .setLogStartOffset(found.start())
                .setAbortedTransactions(
                        isCommitted
                                ? found.aborted().stream()
                                        .map(one -> new FetchResponseData.AbortedTransaction()
                                                .setProducerId(one.producer())
                                                .setFirstOffset(one.offset()))
                                        .toList()
                                : null)
                .setRecords(new PiecedResponse.Batches(found.batches()));
    }
}
