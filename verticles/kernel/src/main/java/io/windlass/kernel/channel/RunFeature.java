package io.windlass.kernel.channel;

import io.windlass.kernel.packed.Run;
import io.windlass.kernel.packed.RunCommand;

/**
 * A feature that also sends runs to itself in other partitions. Its log must be kept for ever. One
 * feature of a partition at most is such a one.
 *
 * @param <S> the state of one partition
 */
public interface RunFeature<S extends ChannelState> extends ChannelFeature<S> {
    /** The progress of its runs. */
    RunPeers runPeers(S state);

    /** The command that brings {@code run} to the receiving partition. */
    RunCommand<S> taking(Run run);
}
