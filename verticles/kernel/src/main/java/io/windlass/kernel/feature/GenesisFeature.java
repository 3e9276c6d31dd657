package io.windlass.kernel.feature;

import io.windlass.kernel.rule.Command;
import java.util.List;

/** A feature that initializes its partitions. */
public interface GenesisFeature<S> extends Feature<S> {
    /**
     * The commands that initialize a partition, given its committed state; often none. One that a restore can bring
     * about must be a {@linkplain Command#isContinuation continuation}, since the partition may be paused.
     */
    List<Command<S>> genesis(S committed);

    static <S> List<Command<S>> genesisOf(Feature<S> feature, S committed) {
        return feature instanceof GenesisFeature<S> own ? own.genesis(committed) : List.of();
    }
}
