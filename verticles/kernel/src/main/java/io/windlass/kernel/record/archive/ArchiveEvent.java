package io.windlass.kernel.record.archive;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.stream.Stream;

/**
 * The events of a {@link RecordArchive}. They carry all bytes that they move, so that no replica
 * reads a file to apply them.
 *
 * @param <S> the state of the feature
 */
public sealed interface ArchiveEvent<S extends ArchiveState> extends Event<S> {
    int ARCHIVED = 0xFD;
    int RESTORED = 0xFE;

    /**
     * Bundles have left their tables: cause | bundles | nodes | count u8 | (index u8 | node u64)s.
     *
     * @param nodes the new nodes of indexes, stored behind the bundles
     * @param roots the new roots of those indexes
     */
    record Archived<S extends ArchiveState>(
            ArchiveCommand.Archive<S> cause, List<Blob> bundles, List<Blob> nodes, List<ArchivedIndex.Root> roots)
            implements ArchiveEvent<S> {
        static <S extends ArchiveState> Archived<S> read(int system, Source source) {
            return new Archived<>(
                    ArchiveCommand.Archive.read(system, source),
                    Blob.readAll(source),
                    Blob.readAll(source),
                    Stream.generate(() -> new ArchivedIndex.Root(source.u8(), source.u64()))
                            .limit(source.u8())
                            .toList());
        }

        @Override
        public int type() {
            return ArchiveTables.number(cause.system(), ARCHIVED);
        }

        @Override
        public void write(Sink sink) {
            cause.write(sink);
            Blob.writeAll(bundles, sink);
            Blob.writeAll(nodes, sink);
            sink.u8(roots.size());
            roots.forEach(root -> sink.u8(root.index()).u64(root.node()));
        }

        @Override
        public void evolve(S state, Moment moment) {
            state.archive().apply(this, moment.sequence());
        }

        @Override
        public Command<S> cause(S state) {
            return cause;
        }
    }

    /** Bundles are back in their tables, because the following events need them. */
    record Restored<S extends ArchiveState>(int system, List<Blob> bundles) implements ArchiveEvent<S> {
        static <S extends ArchiveState> Restored<S> read(int system, Source source) {
            return new Restored<>(system, Blob.readAll(source));
        }

        @Override
        public int type() {
            return ArchiveTables.number(system, RESTORED);
        }

        @Override
        public void write(Sink sink) {
            Blob.writeAll(bundles, sink);
        }

        @Override
        public void evolve(S state, Moment moment) {
            bundles.forEach(state.archive()::restore);
        }

        @Override
        public Command<S> cause(S state) {
            return new ArchiveCommand.Restore<>(
                    system,
                    bundles.stream().map(blob -> BundleName.read(blob.source())).toList());
        }
    }
}
