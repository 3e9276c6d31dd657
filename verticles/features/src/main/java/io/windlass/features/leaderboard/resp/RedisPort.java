package io.windlass.features.leaderboard.resp;

import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.keyrules.KeyCommand;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.protocol.RespBatch;
import io.windlass.kernel.protocol.RespBatch.Served;
import io.windlass.kernel.protocol.RespBatch.WatchedKey;
import io.windlass.kernel.protocol.RespCommand;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The part of the leaderboards' feature that serves the Redis port. */
public interface RedisPort extends Feature<Leaderboards>, RespBatch.Planner<Leaderboards> {
    @Override
    default Outcome<Leaderboards> decide(Command<Leaderboards> command, Leaderboards decided, Moment moment) {
        return KeyCommand.decide(command, decided, moment);
    }

    @Override
    default List<RespCommand<Leaderboards>> respCommands() {
        return SortedSetCommands.ALL;
    }

    @Override
    default Optional<RespBatch.Planner<Leaderboards>> respPlanner() {
        return Optional.of(this);
    }

    @Override
    default Plan<Leaderboards> watch(int tenant, List<String> keys, Consumer<WatchedKey> found) {
        return partitions -> keys.stream().anyMatch(key -> key.length() > HashCommands.FIELD_BYTES_MAX)
                ? Plan.refuse(BatchPlan.TOO_LONG)
                : Plan.each(keys, key -> new KeySteps(tenant, key).watch()).map(all -> {
                    all.forEach(found);
                    return Plan.OK;
                });
    }

    @Override
    default Plan<Leaderboards> serve(RespBatch batch, boolean isTransaction, Map<Integer, Served> served) {
        return partitions -> new BatchPlan(batch, isTransaction, false, partitions, served).begin();
    }
}
