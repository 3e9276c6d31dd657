package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.QueueCommand;
import io.windlass.features.queue.state.Spreads;
import io.windlass.features.queue.state.Topic;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Errand;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Changes topics in a queue of several logs. A change is answered when every log has it. If the
 * node stops before that, the errands of the topic's home complete it.
 */
public final class TopicPlans {
    private static final int CHANGES_MAX = 200;

    private TopicPlans() {}

    /**
     * Creates or changes a topic.
     *
     * @param spreads whether a new topic spreads over the logs; during an upgrade none does
     */
    public static Verb.Intent<Topics> put(PutTopic put, boolean spreads) {
        return intent(
                put.id(),
                put,
                logs ->
                        spreads
                                ? spread(put, logs)
                                : execute(put.id(), put, answer -> whenCopied(put.id(), answer)));
    }

    private static Plan.Step<Topics> spread(PutTopic put, int logs) {
        return execute(
                put.id(),
                new SpreadTopic(put, logs),
                answer -> {
                    if (answer.equals(FormatFeature.TOO_NEW)) {
                        return execute(put.id(), put, Plan.Done::new);
                    }
                    return answer.equals(SpreadTopic.STILL_THERE)
                            ? new Plan.Retry<>(() -> spread(put, logs), answer)
                            : whenCopied(put.id(), answer);
                });
    }

    public static Verb.Intent<Topics> remove(RemoveTopic remove) {
        return intent(
                remove.id(),
                remove,
                logs -> execute(remove.id(), remove, answer -> whenCopied(remove.id(), answer)));
    }

    private static Verb.Intent<Topics> intent(
            Topic.Id id, QueueCommand command, Plan<Topics> plan) {
        return new Verb.Intent<>(id.route(), command, Optional.empty(), Optional.of(first -> plan));
    }

    private static Plan.Step<Topics> execute(
            Topic.Id id, QueueCommand command, Function<Answer, Plan.Step<Topics>> then) {
        return new Plan.Execute<>(new Verb.Intent<>(id.route(), command), then);
    }

    /** The commands that bring the changes of this log to the others. */
    public static List<Errand<Topics>> errands(Topics rows) {
        Spreads spreads = rows.spreads;
        List<Errand<Topics>> errands = new ArrayList<>();
        spreads.others()
                .forEach(
                        log -> {
                            List<Spreads.Change> changes =
                                    spreads.after(spreads.copiedTo(log))
                                            .limit(CHANGES_MAX)
                                            .toList();
                            if (!changes.isEmpty()) {
                                Route home = changes.get(0).id().route();
                                errands.add(
                                        new Errand<>(
                                                home.shifted(log - spreads.index()),
                                                new CopyTopics(
                                                        spreads.index(),
                                                        log,
                                                        spreads.logs(),
                                                        changes),
                                                home,
                                                new ConfirmCopies(
                                                        log,
                                                        changes.get(changes.size() - 1).number())));
                            }
                        });
        return errands;
    }

    private record FindErrands(Topic.Id topic) implements RowLookup<Topics, List<Errand<Topics>>> {
        @Override
        public List<Errand<Topics>> read(Topics rows, Moment now) {
            return rows.spreads.isChanging(topic) ? errands(rows) : List.of();
        }
    }

    private static Plan.Step<Topics> whenCopied(Topic.Id id, Answer answer) {
        if (answer instanceof Unavailable) {
            return new Plan.Done<>(answer);
        }
        List<Errand<Topics>> errands = new ArrayList<>();
        return new Plan.Query<>(
                new Verb.Inquiry<>(id.route(), new FindErrands(id).into(errands::addAll)),
                orUnderWay(
                        () ->
                                errands.isEmpty()
                                        ? new Plan.Done<>(answer)
                                        : run(errands.iterator(), () -> whenCopied(id, answer))));
    }

    private static Plan.Step<Topics> run(
            Iterator<Errand<Topics>> rest, Supplier<Plan.Step<Topics>> then) {
        if (!rest.hasNext()) {
            return then.get();
        }
        Errand<Topics> errand = rest.next();
        return new Plan.Execute<>(
                new Verb.Intent<>(errand.to(), errand.command()),
                orUnderWay(
                        () ->
                                new Plan.Execute<>(
                                        new Verb.Intent<>(errand.from(), errand.then()),
                                        orUnderWay(() -> run(rest, then)))));
    }

    private static Function<Answer, Plan.Step<Topics>> orUnderWay(
            Supplier<Plan.Step<Topics>> next) {
        return answer ->
                answer instanceof Answer.Accepted
                        ? next.get()
                        : new Plan.Done<>(Unavailable.UNDER_WAY);
    }
}
