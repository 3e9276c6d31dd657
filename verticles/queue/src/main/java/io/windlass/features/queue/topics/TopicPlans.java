package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.Spreads;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.Range;
import io.windlass.features.queue.state.topic.Spreading;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Preconditions;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Errand;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * Changes topics in a queue of several logs. A change is answered when every log has it. If the
 * node stops before that, the errands of the topic's home complete it.
 */
public final class TopicPlans {
    /** The conditional writes of topics. */
    public static final Preconditions CONDITIONS = new Preconditions("queue", 0x0836);

    private static final int CHANGES_MAX = 200;

    private TopicPlans() {}

    /** Creates or changes a topic. */
    public static Plan<Topics> change(TopicChange change, Spreading spread) {
        return change(change, spread, Optional.empty());
    }

    /** Like the other {@code change}, if the topic has one of {@code tags}. */
    public static Plan<Topics> change(TopicChange change, Spreading spread, Optional<String> tags) {
        IntFunction<Command<Topics>> command = logs ->
                CONDITIONS.guard(new ConfigureTopic(change, spread.isWanted() ? spread.founded(logs) : 1), tags);
        Verb.Intent<Topics> intent = intent(
                change.id(),
                command.apply(1),
                logs -> announce(change.id(), spread, logs).then(() -> spread(change.id(), command.apply(logs))));
        return count -> change.fault().<Step<Topics, Answer>>map(Plan::done).orElseGet(() -> Plan.submit(intent));
    }

    /** Tells whether a change would be refused. */
    public static Plan<Topics> check(TopicChange change) {
        return count -> change.fault()
                .<Step<Topics, Answer>>map(Plan::done)
                .orElseGet(() -> read(change).map(after -> Logs.DONE));
    }

    private static Step<Topics, ConfiguredTopic> read(TopicChange change) {
        return Plan.read(change.id().route(), new ConfiguredTopic.Find(change.id()))
                .then(found -> change.over(found, Plan::refuse, Plan::done));
    }

    private static Step<Topics, Answer> announce(Topic.Id id, Spreading spread, int logs) {
        return logs > spread.founded()
                ? Plan.submit(id.route(), new AddLogs(spread.founded(), spread.index(id.route(), logs), logs))
                : Plan.done(Plan.OK);
    }

    private static Step<Topics, Answer> spread(Topic.Id id, Command<Topics> command) {
        return Plan.submit(id.route(), command)
                .transform(answer -> answer.equals(ConfigureTopic.STILL_THERE)
                        ? Plan.retry(() -> spread(id, command), answer)
                        : whenCopied(id, answer));
    }

    public static Verb.Intent<Topics> remove(RemoveTopic remove) {
        return remove(remove, Optional.empty());
    }

    /** Removes a topic if it has one of {@code tags}. */
    public static Verb.Intent<Topics> remove(RemoveTopic remove, Optional<String> tags) {
        Command<Topics> command = CONDITIONS.guard(remove, tags);
        return intent(
                remove.id(),
                command,
                logs -> Plan.submit(remove.id().route(), command).transform(answer -> whenCopied(remove.id(), answer)));
    }

    private static Verb.Intent<Topics> intent(Topic.Id id, Command<Topics> command, Plan<Topics> plan) {
        return new Verb.Intent<>(id.route(), command, Optional.empty(), Optional.of(first -> plan));
    }

    /** The commands that bring the changes of this log to the others. */
    public static List<Errand<Topics>> errands(Topics rows) {
        Spreads spreads = rows.spreads;
        List<Errand<Topics>> errands = new ArrayList<>();
        spreads.others().forEach(log -> {
            List<Spreads.Pending> changes =
                    spreads.after(spreads.copiedTo(log)).limit(CHANGES_MAX).toList();
            if (!changes.isEmpty()) {
                Route home = changes.get(0).id().route();
                CopyTopics copy = new CopyTopics(
                        spreads.index(),
                        log,
                        spreads.logs(),
                        changes.stream().map(Spreads.Pending::change).toList());
                List<List<Range>> ranges =
                        changes.stream().map(Spreads.Pending::ranges).toList();
                errands.add(new Errand<>(
                        log < spreads.logs() ? home.shifted(log - spreads.index()) : Route.at(log),
                        ranges.stream().allMatch(List::isEmpty) ? copy : new CopyRanges(copy, ranges),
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

    private static Step<Topics, Answer> whenCopied(Topic.Id id, Answer answer) {
        if (answer instanceof Unavailable) {
            return Plan.done(answer);
        }
        return Plan.read(id.route(), new FindErrands(id))
                .then(errands -> Plan.each(errands, TopicPlans::run))
                .then(
                        copied -> copied.isEmpty() ? Plan.done(answer) : whenCopied(id, answer),
                        refusal -> Plan.refuse(Unavailable.UNDER_WAY));
    }

    private static Step<Topics, Answer> run(Errand<Topics> errand) {
        return Plan.submit(errand.to(), errand.command()).then(() -> Plan.submit(errand.from(), errand.then()));
    }
}
