package io.windlass.features.queue.groups;

import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.ReaderGroups;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Commits or resets a group's offsets.
 *
 * @param member the committing member; empty for a commit from outside the group
 */
@Message(value = 0x080C, format = 2)
public record SetOffsets(Group.Id group, String member, int generation, List<Offset> offsets) implements GroupCommand {
    /** The offset that stands for the next new message. */
    public static final long LATEST = -1;

    /** The offset that stands for the oldest message. */
    public static final long EARLIEST = -2;

    /** The generation of a commit that the group's coordinator, another log, has accepted. */
    static final int ACCEPTED = -2;

    private static final int NOTE_CHARS_MAX = 4_096;
    private static final int OFFSET_BYTES = 100;
    private static final int PIECE_BYTES = 500_000;

    /**
     * An offset in a partition.
     *
     * @param note consumer-defined metadata, returned with the offset
     */
    public record Offset(String topic, int partition, long offset, String note) {
        public Broker.NamedPartition lane() {
            return new Broker.NamedPartition(topic, partition);
        }

        /**
         * The offset that a Kafka client commits. A negative one must come back as it was, so it is
         * moved below {@link #EARLIEST}.
         */
        public static Offset of(ReaderGroups.Committed one) {
            long offset =
                    one.offset() < 0 ? Math.max(one.offset(), Long.MIN_VALUE - EARLIEST) + EARLIEST : one.offset();
            return new Offset(one.lane().topic(), one.lane().partition(), offset, one.note());
        }

        /**
         * The progress after the commit. Members by HTTP take a negative offset as latest or
         * earliest.
         */
        public Progress over(Progress before, TopicPartition lane) {
            if (offset >= EARLIEST) {
                return before.from(within(lane.start(), lane.end()).offset, note);
            }
            return before.committing(offset - EARLIEST, note, lane);
        }

        /** A copy with a number in place of earliest or latest. */
        public Offset within(long start, long end) {
            long number = offset == EARLIEST ? start : offset;
            return new Offset(topic, partition, offset == LATEST ? end : number, note);
        }

        /** The reason why the log of its topic refuses it. */
        Optional<QueueRejection> refusal(Topics state, int tenant) {
            if (note.length() > NOTE_CHARS_MAX) {
                return Optional.of(QueueRejection.NOTE_TOO_LARGE);
            }
            if (!state.topics.contains(new Topic.Id(tenant, topic))) {
                return Optional.of(QueueRejection.TOPIC_NOT_FOUND);
            }
            return state.lane(tenant, lane()).isEmpty()
                    ? Optional.of(QueueRejection.PARTITION_NOT_FOUND)
                    : Optional.empty();
        }
    }

    /** The commit of a client that is no member of the group. */
    public static SetOffsets byOutsider(Group.Id group, List<Offset> offsets) {
        return new SetOffsets(group, "", -1, offsets);
    }

    /** Divides the commit into commands whose events fit into a frame of the log; at least one. */
    List<SetOffsets> pieces() {
        List<SetOffsets> pieces = new ArrayList<>();
        int from = 0;
        do {
            int to = from;
            for (int bytes = 0; to < offsets.size() && bytes < PIECE_BYTES; to++) {
                bytes += loggedBytes(offsets.get(to));
            }
            pieces.add(new SetOffsets(group, member, generation, List.copyOf(offsets.subList(from, to))));
            from = to;
        } while (from < offsets.size());
        return pieces;
    }

    /** The event has the note twice, and a character takes up to three bytes. */
    private int loggedBytes(Offset offset) {
        return OFFSET_BYTES + offset.topic.length() + 3 * (group.group().length() + 2 * offset.note.length());
    }

    /** Without a reserve, a group commits only where it has an offset, and with no longer note. */
    @Override
    public boolean isFreeing(Topics state, boolean hasReserve) {
        return hasReserve
                || (state.readers.groups.contains(group)
                        && offsets.stream().allMatch(offset -> replaces(state, offset)));
    }

    private boolean replaces(Topics state, Offset offset) {
        ReaderGroups.Committed before = state.readers.committed(group, offset.lane());
        return before.offset() >= 0 && before.note().length() >= offset.note.length();
    }

    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        Group found = state.readers.group(group);
        Optional<QueueRejection> refusal = MemberCheck.commitRefusal(state.readers, found, member, generation);
        if (refusal.isPresent()) {
            return Outcome.refused(refusal.get());
        }
        state.readers.renew(found, member, moment);
        List<Progress> all = new ArrayList<>();
        for (Offset offset : offsets) {
            Optional<QueueRejection> wrong = offset.refusal(state, group.tenant());
            if (wrong.isPresent()) {
                return Outcome.refused(wrong.get());
            }
            TopicPartition lane = state.lane(group.tenant(), offset.lane()).orElseThrow();
            all.add(offset.over(state.readers.progress(group, lane), lane));
        }
        return Outcome.logged(new OffsetsSet(this, all));
    }
}
