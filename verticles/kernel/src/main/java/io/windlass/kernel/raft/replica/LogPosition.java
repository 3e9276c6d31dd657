package io.windlass.kernel.raft.replica;

/**
 * A Raft snapshot: nothing but a position in the log, and who belonged to the group there.
 *
 * @param index the last entry it covers; 0 for none
 * @param term the entry's term
 * @param sequence the newest sequence up to there
 * @param members the group as of this position
 */
public record LogPosition(long index, int term, long sequence, GroupMembers members) {
    static final LogPosition START = new LogPosition(0, 0, 0, GroupMembers.NOBODY);

    /** The same position in the log of another group. */
    LogPosition with(GroupMembers others) {
        return index == 0 ? this : new LogPosition(index, term, sequence, others.asOf(members.index()));
    }
}
