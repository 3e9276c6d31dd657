package io.windlass.features.queue.topics;

import io.windlass.base.wire.Id128;
import io.windlass.features.queue.batch.Batch;
import io.windlass.features.queue.state.Delayed;
import io.windlass.features.queue.state.LargeBatch;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.SentId;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.BatchLocation;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.field.Result;
import io.windlass.kernel.field.Shapes;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Messages were accepted. This event holds the only copy of their bytes.
 *
 * @param puts the result for each part of the command
 */
@Message(value = 0x0883, format = 2)
public record Sent(Send cause, List<Put> puts) implements QueueEvent {
    /** The answer to the sender. */
    public static final Result RESULT = Result.of(Result.Member.of(
            "results",
            Shapes.list(Result.of(
                    Result.Member.of("partition", Shapes.whole(0, 2)),
                    Result.Member.of("offset", Shapes.whole(0, 17)).orNull(),
                    Result.Member.of("duplicate", Shapes.flag(true)).sometimes(),
                    Result.Member.of("dropped", Shapes.text("other-content")).sometimes()))));

    /**
     * The partition and offset of a part.
     *
     * @param partition inverted if the id was first sent with other content
     * @param offset of its first message, {@link SentId#DELAYED} if it is delayed
     * @param isNew false for a message that was sent before
     */
    record Put(int partition, long offset, boolean isNew) {
        static Put repeating(SentId first, int content) {
            boolean isSame = first.content() == 0 || first.content() == content;
            return new Put(isSame ? first.partition() : ~first.partition(), first.offset(), false);
        }
    }

    @Override
    public void evolve(Topics state, Moment moment) {
        Topic topic = state.topics.find(cause.topic()).orElseThrow();
        for (int i = 0; i < puts.size(); i++) {
            if (puts.get(i).isNew) {
                put(state, topic, i, moment);
            }
        }
    }

    private void put(Topics state, Topic topic, int part, Moment moment) {
        Send.Part sent = cause.parts().get(part);
        Put put = puts.get(part);
        Optional<SentId.Id> id = sent.id().map(value -> new SentId.Id(topic.number(), value));
        long idEnd = moment.timeNanos() + topic.terms().retention().nanos();
        if (id.isPresent()
                && (put.offset == SentId.DELAYED
                        || !state.messageIds.add(
                                topic, id.get().message(), put.partition, put.offset, sent.content(state), moment))) {
            state.sentIds.put(new SentId(id.get(), put.partition, put.offset, idEnd, sent.content(state)));
        }
        TopicPartition lane = state.lane(topic, put.partition);
        int bytes = sent.batch().wholeSize();
        if (put.offset == SentId.DELAYED) {
            state.delay(
                    new Delayed(new Delayed.Id(moment.sequence(), part), lane.id(), bytes, sent.deliverAtNanos(), id),
                    lane);
        } else {
            BatchLocation place = new BatchLocation(put.offset, moment.sequence(), part, bytes, moment.timeNanos());
            state.append(
                    lane,
                    state.transactions.add(topic.id().tenant(), lane.id(), sent.batch(), place),
                    sent.batch().count());
            state.count(lane, sent.batch(), place);
            LargeBatch.attach(state, sent.batch(), put.offset, moment);
            state.timestamps.add(lane, place, sent.batch().count(), sent.batch().maxTimestampMillis());
        }
    }

    @Override
    public Answer answer(Topics state, Moment moment) {
        Map<Integer, Document> results = new TreeMap<>();
        for (int i = 0; i < puts.size(); i++) {
            Put put = puts.get(i);
            List<Integer> indexes = cause.parts().get(i).indexes();
            if (indexes.isEmpty()) {
                results.put(i, produced(put, cause.parts().get(i).batch()));
            }
            for (int behind = 0; behind < indexes.size(); behind++) {
                results.put(
                        indexes.get(behind),
                        put.isNew
                                ? result(put.partition, put.offset + behind)
                                : repeated(state, put, cause.parts().get(i).id()));
            }
        }
        return Answer.done(out -> out.list("results", List.copyOf(results.values())));
    }

    /** The result for a known id, which also tells if no reader will get the message. */
    private Document repeated(Topics state, Put put, Optional<Id128> id) {
        boolean isOther = put.partition < 0;
        int partition = isOther ? ~put.partition : put.partition;
        Topic topic = state.topics.get(cause.topic());
        // The id of a delayed message leaves this table without an offset only after a purge.
        boolean isDeleted = put.offset == SentId.DELAYED
                ? id.filter(one -> state.sentIds.contains(new SentId.Id(topic.number(), one)))
                        .isEmpty()
                : put.offset < state.lane(topic, partition).start();
        return out -> {
            result(partition, put.offset).write(out);
            out.flag("duplicate", true);
            if (isOther || isDeleted) {
                out.text("dropped", isOther ? "other-content" : "deleted");
            }
        };
    }

    /** The result for a client of Kafka. */
    private static Document produced(Put put, Batch batch) {
        return out -> {
            result(put.partition, put.offset).write(out);
            if (batch.hasAppendTime()) {
                out.number("append_time", batch.maxTimestampMillis());
            }
        };
    }

    public static Document result(int partition, long offset) {
        return out -> {
            out.number("partition", partition);
            if (offset == SentId.DELAYED) {
                out.absent("offset");
            } else {
                out.number("offset", offset);
            }
        };
    }
}
