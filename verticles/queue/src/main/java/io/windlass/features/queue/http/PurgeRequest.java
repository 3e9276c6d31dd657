package io.windlass.features.queue.http;

import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.Spreading;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.topics.DeleteMessages;
import io.windlass.features.queue.topics.FindTopic;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.AnswerNumbers;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** A request to delete messages of a topic. */
public record PurgeRequest(
        Topic.Id topic,

        @Property(value = "Only this partition.", example = "0", max = Topic.PARTITIONS_MAX - 1)
        Optional<Integer> partition,

        @Property(value = "Only the messages before this offset of that partition.", example = "1")
        Optional<Long> before) {

    /** The answer. */
    record Purged(@Property("The purged partitions.") List<Start> partitions) implements RecordDocument {}

    /** A partition after its purge. */
    record Start(
            @Property(value = "The number of the partition.", example = "2")
            int partition,

            @Property(value = "The start offset: the oldest retained one.", example = "18")
            long startOffset) {}

    Plan<Topics> plan(Spreading spread) {
        if (before.isPresent() && partition.isEmpty()) {
            return count -> Plan.done(new Malformed(FieldType.INVALID_FIELD, "before", "before needs a partition"));
        }
        return count -> FindTopic.required(topic)
                .map(found -> partition
                        .map(IntStream::of)
                        .orElse(IntStream.range(0, found.topic().terms().partitions())))
                .then(numbers -> Plan.each(numbers.boxed().toList(), number -> purge(number, spread)))
                .map(starts -> Answer.done(new Purged(starts)));
    }

    private Step<Topics, Start> purge(int number, Spreading spread) {
        boolean isFirst = number == partition.orElse(0);
        return new DeleteMessages(topic, number, before.orElse(DeleteMessages.ALL), before.isEmpty(), Optional.empty())
                .run(spread)
                .map(answer -> new Start(number, AnswerNumbers.of(answer, "start_offset")))
                .recover(refusal -> Plan.refuse(isFirst ? refusal : Unavailable.UNDER_WAY));
    }
}
