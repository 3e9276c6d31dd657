package io.windlass.kernel.partition.events;

import io.windlass.kernel.lineage.Ancestry;
import io.windlass.kernel.log.History;
import io.windlass.kernel.query.BorrowedEvent;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.query.SnapshotRows;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.snapshot.PastSnapshots;
import io.windlass.kernel.table.RowType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

/** The log as a feature reads it, on the history loop. */
record FeatureLog<S>(
        Hosted<S> hosted,
        EventReader events,
        KeptEvents kept,
        PastSnapshots snapshots,
        History index,
        Moment newest,
        Ancestry ancestry)
        implements LoggedEvents<S> {

    private Optional<Logged<S>> typed(EventReader.Dated found) {
        return hosted.logged(found.event(), found.moment(ancestry.partitionAt(found.sequence())));
    }

    @Override
    public Optional<Logged<S>> at(long sequence) {
        try {
            return typed(events.read(index, sequence));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Moment moment(long sequence) {
        try {
            return new Moment(ancestry.partitionAt(sequence), sequence, events.timeNanos(index, sequence));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public long readOn(long sequence, int max, IntPredicate isSkipped, Consumer<Logged<S>> reader) {
        try {
            EventReader.Row row = sequence < index.first()
                    ? kept.readOn(sequence, max, isSkipped)
                    : events.readOn(index, sequence, max, isSkipped);
            row.events().forEach(found -> typed(found).ifPresent(reader));
            return row.next();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Optional<BorrowedEvent> borrow(long sequence) {
        try {
            return sequence < index.first() ? kept.borrow(sequence) : events.borrow(index, sequence);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public long until(long timeNanos) {
        try {
            return events.until(index, newest.sequence(), timeNanos);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public long floor(long sequence) {
        try {
            return events.floor(index, sequence);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public long oldest() {
        return index.first();
    }

    @Override
    public long readFacts(long sequence, int max, IntPredicate isSkipped, Consumer<Facts<S>> reader) {
        try {
            EventReader.Row row = events.readOn(index, sequence, max, isSkipped);
            for (EventReader.Dated found : row.events()) {
                Moment moment = found.moment(ancestry.partitionAt(found.sequence()));
                reader.accept(new Facts<>(moment, state -> found.event().businessEvents(moment)));
            }
            return row.next();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public <R> Optional<SnapshotRows<R>> snapshot(RowType<R> table, long sequence) {
        return snapshots.nearest(table, sequence);
    }
}
