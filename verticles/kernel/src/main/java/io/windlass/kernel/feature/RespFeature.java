package io.windlass.kernel.feature;

import io.windlass.kernel.protocol.RespBatch;
import io.windlass.kernel.protocol.RespCommand;
import java.util.List;
import java.util.Optional;

/** A feature that serves commands of the Redis protocol. */
public interface RespFeature<S> extends Feature<S> {
    List<RespCommand<S>> respCommands();

    /** The planner of transactions for those commands. One feature at most has one. */
    default Optional<RespBatch.Planner<S>> respPlanner() {
        return Optional.empty();
    }
}
