package io.windlass.kernel.partition.events;

import io.windlass.kernel.feature.CommittedViewFeature;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.SplittableFeature;
import io.windlass.kernel.query.LoggedEvents.Logged;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.split.Division;
import io.windlass.kernel.split.Fork;
import io.windlass.kernel.table.TableSource;
import io.windlass.kernel.table.Tables;
import java.util.BitSet;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * A feature with its state in one partition.
 *
 * @param feature the feature
 * @param decided its state as the leader decided it
 * @param committed its state as committed
 * @param version rises when a commit changes a table of that state
 */
public record Hosted<S>(Feature<S> feature, S decided, S committed, LongSupplier version) {
    static <S> Hosted<S> of(Feature<S> feature, Tables tables) {
        BitSet used = new BitSet();
        S committed = feature.state(tables.committed(used));
        return new Hosted<>(
                feature,
                CommittedViewFeature.decidedStateOf(feature, tables.decided(), committed),
                committed,
                () -> tables.version(used));
    }

    /** Casts a decoded event to this feature's type; empty if it belongs to another feature. */
    @SuppressWarnings("unchecked")
    public Optional<Event<S>> typed(EventCodec.Found<?> found) {
        return found.hosted().equals(this) ? Optional.of((Event<S>) found.event()) : Optional.empty();
    }

    /** Like {@link #typed}, with the event's name and moment. */
    @SuppressWarnings("unchecked")
    public Optional<Logged<S>> logged(EventCodec.Found<?> found, Moment moment) {
        return typed(found).map(event -> new Logged<>(found.name(), event, (Event<S>) found.stored(), moment));
    }

    boolean isDrained(TableSource source) {
        return SplittableFeature.divisionOf(feature).isDrained(committed, source);
    }

    long rowsOf(TableSource source, Fork fork) {
        return SplittableFeature.divisionOf(feature).rows(committed, source, fork);
    }

    void divide(TableSource source, Fork fork) {
        SplittableFeature.divisionOf(feature).apply(committed, source, fork);
    }

    Optional<String> obstacleToSplit() {
        Division<S> division = SplittableFeature.divisionOf(feature);
        return division.missing(feature.tables()).isEmpty()
                ? division.obstacle(committed)
                : Optional.of("the tables of " + feature.name() + " cannot split");
    }
}
