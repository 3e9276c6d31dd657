package io.windlass.features.leaderboard.resp;

import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.features.leaderboard.core.KeyHomes;
import io.windlass.features.leaderboard.core.KeyRule;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.keyrules.KeyCommand;
import io.windlass.features.leaderboard.keyspace.KeyLock;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.ErrandFeature;
import io.windlass.kernel.feature.RespFeature;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.protocol.RespBatch;
import io.windlass.kernel.protocol.RespBatch.Served;
import io.windlass.kernel.protocol.RespBatch.WatchedKey;
import io.windlass.kernel.protocol.RespCommand;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The part of the leaderboards' feature that serves the Redis port. */
public interface RedisPort
        extends RespFeature<Leaderboards>, RespBatch.Planner<Leaderboards>, ErrandFeature<Leaderboards>, KeyWaits {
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
    default Read<Verb.Demand<Leaderboards>> read(
            SharedTable.Source edge, RespCommand<Leaderboards> command, int tenant, List<String> arguments) {
        Read<Verb.Demand<Leaderboards>> read = command.read(tenant, arguments);
        if (!(read instanceof Read.Good<Verb.Demand<Leaderboards>> good)) {
            return read;
        }
        /* A command of several keys is served in a batch. So is a write that has become a plan. */
        String key = arguments.isEmpty() ? "" : arguments.get(0);
        KeyHomes homes = new KeyHomes(edge);
        Optional<KeyRule> known = homes.known(key);
        if (known.isEmpty()) {
            return Read.good(new Verb.Planned<>(partitions -> homes.read(key)
                    .then(rule -> CommandParts.steps(KeyRoutes.under(rule, tenant, good.value()), partitions))));
        }
        return BoardKeys.tag(key).isEmpty() && known.get() != KeyRule.TOGETHER
                ? read
                : Read.good(KeyRoutes.under(known.get(), tenant, good.value()));
    }

    @Override
    default Plan<Leaderboards> watch(
            SharedTable.Source edge, int tenant, List<String> keys, Consumer<WatchedKey> found) {
        return partitions -> keys.stream().anyMatch(key -> key.length() > HashCommands.FIELD_BYTES_MAX)
                ? Plan.refuse(BatchPlan.TOO_LONG)
                : Plan.each(
                                keys,
                                key -> new KeyHomes(edge)
                                        .fix(key, partitions)
                                        .then(rule -> KeyRoutes.under(rule, tenant, new KeySteps(tenant, key).watch())))
                        .map(all -> {
                            all.forEach(found);
                            return Plan.OK;
                        });
    }

    @Override
    default Plan<Leaderboards> serve(
            SharedTable.Source edge, RespBatch batch, boolean isTransaction, Map<Integer, Served> served) {
        String tagged = CommandParts.keys(batch)
                .filter(key -> BoardKeys.tag(key).isPresent())
                .findFirst()
                .orElse("");
        KeyHomes homes = new KeyHomes(edge);
        boolean isRead = batch.lines().stream().allMatch(CommandParts::isRead);
        return partitions -> (isRead ? homes.read(tagged) : homes.fix(tagged, partitions)).then(rule -> {
            BatchPlan plan = new BatchPlan(
                    batch, isTransaction, rule, new KeyLease(batch.tenant(), 0, 0), rule.used(partitions), served);

            return KeyRoutes.under(rule, batch.tenant(), plan.begin());
        });
    }

    @Override
    default List<Plan<Leaderboards>> plans(Leaderboards committed, Deadlines deadlines) {
        return committed.keys().overdue(deadlines).stream()
                .filter(lock -> lock.work().isPresent())
                .map(lock -> resume(lock, KeyRule.of(committed).orElse(KeyRule.COLONS)))
                .toList();
    }

    private static Plan<Leaderboards> resume(KeyLock lock, KeyRule rule) {
        return partitions -> {
            KeyLease lease = new KeyLease(lock.tenant(), lock.id(), lock.round());
            BatchPlan plan = new BatchPlan(lock.work().orElseThrow(), true, rule, lease, partitions, new TreeMap<>());
            return KeyRoutes.under(rule, lock.tenant(), plan.resume());
        };
    }
}
