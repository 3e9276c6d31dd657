package io.windlass.edge.kafkawire;

import io.vertx.core.Future;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.AnswerNumbers;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.spi.queue.Broker;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.MemoryRecords;

/** Serves the requests that produce record batches. */
final class MessageApis<S> {

    private static final String NO_BATCH = "unsound-batch";

    private final Desk<S> desk;
    private final BatchChecks checks = new BatchChecks();

    MessageApis(Desk<S> desk) {
        this.desk = desk;
    }

    List<WireApi> all() {
        return List.of(new WireApi(ApiKeys.PRODUCE, 3, 9, Optional.of(Scope.WRITE), call -> produce(List.of(call))));
    }

    /** Submits the batches of consecutive requests together, which keeps their order. */
    void produce(List<WireCall> calls) {
        List<Supplier<Read<Verb.Intent<S>>>> batches = new ArrayList<>();
        boolean isCostly = false;
        for (WireCall call : calls) {
            for (var topic : call.data(ProduceRequestData.class).topicData()) {
                for (var part : topic.partitionData()) {
                    batches.add(append(call, topic.name(), part));
                    isCostly |=
                            part.records() instanceof MemoryRecords records && BatchChecks.isCostly(records.buffer());
                }
            }
        }
        if (isCostly) {
            checks.run(batches)
                    .onSuccess(checked -> WireCall.attempt(calls, () -> submit(calls, checked)))
                    .onFailure(why -> WireCall.fail(calls, why));
        } else {
            submit(calls, batches.stream().map(Supplier::get).toList());
        }
    }

    private void submit(List<WireCall> calls, List<Read<Verb.Intent<S>>> intents) {
        if (intents.stream()
                .noneMatch(one -> one instanceof Read.Good<Verb.Intent<S>> good
                        && good.value().spread().isPresent())) {
            desk.submitAll(
                    intents,
                    replies -> answerAll(
                            calls, replies.stream().map(reply -> reply.answer()).iterator()));
        } else {
            List<Answer> answers = new ArrayList<>();
            Desk.inTurn(intents, one -> submitAlone(one).map(answers::add))
                    .onComplete(done -> answerAll(calls, answers.iterator()), why -> WireCall.fail(calls, why));
        }
    }

    /** A large batch takes several steps, which later batches must not overtake. */
    private Future<Answer> submitAlone(Read<Verb.Intent<S>> intent) {
        return intent instanceof Read.Good<Verb.Intent<S>> good
                ? good.value().spread().map(plan -> desk.run(plan.apply(0))).orElseGet(() -> desk.submit(good.value()))
                : Future.future(done -> desk.submitAll(
                        List.of(intent), replies -> done.complete(replies.get(0).answer())));
    }

    private static void answerAll(List<WireCall> calls, Iterator<Answer> next) {
        calls.forEach(call -> WireCall.attempt(List.of(call), () -> answer(call, next)));
    }

    private static void answer(WireCall call, Iterator<Answer> replies) {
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

    private static ProduceResponseData produced(ProduceRequestData asked, Iterator<Answer> replies) {
        var data = new ProduceResponseData();
        for (var topic : asked.topicData()) {
            var result = new ProduceResponseData.TopicProduceResponse().setName(topic.name());
            for (var part : topic.partitionData()) {
                var answer = replies.next();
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
}
