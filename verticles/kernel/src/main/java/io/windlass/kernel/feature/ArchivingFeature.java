package io.windlass.kernel.feature;

import io.windlass.kernel.record.archive.ArchiveState;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.function.Supplier;

/** A feature whose finished rows leave memory. Its archive fetches them for commands and readers. */
public interface ArchivingFeature<S extends ArchiveState> extends Feature<S> {
    @Override
    default Outcome<S> decide(Command<S> command, S decided, Moment moment) {
        return decided.archive().decide(command, decided, moment);
    }

    @Override
    default <T> T read(S committed, Supplier<T> reader) {
        return committed.archive().read(reader);
    }
}
