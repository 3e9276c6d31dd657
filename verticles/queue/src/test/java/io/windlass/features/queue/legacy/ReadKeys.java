package io.windlass.features.queue.legacy;

import io.windlass.features.queue.http.PollRound;
import io.windlass.features.queue.state.DeliverableRange;
import io.windlass.features.queue.state.Keyed;
import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.index.LaneIndex;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.features.queue.topics.MessageDecoder;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.spi.queue.Unpacker;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/**
 * Reads the keys of a group's new messages in one log, unless {@code wanted} messages are free
 * already.
 */
record ReadKeys(Unpacker unpacker, PollRound assignment, int log, int wanted)
        implements Lookup<Topics, List<NoteKeys.Window>> {
    private static final int MESSAGES_MAX = 1_000;
    private static final int LANES_MAX = 64;

    /** New messages of a lane, of which the group has room for {@code room}. */
    private record Fresh(DeliverableRange range, LaneIndex index, int room) {}

    @Override
    public Finding<Topics> ask(Topics rows, Moment now, Consumer<List<NoteKeys.Window>> found) {
        List<DeliverableRange> all = LogSource.reaches(rows, assignment, log, now);
        if (all.stream()
                        .filter(one -> one.span().isPresent())
                        .mapToLong(one -> one.to() - one.from())
                        .sum()
                >= wanted) {
            return Lookup.done();
        }
        List<Fresh> fresh = all.stream()
                .filter(one -> one.span().isEmpty())
                .sorted(Comparator.comparingLong(one -> LogSource.arrival(rows, one)))
                .limit(LANES_MAX)
                .map(one -> fresh(rows, one))
                .toList();
        if (fresh.isEmpty()) {
            return Lookup.done();
        }
        return MessageDecoder.trace(unpacker, Handout.BYTES_WANTED, reader -> {
            List<NoteKeys.Window> windows = read(reader, fresh);
            return later -> Lookup.done(found, windows);
        });
    }

    private Fresh fresh(Topics rows, DeliverableRange range) {
        TopicPartition lane = rows.lane(range.lane()).orElseThrow();
        Progress progress = rows.readers.spans.polled(assignment.group(), lane, assignment.sharing());
        int room = range.from() < progress.next() ? MESSAGES_MAX : progress.room();
        return new Fresh(range, rows.indexes.from(lane, range.from(), room), room);
    }

    private static List<NoteKeys.Window> read(MessageDecoder reader, List<Fresh> all) {
        List<NoteKeys.Window> windows = new ArrayList<>();
        int left = MESSAGES_MAX;
        for (int i = 0; i < all.size() && left > 0; i++) {
            DeliverableRange range = all.get(i).range;
            int room = Math.min(left, all.get(i).room);
            List<Keyed> keys = new ArrayList<>();
            MessageDecoder.Visitor note = (offset, message) ->
                    offset < range.to() && keys.add(Keyed.of(offset, message)) && keys.size() < room;
            long to = Math.min(range.to(), reader.read(all.get(i).index, range.topic(), range.from(), note));
            if (to > range.from()) {
                windows.add(new NoteKeys.Window(range.lane(), range.from(), to, keys));
            }
            left -= keys.size();
        }
        return windows;
    }
}
