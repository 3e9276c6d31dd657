package io.windlass.kernel.partition;

import io.windlass.kernel.answer.Answer;

/** An item of the inbox: one command, or a run of packed commands that may be partly decided. */
sealed interface InboxItem permits WaitingCommand, PackedRun {
    /** The arrival time, in monotonic nanoseconds. */
    long since();

    /** The number of commands in this item. */
    int commands();

    /** The approximate memory use, in bytes. */
    int bytes();

    /** Sends {@code answer} to all undecided commands of this item. */
    void refuse(Answer answer);

    /** The key of the items that keep their order while one of them waits for archived rows. */
    default Object lane() {
        return InboxItem.class;
    }

    /** See {@link io.windlass.kernel.rule.Command#isContinuation}. */
    boolean isContinuation();
}
