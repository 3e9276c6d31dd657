package io.windlass.kernel.feature;

import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.query.NeededEvents;
import io.windlass.kernel.rule.Deadlines;
import java.util.List;

/** A feature that keeps data in its log, so that events do not expire by age. A partition has one at most. */
public interface LogReadingFeature<S> extends JobFeature<S> {
    /**
     * Finds the events that the feature still reads with {@link LoggedEvents#readOn}. In a
     * partition whose log is trimmed, they stay and all others go, regardless of age.
     */
    NeededEvents.Finder<S> neededEvents();

    /**
     * The due commands that depend on old events. Asked like {@link ScheduledFeature#due}; each maker runs on a
     * worker, where it reads the log and makes its command.
     */
    List<LoggedEvents.Maker<S>> dueFromLog(S committed, Deadlines deadlines);
}
