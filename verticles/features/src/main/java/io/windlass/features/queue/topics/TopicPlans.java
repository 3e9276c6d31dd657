package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.Spreads;
import io.windlass.features.queue.state.Topic;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Preconditions;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Errand;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * Changes topics in a queue of several logs. A change is answered when every log has it. If the
 * node stops before that, the errands of the topic's home complete it.
 */
public final class TopicPlans {
    /** The conditional writes of topics. */
    public static final Preconditions CONDITIONS = new Preconditions("queue", 0x0836);

    private static final int CHANGES_MAX = 200;

    private TopicPlans() {}

    /**
     * Creates or changes a topic; {@code spreads} tells whether a new one spreads over the logs.
     */
    public static Plan<Topics> change(TopicChange change, boolean spreads) {
        return change(change, spreads, Optional.empty());
    }

    /** Like the other {@code change}, if the topic has one of {@code tags}. */
    public static Plan<Topics> change(TopicChange change, boolean spreads, Optional<String> tags) {
        IntFunction<Command<Topics>> command =
                logs -> CONDITIONS.guard(new ConfigureTopic(change, spreads ? logs : 1), tags);
        Verb.Intent<Topics> intent =
                intent(change.id(), command.apply(1), logs -> spread(change.id(), command.apply(logs)));
        return count -> change.fault()
                .<Plan.Step<Topics>>map(Plan.Done::new)
                .orElseGet(() -> new Plan.Execute<>(intent, Plan.Done::new));
    }

    /** Tells whether a change would be refused. */
    public static Plan<Topics> check(TopicChange change) {
        return count -> change.fault()
                .<Plan.Step<Topics>>map(Plan.Done::new)
                .orElseGet(() -> read(change, count, after -> new Plan.Done<>(Logs.DONE)));
    }

    private static Plan.Step<Topics> read(
            TopicChange change, int logs, Function<ConfiguredTopic, Plan.Step<Topics>> then) {
        return new Logs(change.id().tenant(), logs)
                .lookUp(
                        List.of(change.id()),
                        Topic.Id::topic,
                        ConfiguredTopic.Find::new,
                        found -> change.over(found.get(0), Plan.Done::new, then));
    }

    private static Plan.Step<Topics> spread(Topic.Id id, Command<Topics> command) {
        return execute(
                id,
                command,
                answer -> answer.equals(ConfigureTopic.STILL_THERE)
                        ? new Plan.Retry<>(() -> spread(id, command), answer)
                        : whenCopied(id, answer));
    }

    public static Verb.Intent<Topics> remove(RemoveTopic remove) {
        return remove(remove, Optional.empty());
    }

    /** Removes a topic if it has one of {@code tags}. */
    public static Verb.Intent<Topics> remove(RemoveTopic remove, Optional<String> tags) {
        Command<Topics> command = CONDITIONS.guard(remove, tags);
        return intent(
                remove.id(), command, logs -> execute(remove.id(), command, answer -> whenCopied(remove.id(), answer)));
    }

    private static Verb.Intent<Topics> intent(Topic.Id id, Command<Topics> command, Plan<Topics> plan) {
        return new Verb.Intent<>(id.route(), command, Optional.empty(), Optional.of(first -> plan));
    }

    private static Plan.Step<Topics> execute(
            Topic.Id id, Command<Topics> command, Function<Answer, Plan.Step<Topics>> then) {
        return new Plan.Execute<>(new Verb.Intent<>(id.route(), command), then);
    }

    /** The commands that bring the changes of this log to the others. */
    public static List<Errand<Topics>> errands(Topics rows) {
        Spreads spreads = rows.spreads;
        List<Errand<Topics>> errands = new ArrayList<>();
        spreads.others().forEach(log -> {
            List<Spreads.Change> changes =
                    spreads.after(spreads.copiedTo(log)).limit(CHANGES_MAX).toList();
            if (!changes.isEmpty()) {
                Route home = changes.get(0).id().route();
                errands.add(new Errand<>(
                        home.shifted(log - spreads.index()),
                        new CopyTopics(spreads.index(), log, spreads.logs(), changes),
                        home,
                        new ConfirmCopies(log, changes.get(changes.size() - 1).number())));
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
                orUnderWay(() -> errands.isEmpty()
                        ? new Plan.Done<>(answer)
                        : run(errands.iterator(), () -> whenCopied(id, answer))));
    }

    private static Plan.Step<Topics> run(Iterator<Errand<Topics>> rest, Supplier<Plan.Step<Topics>> then) {
        if (!rest.hasNext()) {
            return then.get();
        }
        Errand<Topics> errand = rest.next();
        return new Plan.Execute<>(
                new Verb.Intent<>(errand.to(), errand.command()),
                orUnderWay(() -> new Plan.Execute<>(
                        new Verb.Intent<>(errand.from(), errand.then()), orUnderWay(() -> run(rest, then)))));
    }

    private static Function<Answer, Plan.Step<Topics>> orUnderWay(Supplier<Plan.Step<Topics>> next) {
        return answer -> answer instanceof Answer.Accepted ? next.get() : new Plan.Done<>(Unavailable.UNDER_WAY);
    }
}
