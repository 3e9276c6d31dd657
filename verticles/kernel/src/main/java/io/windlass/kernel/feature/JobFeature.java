package io.windlass.kernel.feature;

import io.windlass.kernel.query.LogJob;
import io.windlass.kernel.rule.Deadlines;
import java.util.Optional;

/** A feature whose leader has long work on old events. */
public interface JobFeature<S> extends Feature<S> {
    /** A long job that is due. Asked like {@link ScheduledFeature#due} while the feature runs none in the partition. */
    Optional<LogJob<S>> dueJob(S committed, Deadlines deadlines);
}
