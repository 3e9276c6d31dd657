package io.windlass.kernel.feature.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.SplittableFeature;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.split.Fork;
import io.windlass.kernel.split.Forks;
import io.windlass.kernel.table.CutPart;
import io.windlass.kernel.table.TableSource;
import io.windlass.kernel.table.Tables;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Splits the partitions of a test. Their logs get the pause and the first event of a child as foreign entries. */
public final class SplitRuns {
    static final int FOREIGN = 0;

    private SplitRuns() {}

    /** The children of a group in which nothing is in flight. */
    public static <S> CalledGroup<S> split(CalledGroup<S> group) {
        Feature<S> feature = group.feature();
        assertEquals(List.of(), SplittableFeature.divisionOf(feature).missing(feature.tables()));
        List<LiveRun<S>> children = new ArrayList<>();
        for (LiveRun<S> parent : group.partitions()) {
            TableSource rows = parent.tables().committed();
            assertTrue(SplittableFeature.divisionOf(feature).isDrained(feature.state(rows), rows));
            addForeign(parent);
            Moment last = parent.log().get(parent.log().size() - 1).moment();
            Lineage.descendants(last.partition(), Lineage.generation(last.partition()) + 1)
                    .forEach(number -> children.add(
                            child(parent, Fork.of(number, 2 * group.partitions().size(), last.sequence()))));
        }
        return new CalledGroup<>(feature, children, group.runsSpreadPlans());
    }

    private static <S> LiveRun<S> child(LiveRun<S> parent, Fork fork) {
        Tables tables = empty(parent.feature());
        for (CutPart part : parent.tables().cut().parts()) {
            ByteArrayOutputStream content = new ByteArrayOutputStream();
            part.pieces().forEach(piece -> content.writeBytes(piece.get()));
            tables.load(part.table(), part.words(), content.toByteArray());
        }
        LiveRun<S> child = new LiveRun<>(parent.feature(), false, fork.partition(), tables);
        divide(parent.feature(), parent.feature().state(tables.committed()), tables, fork);
        child.log().addAll(parent.log());
        child.time = parent.time;
        addForeign(child);
        return child;
    }

    /** The tables that the log of a run leads to, in a group of {@code partitions}. */
    public static <S> Tables replayed(LiveRun<S> run, int partitions) {
        Tables tables = empty(run.feature());
        S state = run.feature().state(tables.committed());
        int newest = Lineage.generation(run.next().partition());
        for (LiveRun.Entry entry : run.log()) {
            Moment moment = entry.moment();
            int generation = Lineage.generation(moment.partition());
            if (entry.type() != FOREIGN) {
                run.event(entry).evolve(state, moment);
            } else if (generation > new Forks(tables.committed()).generation()) {
                divide(
                        run.feature(),
                        state,
                        tables,
                        Fork.of(moment.partition(), partitions >> (newest - generation), moment.sequence() - 1));
            }
        }
        return tables;
    }

    private static <S> void divide(Feature<S> feature, S state, Tables tables, Fork fork) {
        new Forks(tables.committed()).add(fork);
        SplittableFeature.divisionOf(feature).apply(state, tables.committed(), fork);
        tables.settled();
    }

    private static Tables empty(Feature<?> feature) {
        return new Tables(
                Stream.concat(feature.tables().stream(), Stream.of(Forks.TABLE)).toList());
    }

    private static void addForeign(LiveRun<?> run) {
        run.log().add(new LiveRun.Entry(FOREIGN, new byte[0], run.next(), ""));
        run.commitAll();
    }
}
