package io.windlass.metrics.tsdb;

import io.windlass.metrics.promql.SampleBudget;
import java.util.ArrayList;
import java.util.List;

/**
 * A snapshot of the in-memory samples of a series. Samples with equal timestamps keep their arrival
 * order.
 */
final class HeadView {
    private final List<Piece> pieces = new ArrayList<>();

    private HeadView() {}

    /** A chunk or a list of samples. */
    private interface Piece {
        /** Appends those within a range of time and charges {@code budget}. */
        void read(long fromMillis, long toMillis, SampleBudget budget, SampleList into);
    }

    /** The samples that are being written to a block, which nobody changes any more. */
    static HeadView ofSealed(StoredSeries series) {
        HeadView view = new HeadView();
        series.sealed.view(view);
        return view;
    }

    /** Called under the lock of the store. */
    static HeadView of(StoredSeries series) {
        HeadView view = new HeadView();
        if (series.sealed != null) {
            series.sealed.view(view);
        }
        if (series.head != null) {
            series.head.view(view);
        }
        return view;
    }

    /** Adds a chunk, which never changes. */
    void add(byte[] chunk) {
        pieces.add(
                (from, to, budget, into) -> {
                    Chunk.Head head = Chunk.Head.read(chunk, 0);
                    budget.take(Chunk.readWithin(chunk, head, from, to, into));
                });
    }

    /** Adds a copy of samples that may change. */
    void add(SampleList open) {
        if (open.size() == 0) {
            return;
        }
        SampleList copy = new SampleList(open.size());
        copy.addAll(open);
        pieces.add(
                (from, to, budget, into) -> {
                    budget.take(copy.size());
                    int start = into.size();
                    into.addAll(copy);
                    into.keepWithin(start, from, to);
                });
    }

    /** Appends the samples within a range of time and charges {@code budget}. */
    void read(long fromMillis, long toMillis, SampleBudget budget, SampleList into) {
        for (Piece piece : pieces) {
            piece.read(fromMillis, toMillis, budget, into);
        }
    }
}
