package io.windlass.kernel.record.archive;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.FreesSpace;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.Optional;

/**
 * The commands of a {@link RecordArchive}: count u32 | names.
 *
 * @param <S> the state of the feature
 */
public sealed interface ArchiveCommand<S extends ArchiveState> extends Command<S> {
    int ARCHIVE = 0x7D;
    int RESTORE = 0x7E;

    List<BundleName> names();

    @Override
    default void write(Sink sink) {
        BundleName.writeAll(names(), sink);
    }

    private static <S> Outcome<S> outcome(Optional<? extends Event<S>> event) {
        return event.isPresent() ? Outcome.logged(event.get()) : Outcome.answered(Answer.done());
    }

    /** Moves those of some bundles out of memory that are finished. Sent by the node. */
    record Archive<S extends ArchiveState>(int system, List<BundleName> names)
            implements ArchiveCommand<S>, FreesSpace {
        static <S extends ArchiveState> Archive<S> read(int system, Source source) {
            return new Archive<>(system, BundleName.readAll(source));
        }

        @Override
        public int type() {
            return ArchiveTables.number(system, ARCHIVE);
        }

        @Override
        public Outcome<S> decide(S state, Moment moment) {
            return outcome(state.archive().pack(this, moment.timeNanos()));
        }
    }

    /** Brings bundles back. Nobody sends it: it stands as the cause of its event. */
    record Restore<S extends ArchiveState>(int system, List<BundleName> names) implements ArchiveCommand<S> {
        static <S extends ArchiveState> Restore<S> read(int system, Source source) {
            return new Restore<>(system, BundleName.readAll(source));
        }

        @Override
        public int type() {
            return ArchiveTables.number(system, RESTORE);
        }

        @Override
        public Outcome<S> decide(S state, Moment moment) {
            names.forEach(state.archive()::load);
            return outcome(state.archive().<S>restoration());
        }
    }
}
