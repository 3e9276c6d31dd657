package io.windlass.features.leaderboard.resp;

import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.kernel.feature.WaitingFeature;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** Lets the writes of a tenant wait while a transaction between partitions has locked its keys. */
public interface KeyWaits extends WaitingFeature<Leaderboards> {
    @Override
    default List<Integer> sources(Command<Leaderboards> command, Leaderboards decided) {
        return command.isContinuation()
                ? List.of()
                : command.chargedTenant().stream().boxed().toList();
    }

    @Override
    default List<?> targets(Command<Leaderboards> command) {
        return List.of();
    }

    /** In a pipeline, a removal must not overtake the write of its member. */
    @Override
    default boolean ordersUnlogged() {
        return true;
    }

    @Override
    default boolean isLocked(Leaderboards decided) {
        return decided.keys().locks.count() > 0;
    }

    @Override
    default Optional<BooleanSupplier> obstacle(
            Command<Leaderboards> command,
            Event<Leaderboards> outcome,
            Leaderboards decided,
            Leaderboards committed,
            Set<?> awaited) {
        if (!isLocked(decided)) {
            return Optional.empty();
        }
        BooleanSupplier waits = () -> sources(command, decided).stream().anyMatch(decided.keys().locks::contains);
        return Optional.of(waits).filter(BooleanSupplier::getAsBoolean);
    }
}
