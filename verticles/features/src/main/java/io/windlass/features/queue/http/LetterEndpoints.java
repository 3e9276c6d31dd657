package io.windlass.features.queue.http;

import io.windlass.features.queue.groups.Redrive;
import io.windlass.features.queue.groups.Redriven;
import io.windlass.features.queue.state.DeadLetter;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.SpreadTopics;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.AnswerNumbers;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.spi.queue.Unpacker;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The HTTP endpoints of dead letters. */
public final class LetterEndpoints {
    private static final String PATH = "/v1/topics/{topic}/dead-letters";

    /** The maximum number of dead letters redriven per request. */
    private static final int REDRIVEN_MAX = 1_000;

    private LetterEndpoints() {}

    /** A request to redeliver dead letters. */
    public record RedriveRequest(
            Topic.Id topic,

            @Property(
                    value = "The reason, for the audit trail.",
                    example = "the printer has paper again",
                    max = GroupEndpoints.REASON_CHARS_MAX)
            String reason,

            @Property(value = "Only the dead letters of this consumer group.", example = "shipping")
            Optional<String> group) {
        public Step<Topics, Answer> run(int logs) {
            return run(0, logs, 0);
        }

        /** Redrives in the log that comes {@code shift} places after the topic's home, and in the later ones. */
        private Step<Topics, Answer> run(int shift, int logs, long done) {
            if (shift == logs || done >= REDRIVEN_MAX) {
                return Plan.done(Answer.done(out -> out.number("redriven", done)));
            }
            Route route = topic.route().shifted(shift);
            return Plan.read(route, new FindLetters(this))
                    .then(found -> {
                        List<DeadLetter.Id> ids =
                                found.ids.stream().limit(REDRIVEN_MAX - done).toList();
                        return Plan.submit(route, new Redrive(topic, reason, ids))
                                .map(answer -> done + AnswerNumbers.of(answer, "redriven"))
                                .then(sum -> run(found.isSpread ? shift + 1 : logs, logs, sum));
                    })
                    .recover(refusal -> Plan.refuse(done == 0 ? refusal : Unavailable.UNDER_WAY));
        }
    }

    public static List<Endpoint<Topics>> all(Unpacker unpacker) {
        return List.of(list(unpacker), redrive());
    }

    private static Endpoint<Topics> list(Unpacker unpacker) {
        return RecordEndpoint.get(812, PATH, Endpoint.Scope.READ, "Lists the dead letters of a topic")
                .reads(
                        ReadLetters.Wanted.class,
                        ReadLetters.Page.class,
                        (wanted, request) -> new ReadLetters(wanted, unpacker, SpreadTopics.of(request::shared)));
    }

    private static Endpoint<Topics> redrive() {
        return Endpoints.runs(
                RecordEndpoint.post(
                        813,
                        PATH + "/redrive",
                        Endpoint.Scope.OPERATE,
                        "Redrives up to 1,000 dead letters to their consumer groups"),
                RedriveRequest.class,
                Redriven.RESULT,
                (read, request) -> read::run);
    }

    private record Letters(List<DeadLetter.Id> ids, boolean isSpread) {}

    private record FindLetters(RedriveRequest read) implements Lookup<Topics, Letters> {
        @Override
        public Finding<Topics> ask(Topics committed, Moment now, Consumer<Letters> found) {
            Optional<Topic> topic = committed.topics.find(read.topic);
            return topic.isPresent()
                    ? Lookup.done(
                            found,
                            new Letters(
                                    letters(committed, topic.get(), read.group), committed.spreads.has(topic.get())))
                    : new Finding.Found<>(Answer.rejected(QueueRejection.TOPIC_NOT_FOUND));
        }
    }

    private static List<DeadLetter.Id> letters(Topics committed, Topic topic, Optional<String> group) {
        List<DeadLetter.Id> found = new ArrayList<>();
        List<DeadLetter> page = committed.deadLetters.of(topic, 0, REDRIVEN_MAX);
        while (!page.isEmpty() && found.size() < REDRIVEN_MAX) {
            page.stream()
                    .filter(letter -> group.isEmpty() || group.get().equals(letter.group()))
                    .limit(REDRIVEN_MAX - found.size())
                    .map(DeadLetter::id)
                    .forEach(found::add);
            long last = page.get(page.size() - 1).number();
            page = committed.deadLetters.of(topic, last, REDRIVEN_MAX);
        }
        return found;
    }
}
