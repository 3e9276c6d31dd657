package io.windlass.features.queue.http;

import static io.windlass.kernel.endpoint.Endpoint.Scope.OPERATE;
import static io.windlass.kernel.endpoint.Endpoint.Scope.READ;

import io.windlass.features.queue.groups.Redrive;
import io.windlass.features.queue.groups.Redriven;
import io.windlass.features.queue.state.DeadLetter;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topic;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.record.RecordRequest;
import io.windlass.kernel.spi.queue.Unpacker;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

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
                    Optional<String> group) {}

    public static List<Endpoint<Topics>> all(Unpacker unpacker) {
        return List.of(list(unpacker), redrive());
    }

    private static Endpoint<Topics> list(Unpacker unpacker) {
        RecordRequest<ReadLetters.Wanted> form =
                RecordRequest.of(ReadLetters.Wanted.class, Endpoint.Method.GET, PATH);
        return new Endpoint<>(
                812,
                Endpoint.Method.GET,
                PATH,
                READ,
                "Lists the dead letters of a topic",
                form.fields(),
                Optional.empty(),
                new Verb.Ask<>(
                        RecordEndpoint.result(ReadLetters.Page.class),
                        request -> {
                            ReadLetters.Wanted wanted = form.read(request);
                            return Read.good(
                                    new Verb.Inquiry<>(
                                            wanted.topic().route(),
                                            new ReadLetters(wanted, unpacker)));
                        }));
    }

    private static Endpoint<Topics> redrive() {
        String path = PATH + "/redrive";
        RecordRequest<RedriveRequest> form =
                RecordRequest.of(RedriveRequest.class, Endpoint.Method.POST, path);
        return new Endpoint<>(
                813,
                Endpoint.Method.POST,
                path,
                OPERATE,
                "Redrives up to 1,000 dead letters to their consumer groups",
                form.fields(),
                Optional.empty(),
                new Verb.Prepare<>(
                        Redriven.RESULT, request -> Read.good(redrive(form.read(request)))));
    }

    public static Verb.Preparation<Topics> redrive(RedriveRequest read) {
        List<DeadLetter.Id> found = new ArrayList<>();
        Question<Topics> question =
                (committed, now) -> {
                    found.clear();
                    Optional<Topic> topic = committed.topics.find(read.topic);
                    topic.ifPresent(one -> found.addAll(letters(committed, one, read.group)));
                    return topic.isPresent()
                            ? new Finding.Found<>(Answer.done(out -> {}))
                            : new Finding.Found<>(Answer.rejected(QueueRejection.TOPIC_NOT_FOUND));
                };
        Route route = read.topic.route();
        return new Verb.Preparation<>(
                new Verb.Inquiry<>(route, question),
                () ->
                        new Verb.Intent<>(
                                route, new Redrive(read.topic, read.reason, List.copyOf(found))));
    }

    private static List<DeadLetter.Id> letters(
            Topics committed, Topic topic, Optional<String> group) {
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
