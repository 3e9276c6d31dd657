package io.windlass.kernel.record.archive;

import io.windlass.base.check.Invariant;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.table.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;

/**
 * A kind of bundle in a {@link RecordArchive}: a main table, and the tables whose rows leave memory
 * with its row. The order of the calls of {@link #with} is a disk format.
 *
 * <p>A main row that was archived once must never be removed, or its old bundle would count again.
 *
 * @param <K> the key of the main row
 * @param <R> the main row
 */
public final class BundleKind<K, R> {
    private final RecordArchive archive;
    private final int number;
    private final Records<K, R> main;
    private final Finished<R> finished;
    private final Sweep sweep;
    private final List<Member<K, ?, ?>> members = new ArrayList<>();
    private ObjIntConsumer<R> onMove = (row, sign) -> {};

    /**
     * Tells which rows may leave memory.
     *
     * @param <R> the main row
     */
    @FunctionalInterface
    public interface Finished<R> {
        /** Whether no index that exists only in memory has to find the bundle. Deterministic. */
        boolean test(R row, long nowNanos);
    }

    private record Member<K, M, T>(Records<M, T> records, Function<K, M> keyOf) {
        Optional<Bundle.Part<M, T>> part(int number, K key) {
            return records.inMemory(records.table().key(keyOf.apply(key)))
                    .map(row -> new Bundle.Part<>(number, records, row));
        }
    }

    BundleKind(RecordArchive archive, int number, Records<K, R> main, int kept, Finished<R> finished) {
        Invariant.hold(main.table().keyWords() <= 2, "the key of a bundle has at most two words");
        this.archive = archive;
        this.number = number;
        this.main = main;
        this.finished = finished;
        this.sweep = new Sweep(kept);
        main.rows().follow(sweep);
        with(main);
    }

    /** Adds a table that has the key of the main table. */
    public BundleKind<K, R> with(Records<K, ?> records) {
        return with(records, key -> key, Optional::of);
    }

    /**
     * Adds a table with keys of its own.
     *
     * @param keyOf gives the key of a bundle's row in it
     * @param mainOf the inverse; empty for a key that no bundle of this kind has
     */
    public <M> BundleKind<K, R> with(Records<M, ?> records, Function<K, M> keyOf, Function<M, Optional<K>> mainOf) {
        members.add(new Member<>(records, keyOf));
        records.addLoader(key -> {
            if (archive.isReading()) {
                mainOf.apply(key)
                        .map(one -> BundleName.of(number, main.table().key(one)))
                        .ifPresent(archive::load);
            }
        });
        return this;
    }

    /**
     * Lets the events that move a bundle keep sums over the archive. {@code action} runs while the
     * rows are in their tables, with 1 as they leave and -1 as they come back.
     */
    public void onMove(ObjIntConsumer<R> action) {
        onMove = action;
    }

    Records<?, ?> records(int member) {
        return members.get(member).records;
    }

    boolean isInMemory(BundleName name) {
        return main.rows().contains(name.key());
    }

    /** The rows of a bundle; empty unless it is in memory and finished. */
    List<Bundle.Part<?, ?>> parts(BundleName name, long nowNanos) {
        List<Bundle.Part<?, ?>> parts = new ArrayList<>();
        Optional<R> row = main.inMemory(name.key()).filter(one -> finished.test(one, nowNanos));
        for (int i = 0; row.isPresent() && i < members.size(); i++) {
            members.get(i).part(i, main.table().keyOf(row.get())).ifPresent(parts::add);
        }
        return parts;
    }

    void moved(Bundle bundle, int sign) {
        onMove.accept(bundle.rows(main).get(0), sign);
    }

    /** The committed bundles that should leave memory. */
    List<BundleName> due(Deadlines deadlines) {
        return sweep
                .next((int) main.count(), deadlines, row -> finished.test(main.at(row), deadlines.nowNanos()))
                .stream()
                .map(row -> BundleName.of(number, keyAt(row)))
                .toList();
    }

    private Key keyAt(int row) {
        long second = main.table().keyWords() > 1 ? main.rows().wordAt(row, 1) : 0;
        return new Key(main.rows().wordAt(row, 0), second, 0, 0);
    }

    void forgetLoaded() {
        members.forEach(member -> member.records.forgetLoaded());
    }
}
