package io.windlass.kernel.packed;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.rule.Moment;
import java.util.Arrays;
import java.util.Optional;

/**
 * The outcomes of the items of a batch. One thread adds the items; each outcome is then written by
 * the partition that decides it, and read only after all are complete.
 */
public final class ItemOutcomes {
    private long[] sequences;
    private int[] partitions;
    private boolean[] replays;
    private Answer[] answers;
    private int count;
    private boolean keepsAnswers;

    /** Prepares for about {@code items} items, at least one. */
    public ItemOutcomes(int items) {
        sequences = new long[items];
        partitions = new int[items];
        replays = new boolean[items];
        answers = new Answer[items];
    }

    public int capacity() {
        return sequences.length;
    }

    /** Asks for the whole answer of each success, as {@linkplain PackedCommands#areSingle single requests} need it. */
    public void keepAnswers() {
        keepsAnswers = true;
    }

    public boolean keepsAnswers() {
        return keepsAnswers;
    }

    /** Adds a slot for another item. */
    public void add() {
        if (count == sequences.length) {
            sequences = Arrays.copyOf(sequences, count * 2);
            partitions = Arrays.copyOf(partitions, count * 2);
            replays = Arrays.copyOf(replays, count * 2);
            answers = Arrays.copyOf(answers, count * 2);
        }
        count++;
    }

    /** The number of items. */
    public int count() {
        return count;
    }

    /** Records that an item succeeded on the fast path, replacing any earlier outcome. */
    public void done(int item, Moment moment) {
        answers[item] = null;
        sequences[item] = moment.sequence();
        partitions[item] = moment.partition();
    }

    /** Records an explicit answer for an item, replacing any earlier outcome. */
    public void answered(int item, Answer answer, boolean replayed) {
        answers[item] = answer;
        replays[item] = replayed;
        sequences[item] = 0;
        partitions[item] = 0;
    }

    /** See {@link PackedCommands#stands}. */
    public void stands(int item, int partition, long sequence) {
        sequences[item] = sequence;
        partitions[item] = partition;
    }

    /** The answer to an item; empty if it succeeded on the fast path. */
    public Optional<Answer> answer(int item) {
        return Optional.ofNullable(answers[item]);
    }

    /** The partition of the event that the answer depends on, 0 if there is none. */
    public int partition(int item) {
        return partitions[item];
    }

    /** The event that the answer depends on. */
    public long sequence(int item) {
        return sequences[item];
    }

    /** Whether the item's id had been decided before. */
    public boolean isReplayed(int item) {
        return replays[item];
    }
}
