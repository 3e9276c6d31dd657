package io.windlass.kernel.channel;

import io.windlass.kernel.rule.Moment;

/** The state of a feature that sends or receives messages. */
public interface ChannelState {
    /** Its channels in this partition. */
    Channels channels();

    /** Follows the acknowledgement of a message to {@code to}. Called by its event. */
    default void acknowledged(int to, long number, Moment moment) {}
}
