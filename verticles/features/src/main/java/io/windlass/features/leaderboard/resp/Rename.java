package io.windlass.features.leaderboard.resp;

import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.keyrules.KeyCommand;
import io.windlass.features.leaderboard.keyrules.ReleaseMembers;
import io.windlass.features.leaderboard.keyrules.ReplaceMembers;
import io.windlass.features.leaderboard.keyrules.SetExpiry;
import io.windlass.features.leaderboard.keyspace.KeyRejection;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Route;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Serves {@code RENAME} and {@code RENAMENX}. A hash changes its name. The rows of members depend
 * on the name, so a sorted set is copied. Its source loses no member before the destination has
 * them all: a plan that ends early leaves one key complete.
 */
record Rename(KeySteps from, KeySteps to, boolean isNewOnly) implements Plan<Leaderboards> {
    /** Replaces errors that invite a retry, which would keep only the rest of the source. */
    private static final Answer UNFINISHED =
            RedisArguments.refusal("the destination has all members, but the source may still have some:"
                    + " delete the source, and do not rename it again");

    @Override
    public Step<Leaderboards, Answer> begin(int partitions) {
        boolean isLocal = Route.of(from.tenant(), from.key(), to.key())
                .partition(partitions)
                .isPresent();
        return from.read().then(source -> to.read().then(target -> rename(source, target, isLocal)));
    }

    private Step<Leaderboards, Answer> rename(KeyState source, KeyState target, boolean isLocal) {
        if (!source.exists()) {
            return Plan.refuse(KeyRejection.NO_SUCH_KEY);
        }
        if (isNewOnly && target.exists()) {
            return Plan.done(KeyCommand.number(0));
        }
        if (from.equals(to)) {
            return done();
        }
        if (source.isHash() && !isLocal) {
            return Plan.refuse(KeyRejection.CROSS_SLOT);
        }
        if (source.isHash()) {
            KeyCommand rename = new KeyCommand.RenameHash(to.tenant(), from.key(), to.key(), isNewOnly);
            Step<Leaderboards, Answer> step =
                    isNewOnly ? to.submit(rename) : to.submit(rename).then(this::done);
            return target.isHash() ? step : to.delete(target).then(() -> step);
        }
        if (source.expires() && !target.mayExpire()) {
            return Plan.refuse(KeyRejection.LEADERBOARD_CANNOT_EXPIRE);
        }
        return KeyState.reserve(source.size(), target)
                .then(() -> from.read(KeyState.MEMBERS_MAX))
                .then(all -> to.read(KeyState.MEMBERS_MAX).then(old -> move(all, old, isLocal)));
    }

    /** The source may have gone since it was measured. */
    private Step<Leaderboards, Answer> move(KeyState source, KeyState target, boolean isLocal) {
        if (source.members().isEmpty()) {
            return Plan.refuse(KeyRejection.NO_SUCH_KEY);
        }
        boolean isOneStep = isLocal && Math.max(source.size(), target.size()) <= ReplaceMembers.MEMBERS_MAX;
        return to.replace(target, source.members(), isOneStep ? Optional.of(from.key()) : Optional.empty())
                .then(() -> (isOneStep ? moveExpiry(source) : release(source, 0, isLocal))
                        .recover(refusal -> Plan.refuse(UNFINISHED)));
    }

    /** Empties the source. Within a partition, each member takes its newest score along. */
    private Step<Leaderboards, Answer> release(KeyState source, int first, boolean isLocal) {
        List<ReplaceMembers.Member> part = KeySteps.part(source.members(), first);
        if (part.isEmpty()) {
            return moveExpiry(source);
        }
        Supplier<Step<Leaderboards, Answer>> rest = () -> release(source, first + part.size(), isLocal);
        return isLocal
                ? to.submit(new ReplaceMembers(to.tenant(), to.key(), List.of(), part, Optional.of(from.key())))
                        .then(rest)
                : from.submit(new ReleaseMembers(from.tenant(), from.key(), part))
                        .then(rest);
    }

    private Step<Leaderboards, Answer> moveExpiry(KeyState source) {
        return source.expires()
                ? to.submit(new SetExpiry(to.tenant(), to.key(), source.expiresAtMillis(), false, 0))
                        .then(() -> from.submit(SetExpiry.never(from.tenant(), from.key()))
                                .then(this::done))
                : done();
    }

    private Step<Leaderboards, Answer> done() {
        return Plan.done(isNewOnly ? KeyCommand.number(1) : KeyCommand.OK);
    }
}
