package io.windlass.kernel.record.archive;

import io.windlass.kernel.record.Records;
import io.windlass.kernel.results.ReleasedRules;
import io.windlass.kernel.results.Rulebook;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.table.Rehearsal;
import io.windlass.kernel.table.RowNotFetchedException;
import io.windlass.kernel.table.TableSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * Moves finished records of a feature into ageing tables, and so into files. Rules and questions
 * find them as before. Used on the partition's loop only.
 *
 * <pre>
 *   tables --Archived--&gt; names and pages --the archivist--&gt; files
 *      ^-----Restored, before an event that reads or changes the rows-----/
 * </pre>
 *
 * <p>Inside {@link #read} and {@link #decide}, a key that a table lacks is looked up in the
 * archive. Events are applied outside of both and see only memory. So the leader rehearses the
 * events of each decision, and logs every bundle that they meet ahead of them. No rule has to
 * declare its keys, and none can take an archived id for a new one.
 *
 * <p>A row that is still in a file reads as missing at first. The attempt then ends with {@link
 * RowNotFetchedException}, whatever its result, and the partition repeats it with the rows. A
 * reader that keeps state between calls must call {@link #requireFetched} before it changes that
 * state.
 */
public final class RecordArchive {
    /** The usual number of finished rows that stay in a table, since the newest are read most. */
    public static final int KEPT = 2_000;

    /** A reference has 16 bits for the length, so a larger bundle stays in memory. A hundred fit a frame. */
    private static final int BUNDLE_BYTES_MAX = 65_000;

    private static final int BATCH_BUNDLES = 64;

    private final int system;
    private final Rehearsal tables;
    private final ArchiveStore store;
    private final Records<Integer, ArchivedIndex.Root> roots;
    private final List<BundleKind<?, ?>> kinds = new ArrayList<>();
    private final List<ArchivedIndex<?>> indexes = new ArrayList<>();

    /** The names that the present reader has looked up, and the bundles that it has found. */
    private final Set<BundleName> sought = new HashSet<>();

    private final List<Blob> loaded = new ArrayList<>();
    private int depth;

    RecordArchive(int system, TableSource source, ArchiveStore store, Records<Integer, ArchivedIndex.Root> roots) {
        this.system = system;
        this.tables = new Rehearsal(source);
        this.store = store;
        this.roots = roots;
    }

    /** The source from which the feature must take all its other tables. */
    public Rehearsal tables() {
        return tables;
    }

    /**
     * Adds a kind of bundle. The order of the calls is a disk format, as are the rows.
     *
     * @param kept about how many rows stay in {@code main} although they are finished
     */
    public <K, R> BundleKind<K, R> add(Records<K, R> main, int kept, BundleKind.Finished<R> finished) {
        BundleKind<K, R> kind = new BundleKind<>(this, kinds.size(), main, kept, finished);
        kinds.add(kind);
        return kind;
    }

    /** Adds an index of a table's archived rows. The order of the calls is a disk format. */
    public <R> ArchivedIndex<R> index(Records<?, R> records, ToLongFunction<R> groupOf, ToLongFunction<R> orderOf) {
        ArchivedIndex<R> index = new ArchivedIndex<>(this, indexes.size(), records, groupOf, orderOf);
        indexes.add(index);
        return index;
    }

    /** A rulebook that computes on these tables. */
    public Rulebook rulebook(ReleasedRules<?> released) {
        return new Rulebook(system, tables, released);
    }

    /** Whether nothing was ever archived. */
    public boolean isEmpty() {
        return store.isEmpty();
    }

    /** Runs a reader that also finds archived rows. Calls may be nested. */
    public <T> T read(Supplier<T> reader) {
        depth++;
        try {
            T result = reader.get();
            requireFetched();
            return result;
        } catch (RuntimeException | Error problem) {
            requireFetched();
            throw problem;
        } finally {
            if (--depth == 0) {
                forget();
            }
        }
    }

    /** Reads something for each item, so that one fetch brings the rows that all of them lack. */
    public <I, T> List<T> readEach(List<I> items, Function<I, T> reader) {
        List<T> results = new ArrayList<>();
        for (I item : items) {
            try {
                results.add(reader.apply(item));
            } catch (RuntimeException problem) {
                if (!store.isIncomplete()) {
                    throw problem;
                }
            }
        }
        requireFetched();
        return results;
    }

    /** Ends the attempt of a reader if a row that it took for missing may be in a file. */
    public void requireFetched() {
        if (store.isIncomplete()) {
            throw new RowNotFetchedException();
        }
    }

    private void forget() {
        if (!loaded.isEmpty()) {
            kinds.forEach(BundleKind::forgetLoaded);
        }
        loaded.clear();
        sought.clear();
        store.reset();
    }

    /** Decides a command. Its events follow one that restores the bundles they need, if any. */
    public <S extends ArchiveState> Outcome<S> decide(Command<S> command, S state, Moment moment) {
        return decide(command, state, moment, at -> command.decide(state, at));
    }

    /** The same with {@code rule} in place of the command's own. */
    public <S extends ArchiveState> Outcome<S> decide(
            Command<S> command, S state, Moment moment, Function<Moment, Outcome<S>> rule) {
        Outcome<S> outcome = read(() -> rule.apply(moment));
        if (isEmpty() || command instanceof ArchiveCommand<?>) {
            return outcome;
        }
        List<Blob> met = rehearse(outcome, state, moment, List.of());
        if (met.isEmpty()) {
            return outcome;
        }
        // Events may derive keys from their sequence, which the restoration shifts.
        Moment shifted = later(moment, 1);
        Outcome<S> again = read(() -> rule.apply(shifted));
        if (!(again instanceof Outcome.Logged<S> logged)) {
            return again;
        }
        Event<S> restored = new ArchiveEvent.Restored<>(system, rehearse(again, state, shifted, met));
        return logged.behind(restored);
    }

    /** The bundles {@code known}, and all further ones that the events of an outcome meet. */
    private <S> List<Blob> rehearse(Outcome<S> outcome, S state, Moment moment, List<Blob> known) {
        if (!(outcome instanceof Outcome.Logged<S> logged)) {
            return known;
        }
        List<Event<S>> events = logged.events();
        int last = events.size() - 1;
        return read(() -> {
            known.forEach(this::loadIfNewest);
            tables.run(() -> {
                for (int i = 0; i <= last; i++) {
                    events.get(i).evolve(state, later(moment, i));
                }
                events.get(last).answer(state, later(moment, last));
            });
            return List.copyOf(loaded);
        });
    }

    private static Moment later(Moment moment, int events) {
        return new Moment(moment.partition(), moment.sequence() + events, moment.timeNanos());
    }

    /** The commands that move committed bundles out of memory. They need format 3. */
    public <S extends ArchiveState> List<Command<S>> due(Deadlines deadlines) {
        requireFetched();
        List<Command<S>> due = new ArrayList<>();
        for (BundleKind<?, ?> kind : kinds) {
            List<BundleName> names = kind.due(deadlines);
            for (int from = 0; from < names.size(); from += BATCH_BUNDLES) {
                int to = Math.min(names.size(), from + BATCH_BUNDLES);
                due.add(new ArchiveCommand.Archive<>(system, List.copyOf(names.subList(from, to))));
            }
        }
        return due;
    }

    boolean isReading() {
        return depth > 0 && !isEmpty();
    }

    ArchiveStore store() {
        return store;
    }

    Optional<Long> root(int index) {
        return roots.find(index).map(ArchivedIndex.Root::node);
    }

    /** Shows a bundle to the present reader, if it is archived. */
    void load(BundleName name) {
        if (!kinds.get(name.kind()).isInMemory(name) && !sought.contains(name)) {
            store.newest(name).ifPresent(this::loadIfNewest);
            sought.add(name);
        }
    }

    /** Shows a bundle to the present reader, unless memory or the archive has a newer state. */
    Optional<Bundle> loadIfNewest(Blob blob) {
        Bundle bundle = Bundle.of(blob, kinds);
        BundleName name = bundle.name();
        if (kinds.get(name.kind()).isInMemory(name) || store.has(name, bundle.generation() + 1)) {
            return Optional.empty();
        }
        if (sought.add(name)) {
            loaded.add(blob);
            bundle.parts().forEach(Bundle.Part::lend);
        }
        return Optional.of(bundle);
    }

    /** The event that restores the bundles that the present reader has found. */
    <S extends ArchiveState> Optional<Event<S>> restoration() {
        return loaded.isEmpty()
                ? Optional.empty()
                : Optional.of(new ArchiveEvent.Restored<>(system, List.copyOf(loaded)));
    }

    /** The event that archives those of a command's bundles that are finished. */
    public <S extends ArchiveState> Optional<Event<S>> pack(ArchiveCommand.Archive<S> command, long nowNanos) {
        ArchiveStore.Batch batch = store.batch();
        List<Bundle> bundles = new ArrayList<>();
        List<Long> references = new ArrayList<>();
        Set<List<?>> taken = new HashSet<>();
        for (BundleName name : new LinkedHashSet<>(command.names())) {
            List<Bundle.Part<?, ?>> parts = kinds.get(name.kind()).parts(name, nowNanos);
            // Ids can be chosen so that two bundles claim the same row.
            parts.removeIf(part -> !taken.add(List.of(part.records(), part.row())));
            if (!parts.isEmpty()) {
                Bundle bundle = new Bundle(name, store.generations(name), parts);
                Blob blob = bundle.blob();
                if (blob.length() <= BUNDLE_BYTES_MAX) {
                    bundles.add(bundle);
                    references.add(batch.add(blob));
                }
            }
        }
        List<Blob> blobs = batch.from(0);
        List<ArchivedIndex.Root> tops = new ArrayList<>();
        indexes.forEach(index -> index.add(bundles, references, batch).ifPresent(tops::add));
        return bundles.isEmpty()
                ? Optional.empty()
                : Optional.of(new ArchiveEvent.Archived<>(command, blobs, batch.from(blobs.size()), tops));
    }

    public void apply(ArchiveEvent.Archived<?> event, long sequence) {
        ArchiveStore.Batch batch = store.batch();
        for (Blob blob : event.bundles()) {
            Bundle bundle = Bundle.of(blob, kinds);
            kinds.get(bundle.name().kind()).moved(bundle, 1);
            bundle.parts().forEach(Bundle.Part::remove);
            store.addName(bundle.name(), bundle.generation(), batch.add(blob), sequence);
        }
        event.nodes().forEach(batch::add);
        store.add(batch, sequence);
        event.roots().forEach(roots::put);
    }

    void restore(Blob blob) {
        Bundle bundle = Bundle.of(blob, kinds);
        bundle.parts().forEach(Bundle.Part::put);
        kinds.get(bundle.name().kind()).moved(bundle, -1);
    }
}
