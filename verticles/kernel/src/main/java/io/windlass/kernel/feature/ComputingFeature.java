package io.windlass.kernel.feature;

import io.windlass.kernel.record.archive.ArchiveState;
import io.windlass.kernel.results.ComputingState;
import io.windlass.kernel.results.EventWithResults;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;

/** A feature whose events carry their results: see {@link io.windlass.kernel.results}. */
public interface ComputingFeature<S extends ArchiveState & ComputingState> extends ArchivingFeature<S> {
    /** Decides a command of any feature for a log that is written in {@code format}. */
    @SuppressWarnings({"unchecked", "rawtypes"})
    static <S> Outcome<S> decide(Feature<S> feature, int format, Command<S> command, S decided, Moment moment) {
        return feature instanceof ComputingFeature computing
                ? computing.decideIn(format, command, (ArchiveState) decided, moment)
                : feature.decide(command, decided, moment);
    }

    @Override
    default Outcome<S> decide(Command<S> command, S decided, Moment moment) {
        return decided.rulebook().withResults(decided, moment, () -> chooseEvents(command, decided, moment));
    }

    private Outcome<S> decideIn(int format, Command<S> command, S decided, Moment moment) {
        return decided.rulebook()
                .inFormat(
                        format,
                        () -> format < EventWithResults.FORMAT
                                ? chooseEvents(command, decided, moment)
                                : decide(command, decided, moment));
    }

    /** The outcome under the rules in force, still without results. */
    default Outcome<S> chooseEvents(Command<S> command, S decided, Moment moment) {
        return decided.archive()
                .decide(command, decided, moment, at -> decided.rulebook().decide(command, decided, at));
    }
}
