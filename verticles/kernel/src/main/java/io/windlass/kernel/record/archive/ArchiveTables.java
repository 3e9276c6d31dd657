package io.windlass.kernel.record.archive;

import io.windlass.base.wire.Source;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.MessageType;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.TableSource;
import java.util.List;
import java.util.function.Function;

/**
 * The tables of a feature's {@link RecordArchive}, and its messages: the commands 0x..7D and 0x..7E
 * and the events 0x..FD and 0x..FE of the feature.
 */
public final class ArchiveTables {
    private static final int FORMAT = 3;

    private final String name;
    private final int system;
    private final ArchiveStore.Layout names;
    private final ArchiveStore.Layout pages;
    private final RecordTable<Integer, ArchivedIndex.Root> roots;

    /**
     * The tables of a feature.
     *
     * @param name of the feature, lower case
     * @param system the upper byte of its message numbers
     */
    public ArchiveTables(String name, int system) {
        this.name = name;
        this.system = system;
        this.names = ArchiveStore.Layout.ofNames(name + "-archive-names");
        this.pages = ArchiveStore.Layout.ofPages(name + "-archive-pages");
        this.roots = RecordTable.of(name + "-archive-roots", Integer.class, ArchivedIndex.Root.class);
    }

    /** The tables to include in the feature's. */
    public List<RowType<?>> all() {
        return List.of(names, pages, roots);
    }

    /** The archive in {@code source}, still without kinds of bundles. */
    public RecordArchive in(TableSource source) {
        return new RecordArchive(
                system, source, new ArchiveStore(source.rows(names), source.rows(pages)), roots.in(source));
    }

    /** The command types to include in the feature's. */
    public <S extends ArchiveState> List<MessageType<Command<S>>> commands() {
        return List.of(
                type(ArchiveCommand.ARCHIVE, "Archive", from -> ArchiveCommand.Archive.read(system, from)),
                type(ArchiveCommand.RESTORE, "Restore", from -> ArchiveCommand.Restore.read(system, from)));
    }

    /** The event types to include in the feature's. */
    public <S extends ArchiveState> List<MessageType<Event<S>>> events() {
        return List.of(
                type(ArchiveEvent.ARCHIVED, "Archived", from -> ArchiveEvent.Archived.read(system, from)),
                type(ArchiveEvent.RESTORED, "Restored", from -> ArchiveEvent.Restored.read(system, from)));
    }

    private <M> MessageType<M> type(int number, String word, Function<Source, M> reader) {
        return new MessageType<>(number(system, number), 1, FORMAT, word + " " + name, reader);
    }

    static int number(int system, int low) {
        return system << Byte.SIZE | low;
    }
}
