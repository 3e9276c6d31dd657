package io.windlass.kernel.split;

import io.windlass.base.check.Invariant;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.table.Key;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.Rows;
import io.windlass.kernel.table.TableSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;

/**
 * Says how the rows of a feature's tables divide in a split. Each child begins with all rows of its parent, and applies
 * the rules in their order to its committed rows. A group splits only if every table has a rule.
 *
 * <p>The result depends on the rows and the {@link Fork} alone, since each replica and each replay computes it. An heir
 * must keep what the events of its ancestors need to be read.
 *
 * @param <S> the state of the feature
 */
public final class Division<S> {
    private static final int SAMPLES_MAX = 1_000;

    /** A prime above every number of rows, so that a sample is scattered and has no row twice. */
    private static final long SAMPLE_STRIDE = 2_654_435_761L;

    private final Set<String> tables = new HashSet<>();
    private final List<Step<S>> steps = new ArrayList<>();
    private final List<Function<S, Optional<String>>> obstacles = new ArrayList<>();
    private final List<BiPredicate<S, TableSource>> conditions = new ArrayList<>();
    private final List<Estimate<S>> estimates = new ArrayList<>();
    private Optional<IntFunction<Lookup<S, Traffic>>> traffic = Optional.empty();

    /** A change of the rows of a child. */
    public interface Step<S> {
        void apply(S state, TableSource source, Fork fork);
    }

    /** Runs a step that the later rules depend on. */
    public Division<S> prepared(Step<S> step) {
        steps.add(step);
        return this;
    }

    /** Both children keep all rows: the tables are shared, or append-only, so that foreign rows are never asked for. */
    public Division<S> copied(RowType<?>... types) {
        for (RowType<?> type : types) {
            Invariant.hold(tables.add(type.name()), "the table " + type.name() + " divides twice");
        }
        return this;
    }

    /** The split waits until the tables are empty. Continuations alone must empty them, and soon. */
    public Division<S> drained(RowType<?>... types) {
        for (RowType<?> type : types) {
            conditions.add((state, source) -> source.rows(type).count() == 0);
        }
        return copied(types);
    }

    /** The split waits until a condition holds, as for {@link #drained}. */
    public Division<S> awaiting(Predicate<S> isDrained) {
        conditions.add((state, source) -> isDrained.test(state));
        return this;
    }

    /** The split is refused while {@code obstacle} names a cause and its remedy. */
    public Division<S> refusedIf(Function<S, Optional<String>> obstacle) {
        obstacles.add(obstacle);
        return this;
    }

    /** A row goes to the partition of its route. */
    public <K, R> Division<S> routed(RecordTable<K, R> table, Function<R, Route> route) {
        estimates.add((state, source, fork) -> {
            Records<K, R> rows = table.in(source);
            return estimate(rows.count(), place -> fork.owns(route.apply(rows.at(place))));
        });
        return kept(table, (state, row, fork) -> fork.owns(route.apply(row)));
    }

    /** In those of {@code types} that have no rule yet and name a tenant, a row goes to its tenant's {@code home}. */
    public Division<S> byTenant(List<RowType<?>> types, IntFunction<Route> home) {
        for (RowType<?> type : types) {
            if (type instanceof RecordTable<?, ?> table && !tables.contains(type.name())) {
                byTenant(table, home);
            }
        }
        return this;
    }

    private <R> void byTenant(RecordTable<?, R> table, IntFunction<Route> home) {
        table.namedTenant().ifPresent(tenant -> routed(table, row -> home.apply(tenant.applyAsInt(row))));
    }

    /** All rows go to the heir, as those of the lowest partition do. */
    public Division<S> inherited(RecordTable<?, ?>... types) {
        for (RecordTable<?, ?> table : types) {
            kept(table, (state, row, fork) -> fork.isHeir());
        }
        return this;
    }

    /** Chooses the rows of a child. */
    @FunctionalInterface
    public interface Keeper<S, R> {
        boolean keeps(S state, R row, Fork fork);
    }

    /** A child keeps the rows that {@code keeper} chooses. */
    public <K, R> Division<S> kept(RecordTable<K, R> table, Keeper<S, R> keeper) {
        steps.add((state, source, fork) -> table.in(source).removeIf(row -> !keeper.keeps(state, row, fork)));
        return copied(table);
    }

    /** Neither child keeps a row. The table has neither texts nor numbers, and a key of one word. */
    public Division<S> cleared(RowType<?> type) {
        steps.add((state, source, fork) -> {
            Rows<?> rows = source.rows(type);
            while (rows.count() > 0) {
                rows.remove(Key.of(rows.wordAt(0, 0)));
            }
        });
        return copied(type);
    }

    /** {@code rule} changes the tables, for example to add up counters again. */
    public Division<S> by(BiConsumer<S, Fork> rule, RowType<?>... types) {
        steps.add((state, source, fork) -> rule.accept(state, fork));
        return copied(types);
    }

    /** A number of recent transfers, of those among them that would cross partitions, and of those that cross now. */
    public record Traffic(
            long transfers, long crossing, @Since(6) long crossingNow) {}

    private interface Estimate<S> {
        long rows(S state, TableSource source, Fork fork);
    }

    /** Adds rows that are not {@link #routed} to {@link #rows}; {@code keeper} gets their places, from 0. */
    public Division<S> sampled(ToLongFunction<S> count, Keeper<S, Integer> keeper) {
        estimates.add(
                (state, source, fork) -> estimate(count.applyAsLong(state), place -> keeper.keeps(state, place, fork)));
        return this;
    }

    /** Estimates the rows in memory that a child would take, without those that both keep. */
    public long rows(S committed, TableSource source, Fork fork) {
        return estimates.stream()
                .mapToLong(one -> one.rows(committed, source, fork))
                .sum();
    }

    private static long estimate(long count, IntPredicate isKept) {
        long samples = Math.min(count, SAMPLES_MAX);
        long kept = LongStream.range(0, samples)
                .filter(i -> isKept.test((int) (i * SAMPLE_STRIDE % count)))
                .count();
        return samples == 0 ? 0 : kept * count / samples;
    }

    /** Sets the lookup of {@link #traffic}. */
    public Division<S> crossedBy(IntFunction<Lookup<S, Traffic>> lookup) {
        traffic = Optional.of(lookup);
        return this;
    }

    /** Reads the traffic that a group of so many partitions would have had, if the feature has transfers. */
    public Optional<Lookup<S, Traffic>> traffic(int partitions) {
        return traffic.map(lookup -> lookup.apply(partitions));
    }

    /** The names of those among {@code types} that have no rule. */
    public List<String> missing(List<RowType<?>> types) {
        return types.stream()
                .map(RowType::name)
                .filter(name -> !tables.contains(name))
                .toList();
    }

    /** The reason why the rows cannot divide. */
    public Optional<String> obstacle(S committed) {
        return obstacles.stream().flatMap(one -> one.apply(committed).stream()).findFirst();
    }

    /** Whether nothing of the feature is in flight. */
    public boolean isDrained(S committed, TableSource source) {
        return conditions.stream().allMatch(condition -> condition.test(committed, source));
    }

    /** Makes the committed rows of a parent those of a child. */
    public void apply(S committed, TableSource source, Fork fork) {
        steps.forEach(step -> step.apply(committed, source, fork));
    }
}
