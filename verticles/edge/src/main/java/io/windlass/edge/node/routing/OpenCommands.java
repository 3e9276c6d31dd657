package io.windlass.edge.node.routing;

import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.format.Formats;
import io.windlass.kernel.partition.Partition;
import java.util.List;
import java.util.Optional;

/**
 * A set of unanswered commands for one partition, executed locally or remotely. Used by one thread
 * at a time: the partition's loop during local execution, otherwise the caller's.
 */
interface OpenCommands {
    /** The number of open commands. */
    int count();

    /** Their approximate memory use, in bytes. */
    int bytes();

    /**
     * Submits them to the local partition; {@code onDone} runs on its loop when all have answers.
     */
    void submit(Partition partition, Runnable onDone);

    /** Encodes them for forwarding, as parts that must not be modified afterwards. */
    List<byte[]> request(int partition);

    /** The newest format among them; a node of an older one cannot read the {@link #request}. */
    default int format() {
        return Formats.FIRST;
    }

    /** Whether one of them may take many frames. */
    default boolean isLong() {
        return false;
    }

    /** Whether all of them are {@linkplain io.windlass.kernel.rule.Command#isUrgent urgent}. */
    default boolean isUrgent() {
        return false;
    }

    /** Decodes the remote node's answer to {@link #request}. */
    void take(byte[] answer);

    /** Gives all of them one answer. */
    void answer(Unavailable answer);

    /** The reason why a command has no outcome yet, if its answer names one. */
    Optional<Unavailable.Reason> unavailable(int index);

    /** Whether the command at {@code index} may be resent after an unknown outcome. */
    boolean isRepeatable(int index);

    /** Keeps only the commands at {@code indexes} open, in order. */
    void keep(int[] indexes);
}
