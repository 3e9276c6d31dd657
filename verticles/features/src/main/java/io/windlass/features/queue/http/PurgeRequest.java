package io.windlass.features.queue.http;

import io.windlass.features.queue.state.SpreadTopics;
import io.windlass.features.queue.state.Topic;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.topics.DeleteMessages;
import io.windlass.features.queue.topics.FindTopic;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.AnswerNumbers;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import java.util.ArrayList;
import java.util.Iterator;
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

    Plan<Topics> plan(SpreadTopics spread) {
        if (before.isPresent() && partition.isEmpty()) {
            return count ->
                    new Plan.Done<>(new Malformed(FieldType.INVALID_FIELD, "before", "before needs a partition"));
        }
        return count -> {
            List<FindTopic.Found> found = new ArrayList<>();
            return new Plan.Query<>(FindTopic.required(topic, found::add), Plan.ifAccepted(() -> {
                IntStream all = IntStream.range(0, found.get(0).topic().terms().partitions());
                return purge(partition.map(IntStream::of).orElse(all).iterator(), new ArrayList<>(), spread);
            }));
        };
    }

    private Plan.Step<Topics> purge(Iterator<Integer> rest, List<Start> done, SpreadTopics spread) {
        if (!rest.hasNext()) {
            return new Plan.Done<>(Answer.done(new Purged(done)));
        }
        int next = rest.next();
        var delete =
                new DeleteMessages(topic, next, before.orElse(DeleteMessages.ALL), before.isEmpty(), Optional.empty());
        return Plan.after(delete.run(spread), answer -> {
            if (!(answer instanceof Answer.Accepted)) {
                return new Plan.Done<>(done.isEmpty() ? answer : Unavailable.UNDER_WAY);
            }
            done.add(new Start(next, AnswerNumbers.of(answer, "start_offset")));
            return purge(rest, done, spread);
        });
    }
}
