package io.windlass.edge.kafkawire;

import io.vertx.core.Future;
import io.windlass.kernel.answer.AnswerNumbers;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.spi.queue.Broker;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.MemoryRecords;

/** Serves the requests that produce and fetch record batches. */
final class MessageApis<S> {
    private static final int BYTES_MAX = 4 << 20;
    private static final long WAIT_MILLIS_MAX = 30_000;
    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final String NO_BATCH = "unsound-batch";

    private final Desk<S> desk;
    private final BatchChecks checks = new BatchChecks();

    MessageApis(Desk<S> desk) {
        this.desk = desk;
    }

    List<WireApi> all() {
        return List.of(
                new WireApi(ApiKeys.PRODUCE, 3, 9, Optional.of(Scope.WRITE), call -> produce(List.of(call))),
                WireApi.of(ApiKeys.FETCH, 4, 11, Scope.READ, this::fetch));
    }

    /** Submits the batches of consecutive requests together, which keeps their order. */
    void produce(List<WireCall> calls) {
        List<Supplier<Read<Verb.Intent<S>>>> batches = new ArrayList<>();
        boolean isCompressed = false;
        for (WireCall call : calls) {
            for (var topic : call.data(ProduceRequestData.class).topicData()) {
                for (var part : topic.partitionData()) {
                    batches.add(append(call, topic.name(), part));
                    isCompressed |= part.records() instanceof MemoryRecords records
                            && BatchChecks.isCompressed(records.buffer());
                }
            }
        }
        if (isCompressed) {
            checks.run(batches)
                    .onSuccess(checked -> WireCall.attempt(calls, () -> submit(calls, checked)))
                    .onFailure(why -> WireCall.fail(calls, why));
        } else {
            submit(calls, batches.stream().map(Supplier::get).toList());
        }
    }

    private void submit(List<WireCall> calls, List<Read<Verb.Intent<S>>> intents) {
        desk.submitAll(intents, replies -> {
            Iterator<Reply> next = replies.iterator();
            calls.forEach(call -> WireCall.attempt(List.of(call), () -> answer(call, next)));
        });
    }

    private static void answer(WireCall call, Iterator<Reply> replies) {
        ProduceRequestData asked = call.data(ProduceRequestData.class);
        ProduceResponseData response = produced(asked, replies);
        if (asked.acks() == 0) {
            call.end();
        } else {
            call.answer(response);
        }
    }

    private Supplier<Read<Verb.Intent<S>>> append(
            WireCall call, String topic, ProduceRequestData.PartitionProduceData part) {
        if (!call.may(Scope.WRITE, topic)) {
            return () -> Read.bad(Malformed.FORBIDDEN, "", "the key may not write to this topic");
        }
        if (!(part.records() instanceof MemoryRecords records) || part.index() < 0) {
            return () -> Read.bad(NO_BATCH, "", "there are no records");
        }
        Broker.NamedPartition lane = new Broker.NamedPartition(topic, part.index());
        int tenant = call.tenant();
        return () -> desk.broker().append(tenant, lane, records.buffer());
    }

    private static ProduceResponseData produced(ProduceRequestData asked, Iterator<Reply> replies) {
        var data = new ProduceResponseData();
        for (var topic : asked.topicData()) {
            var result = new ProduceResponseData.TopicProduceResponse().setName(topic.name());
            for (var part : topic.partitionData()) {
                var answer = replies.next().answer();
                result.partitionResponses()
                        .add(new ProduceResponseData.PartitionProduceResponse()
                                .setIndex(part.index())
                                .setErrorCode(WireErrors.of(answer).code())
                                .setBaseOffset(AnswerNumbers.of(answer, "offset"))
                                .setLogAppendTimeMs(AnswerNumbers.of(answer, "append_time"))
                                .setLogStartOffset(0));
            }
            data.responses().add(result);
        }
        return data;
    }

    private Future<ApiMessage> fetch(WireCall call, FetchRequestData asked) {
        List<Broker.Wanted> wanted = new ArrayList<>();
        for (FetchRequestData.FetchTopic topic : asked.topics()) {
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
                .map(found -> {
                    if (found.stream().anyMatch(Broker.Found::hasMore)) {
                        wait.sawBacklog(System.nanoTime());
                    }
                    return fetched(asked, found);
                });
    }

    private static FetchResponseData fetched(FetchRequestData asked, List<Broker.Found> found) {
        Iterator<Broker.Found> next = found.iterator();
        List<FetchResponseData.FetchableTopicResponse> topics = new ArrayList<>();
        for (FetchRequestData.FetchTopic topic : asked.topics()) {
            topics.add(new FetchResponseData.FetchableTopicResponse()
                    .setTopic(topic.topic())
                    .setPartitions(topic.partitions().stream()
                            .map(part -> fetched(next.next()))
                            .toList()));
        }
        return new FetchResponseData().setResponses(topics);
    }

    private static FetchResponseData.PartitionData fetched(Broker.Found found) {

        return new FetchResponseData.PartitionData()
                .setPartitionIndex(found.wanted().lane().partition())
                .setErrorCode(WireErrors.of(found.trouble()).code())
                .setHighWatermark(found.end())
                .setLastStableOffset(found.stableEnd())
                .setLogStartOffset(found.start())
                .setAbortedTransactions(List.of())
                .setRecords(new PiecedResponse.Batches(found.batches()));
    }
}
