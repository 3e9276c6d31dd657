package io.windlass.features.queue.outbox;

import io.windlass.features.queue.outbox.OutboxCommand.CheckParcel;
import io.windlass.features.queue.outbox.OutboxCommand.Checked;
import io.windlass.features.queue.outbox.OutboxEvent.ParcelsStaged;
import io.windlass.features.queue.state.QueueCommand;
import io.windlass.features.queue.state.SendOutbox;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.topics.Send;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.AnswerNumbers;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.PartialWriter;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Route;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** The steps of one request that stores messages in some logs: in all of them, or in none. */
public final class AtomicSend {
    private static final Unavailable UNDER_WAY = new Unavailable(
            Unavailable.Reason.OUTCOME_UNKNOWN,
            "the messages are accepted, and their offsets are not known yet: send the"
                    + " same request again only if each has a message_id");

    private final Topic.Id topic;
    private final int partitions;
    private final int home;
    private final int founded;
    private final int source;
    private final List<Map.Entry<Integer, Send>> sends;
    private final Function<Map<Integer, List<Document>>, Answer> then;
    private final List<SendOutbox.Serial> delivered = new ArrayList<>();
    private final Map<Integer, List<Document>> results = new TreeMap<>();

    /**
     * Prepares the steps.
     * @param founded the number of logs at the first start
     *
     * @param partitions the partition count by which the messages were placed
     * @param sends by the index of their log; the first one keeps the outbox
     * @param then makes the answer of the results of each log
     */
    public AtomicSend(
            int founded,
            int partitions,
            List<Map.Entry<Integer, Send>> sends,
            Function<Map<Integer, List<Document>>, Answer> then) {
        this.topic = sends.get(0).getValue().topic();
        this.partitions = partitions;
        this.founded = founded;
        this.home = topic.route().partition(founded).orElseThrow();
        this.source = sends.get(0).getKey();
        this.sends = sends;
        this.then = then;
    }

    /** The first step. Messages for one log need no outbox. */
    public Step<Topics, Answer> begin() {
        if (sends.size() > 1) {
            return Plan.each(sends, this::check)
                    .then(checked -> submit(source, new OutboxCommand.StageParcels(topic, source, home, checked))
                            .then(staged -> deliver(staged, checked.iterator())));
        }
        return submit(source, sends.get(0).getValue()).map(answer -> then.apply(Map.of(source, results(answer))));
    }

    private Step<Topics, Checked> check(Map.Entry<Integer, Send> send) {
        Step<Topics, Answer> admission = send.getValue()
                .delayed()
                .map(part -> submit(send.getKey(), OutboxCommand.DeliverParcel.dryRun(new Send(topic, List.of(part)))))
                .orElseGet(() -> Plan.done(Plan.OK));
        return admission
                .then(() -> submit(send.getKey(), new CheckParcel(topic, partitions, source)))
                .map(answer -> new Checked(
                        send.getKey(),
                        (int) AnswerNumbers.of(answer, CheckParcel.TOPIC_NUMBER),
                        AnswerNumbers.of(answer, CheckParcel.HIGHEST),
                        send.getValue()));
    }

    /** A log that fails does not hold up the others. */
    private Step<Topics, Answer> deliver(Answer staged, Iterator<Checked> rest) {
        if (!rest.hasNext()) {
            Answer answer = results.size() == sends.size() ? then.apply(results) : UNDER_WAY;
            return submit(source, new OutboxCommand.ConfirmParcels(delivered)).transform(any -> Plan.done(answer));
        }
        Checked next = rest.next();
        long number = AnswerNumbers.of(staged, ParcelsStaged.NUMBER + next.log());
        return submit(
                        next.log(),
                        new OutboxCommand.DeliverParcel(
                                new SendOutbox.Serial(source, number),
                                AnswerNumbers.of(staged, ParcelsStaged.CONFIRMED + next.log()),
                                next.topicNumber(),
                                next.send()))
                .transform(answer -> {
                    SendOutbox.Serial serial = new SendOutbox.Serial(next.log(), number);
                    if (!(answer instanceof Answer.Accepted)) {
                        return submit(source, new OutboxCommand.RetryParcels(serial))
                                .transform(any -> deliver(staged, rest));
                    }
                    delivered.add(serial);
                    List<Document> some = results(answer);
                    if (!some.isEmpty()) {
                        results.put(next.log(), some);
                    }
                    return deliver(staged, rest);
                });
    }

    private Step<Topics, Answer> submit(int log, QueueCommand command) {
        return Plan.submit(log < founded ? topic.route().shifted(log - home) : Route.at(log), command);
    }

    private static List<Document> results(Answer answer) {
        List<Document> all = new ArrayList<>();
        if (answer instanceof Answer.Accepted accepted) {
            accepted.document().write(new PartialWriter() {
                @Override
                public void list(String name, List<? extends Document> values) {
                    all.addAll(values);
                }
            });
        }
        return all;
    }
}
