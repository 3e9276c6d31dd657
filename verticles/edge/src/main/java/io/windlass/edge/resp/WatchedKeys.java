package io.windlass.edge.resp;

import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.GuardedCommand;
import io.windlass.kernel.rule.Moment;
import java.util.List;

/** The part of {@code WATCH} that nodes of format 3 send during an upgrade. */
interface WatchedKeys {
    /** Makes the first command of a transaction conditional on the committed rows. */
    record Guard<S>(GuardedCommand<S> command, List<Command<S>> others) implements RowLookup<S, Command<S>> {
        @Override
        public Command<S> read(S committed, Moment now) {
            return command.guarded(committed, others);
        }
    }
}
