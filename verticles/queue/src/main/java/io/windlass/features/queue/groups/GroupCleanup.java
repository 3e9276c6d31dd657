package io.windlass.features.queue.groups;

import io.windlass.features.queue.state.Deliveries;
import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.QueueCommand;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** The steps in all logs after a member has left, or a group was deleted. */
public final class GroupCleanup {
    private GroupCleanup() {}

    /**
     * Submits to each log the commands that {@code next} finds there, and then gives {@code answer}. Timers do the same
     * later, so a failure changes nothing.
     */
    public static <C extends QueueCommand> Step<Topics, Answer> windUp(
            int logs, RowLookup<Topics, Optional<C>> next, Answer answer) {
        return Plan.each(IntStream.range(0, logs).boxed().toList(), log -> drain(Route.at(log), next, Optional.empty()))
                .transform(any -> Plan.done(answer));
    }

    private static <C extends QueueCommand> Step<Topics, Answer> drain(
            Route log, RowLookup<Topics, Optional<C>> next, Optional<C> last) {
        return Plan.read(log, next)
                .then(found -> found.isEmpty() || found.equals(last)
                        ? Plan.done(Plan.OK)
                        : Plan.submit(log, found.get()).then(() -> drain(log, next, found)));
    }

    /** Finds the dead letters of deleted groups, which a new group of the same name must not inherit. */
    public record FindObsolete() implements RowLookup<Topics, Optional<ForgetLetters>> {
        @Override
        public Optional<ForgetLetters> read(Topics rows, Moment now) {
            Predicate<Progress.Id> isOfDeletedGroup = id -> !rows.readers.progress.contains(id)
                    && rows.numbered(id.topic()).isPresent();
            return Optional.of(rows.deliveries.letters.obsolete(isOfDeletedGroup, Deliveries.BATCH_MAX))
                    .filter(ids -> !ids.isEmpty())
                    .map(ForgetLetters::new);
        }
    }
}
