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
import java.util.function.Function;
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
    public Step<Leaderboards> begin(int partitions) {
        boolean isLocal = Route.of(from.tenant(), from.key(), to.key())
                .partition(partitions)
                .isPresent();
        return KeyState.read(
                from.tenant(),
                from.key(),
                source -> KeyState.read(to.tenant(), to.key(), target -> rename(source, target, isLocal)));
    }

    private static Step<Leaderboards> withMembers(KeySteps key, Function<KeyState, Step<Leaderboards>> then) {
        return KeyState.read(key.tenant(), key.key(), KeyState.MEMBERS_MAX, then);
    }

    private Step<Leaderboards> rename(KeyState source, KeyState target, boolean isLocal) {
        if (!source.exists()) {
            return new Done<>(Answer.rejected(KeyRejection.NO_SUCH_KEY));
        }
        if (isNewOnly && target.exists()) {
            return new Done<>(KeyCommand.number(0));
        }
        if (from.equals(to)) {
            return done();
        }
        if (source.isHash() && !isLocal) {
            return new Done<>(Answer.rejected(KeyRejection.CROSS_SLOT));
        }
        if (source.isHash()) {
            KeyCommand rename = new KeyCommand.RenameHash(to.tenant(), from.key(), to.key(), isNewOnly);
            Step<Leaderboards> step = isNewOnly ? to.finish(rename) : to.execute(rename, this::done);
            return target.isHash() ? step : Plan.after(to.delete(target), Plan.ifAccepted(() -> step));
        }
        if (source.expires() && !target.mayExpire()) {
            return new Done<>(Answer.rejected(KeyRejection.LEADERBOARD_CANNOT_EXPIRE));
        }
        return KeyState.reserve(
                source.size(), target, () -> withMembers(from, all -> withMembers(to, old -> move(all, old, isLocal))));
    }

    /** The source may have gone since it was measured. */
    private Step<Leaderboards> move(KeyState source, KeyState target, boolean isLocal) {
        if (source.members().isEmpty()) {
            return new Done<>(Answer.rejected(KeyRejection.NO_SUCH_KEY));
        }
        boolean isOneStep = isLocal && Math.max(source.size(), target.size()) <= ReplaceMembers.MEMBERS_MAX;
        return to.replace(
                target,
                source.members(),
                isOneStep ? Optional.of(from.key()) : Optional.empty(),
                () -> Plan.after(
                        isOneStep ? moveExpiry(source) : release(source, 0, isLocal),
                        answer -> new Done<>(answer instanceof Answer.Accepted ? answer : UNFINISHED)));
    }

    /** Empties the source. Within a partition, each member takes its newest score along. */
    private Step<Leaderboards> release(KeyState source, int first, boolean isLocal) {
        List<ReplaceMembers.Member> part = KeySteps.part(source.members(), first);
        if (part.isEmpty()) {
            return moveExpiry(source);
        }
        Supplier<Step<Leaderboards>> rest = () -> release(source, first + part.size(), isLocal);
        return isLocal
                ? to.execute(new ReplaceMembers(to.tenant(), to.key(), List.of(), part, Optional.of(from.key())), rest)
                : from.execute(new ReleaseMembers(from.tenant(), from.key(), part), rest);
    }

    private Step<Leaderboards> moveExpiry(KeyState source) {
        return source.expires()
                ? to.execute(
                        new SetExpiry(to.tenant(), to.key(), source.expiresAtMillis(), false, 0),
                        () -> from.execute(SetExpiry.never(from.tenant(), from.key()), this::done))
                : done();
    }

    private Step<Leaderboards> done() {
        return new Done<>(isNewOnly ? KeyCommand.number(1) : KeyCommand.OK);
    }
}
