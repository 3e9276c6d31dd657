package io.windlass.features.queue.state;

import io.windlass.features.queue.state.topic.BatchLocation;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.TableSource;
import java.util.List;

/** The {@link Compaction} of each lane that has begun one. */
public final class Compactions {
    private final Records<TopicPartition.Id, Compaction> rows;
    private final Topics topics;

    /**
     * The place of a chunk in its lane and in its pass.
     *
     * @param from the first offset that it stands for
     * @param next the batch after it
     * @param goneBytes the size of the batches that it replaces
     * @param mappedEnd see {@link Compaction.Pass}
     * @param tombstoneAtNanos see {@link Compaction.Pass}
     * @param isLast whether it finishes the pass
     */
    public record Extent(
            long from, BatchLocation next, long goneBytes, long mappedEnd, long tombstoneAtNanos, boolean isLast) {}

    Compactions(TableSource source, Topics topics) {
        this.rows = Compaction.ROWS.in(source);
        this.topics = topics;
    }

    public Compaction of(TopicPartition lane) {
        return rows.find(lane.id())
                .map(row -> row.from(lane.start()))
                .orElseGet(() -> new Compaction(lane.id(), Compaction.Pass.NONE, Compaction.Pass.NONE, 0, 0, 0));
    }

    /** Puts a chunk, whose batches are at {@code places}, into the index of a lane. */
    public void add(TopicPartition lane, Extent extent, List<BatchLocation> places, Moment moment) {
        Compaction before = of(lane);
        Compaction.Pass old = before.running();
        Compaction.Pass pass = new Compaction.Pass(
                old.exists() ? old.sequence() : moment.sequence(),
                extent.next.offset(),
                extent.mappedEnd,
                Math.min(old.tombstoneAtNanos(), extent.tombstoneAtNanos));
        topics.indexes.replace(lane, places, extent.next, extent.goneBytes);
        rows.put(
                extent.isLast
                        ? new Compaction(
                                lane.id(),
                                pass,
                                Compaction.Pass.NONE,
                                topics.indexes.storedBytes(lane, pass.offset()),
                                moment.timeNanos(),
                                moment.sequence())
                        : new Compaction(
                                lane.id(),
                                before.finished(),
                                pass,
                                before.bytes(),
                                before.finishedAtNanos(),
                                moment.sequence()));
    }

    void remove(TopicPartition.Id lane) {
        rows.removeIfPresent(lane);
    }
}
