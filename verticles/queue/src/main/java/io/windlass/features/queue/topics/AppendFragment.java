package io.windlass.features.queue.topics;

import io.windlass.features.queue.batch.Batch;
import io.windlass.features.queue.batch.Fragment;
import io.windlass.features.queue.state.LargeBatch;
import io.windlass.features.queue.state.QueueCommand;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.AnswerNumbers;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.query.EventRange;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;

/**
 * Logs the next fragment of a large batch. The answer has the {@code id} and the {@code last} sequence for its stub.
 *
 * @param id that of the {@link LargeBatch}; 0 for a new one. Compaction chooses negative ones
 * @param wholeBytes the size that the topic must allow
 */
@Message(value = 0x0870, format = 4)
public record AppendFragment(Topic.Id topic, int partition, long id, int wholeBytes, Fragment fragment)
        implements QueueCommand {
    /** The answer to a stub whose fragments have expired. */
    public static final Unavailable INTERRUPTED =
            new Unavailable(Unavailable.Reason.OVERLOADED, "a large batch was interrupted: send it again");

    private static final long WAIT_NANOS = 60_000_000_000L;

    /** Logs the fragments of a batch one after the other, and ends with its stub. */
    public static Plan.Step<Topics, Batch> all(Route route, Topic.Id topic, int partition, Batch whole) {
        Plan.Step<Topics, Batch> steps = Plan.done(Fragment.stub(whole, 0, 0));
        for (Fragment next : Fragment.of(whole)) {
            steps = steps.then(stub -> Plan.submit(
                            route, new AppendFragment(topic, partition, Fragment.id(stub), whole.size(), next)))
                    .map(answer ->
                            Fragment.stub(whole, AnswerNumbers.of(answer, "id"), AnswerNumbers.of(answer, "last")));
        }
        return steps;
    }

    @Override
    public int bytes() {
        return fragment.bytes().capacity();
    }

    @Override
    public Growth growth(Topics state) {
        return Growth.NONE;
    }

    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        Optional<Topic> found = state.topics.find(topic);
        if (found.isEmpty()) {
            return Outcome.refused(QueueRejection.TOPIC_NOT_FOUND);
        }
        if (wholeBytes > state.configs.of(found.get()).maxMessageBytes()) {
            return Outcome.refused(QueueRejection.BATCH_TOO_LARGE);
        }
        Optional<LargeBatch> before = state.largeBatches.find(id);
        return before.filter(row -> row.stub() != 0).isPresent()
                ? Outcome.answered(INTERRUPTED)
                : Outcome.logged(new FragmentAppended(
                        this,
                        id == 0 ? moment.sequence() : id,
                        before.map(row -> row.events().last()).orElse(0L)));
    }

    /** Holds the only copy of a fragment; {@code previous} is the sequence of the one before it, or 0. */
    @Message(value = 0x08F0, format = 4)
    public record FragmentAppended(AppendFragment cause, long id, long previous) implements QueueEvent {
        @Override
        public void evolve(Topics state, Moment moment) {
            long sequence = moment.sequence();
            EventRange before =
                    state.largeBatches.find(id).map(LargeBatch::events).orElse(new EventRange(sequence, sequence, 0));
            state.largeBatches.put(new LargeBatch(
                    id,
                    new TopicPartition.Id(
                            state.topics.find(cause.topic).orElseThrow().number(), cause.partition),
                    new EventRange(before.first(), sequence, before.bytes() + cause.bytes()),
                    0,
                    0,
                    moment.timeNanos() + WAIT_NANOS));
        }

        @Override
        public Answer answer(Topics state, Moment moment) {
            return Answer.done(out -> {
                out.number("id", id);
                out.number("last", moment.sequence());
            });
        }
    }
}
