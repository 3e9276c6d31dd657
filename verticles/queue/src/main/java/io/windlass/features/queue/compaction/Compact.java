package io.windlass.features.queue.compaction;

import io.windlass.features.queue.batch.Batch;
import io.windlass.features.queue.batch.LoggedBatch;
import io.windlass.features.queue.state.Compactions;
import io.windlass.features.queue.state.LargeBatch;
import io.windlass.features.queue.state.QueueCommand;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.features.queue.topics.AppendFragment;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.ArrayList;
import java.util.List;

/**
 * Replaces batches of a lane by what compaction has left of them. Sent by the node.
 *
 * @param pieces at least one; the last ends where {@code extent} does
 */
@Message(value = 0x0840, format = 3)
public record Compact(TopicPartition.Id lane, Compactions.Extent extent, List<Piece> pieces) implements QueueCommand {
    /**
     * A batch that has its base offset in its header.
     *
     * @param appendedAtNanos when it came to its partition
     * @param cleanedAtNanos since when no earlier message has any of its keys; 0 if one may
     */
    record Piece(long appendedAtNanos, long cleanedAtNanos, Batch batch) {
        LoggedBatch logged() {
            return new LoggedBatch(batch.baseOffset(), batch);
        }
    }

    /** The first batch, which alone can be a large one. */
    Batch first() {
        return pieces.get(0).batch;
    }

    Compact withFirst(Batch stub) {
        List<Piece> all = new ArrayList<>(pieces);
        all.set(0, new Piece(all.get(0).appendedAtNanos, all.get(0).cleanedAtNanos, stub));
        return new Compact(lane, extent, all);
    }

    @Override
    public int bytes() {
        return pieces.stream()
                .mapToInt(piece -> piece.batch.size() + Batch.HEAD)
                .sum();
    }

    /** The copy comes before the gain, so a full disk takes only one that is well worth it. */
    @Override
    public boolean isFreeing() {
        return 2L * bytes() <= extent.goneBytes();
    }

    @Override
    public Growth growth(Topics state) {
        return Growth.NONE;
    }

    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        if (LargeBatch.isIncomplete(state, lane, first())) {
            return Outcome.answered(AppendFragment.INTERRUPTED);
        }
        boolean isNext = state.lane(lane)
                .filter(found -> state.configs.of(lane.topic()).isCompacted())
                .filter(found -> state.compactions.of(found).cursor(found) == extent.from())
                .filter(found -> state.compactions.of(found).takes(extent.mappedEnd()))
                .isPresent();
        return isNext ? Outcome.logged(new Compacted(this)) : UNCHANGED;
    }
}
