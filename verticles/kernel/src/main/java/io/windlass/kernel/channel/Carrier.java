package io.windlass.kernel.channel;

import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.rule.Command;
import java.util.List;
import java.util.function.Consumer;

/** Delivers messages to a partition, whichever node leads it. */
@FunctionalInterface
public interface Carrier {
    /**
     * Submits {@code messages} to be decided in order.
     *
     * @param partition the number of the partition that they go to
     * @param feature the receiving feature
     * @param onReplies called once, on the calling loop, with a reply for each message, or with
     *     none if the partition is out of reach
     */
    <S> void carry(int partition, Feature<S> feature, List<Command<S>> messages, Consumer<List<Reply>> onReplies);
}
