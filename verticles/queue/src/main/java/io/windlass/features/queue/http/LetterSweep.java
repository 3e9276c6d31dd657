package io.windlass.features.queue.http;

import io.windlass.features.queue.http.LetterEndpoints.Letters;
import io.windlass.features.queue.state.Deliveries;
import io.windlass.features.queue.state.Delivery;
import io.windlass.features.queue.state.QueueCommand;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.Spreading;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.topics.FindTopic;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.AnswerNumbers;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.query.Lookup;
import java.util.List;
import java.util.function.Function;

/** Applies a command to the dead letters in the logs of a topic, and adds up the member {@code counted}. */
record LetterSweep(
        Topic.Id topic,
        Spreading spread,
        Lookup<Topics, Letters> letters,
        Function<List<Delivery.Id>, QueueCommand> command,
        String counted) {
    /** Runs in the log that comes {@code shift} places after the topic's home, and in the later ones. */
    Step<Topics, Answer> run(int shift, int logs, long done) {
        if (shift == logs || done >= Deliveries.BATCH_MAX) {
            return Plan.done(Answer.done(out -> out.number(counted, done)));
        }
        Route route = spread.at(topic, shift);
        // An added log has no copy of an older topic.
        return Plan.read(route, letters)
                .recover(refusal -> shift > 0 && FindTopic.isMissing(refusal)
                        ? Plan.done(new Letters(List.of(), true))
                        : Plan.refuse(refusal))
                .then(found -> shift > 0 && found.ids().isEmpty()
                        ? run(shift + 1, logs, done)
                        : Plan.submit(
                                        route,
                                        command.apply(found.ids().stream()
                                                .limit(Deliveries.BATCH_MAX - done)
                                                .toList()))
                                .then(answer -> run(
                                        found.isSpread() ? shift + 1 : logs,
                                        logs,
                                        done + AnswerNumbers.of(answer, counted))))
                .recover(refusal -> Plan.refuse(done == 0 ? refusal : Unavailable.UNDER_WAY));
    }
}
