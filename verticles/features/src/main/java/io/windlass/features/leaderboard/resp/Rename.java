package io.windlass.features.leaderboard.resp;

import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.keyrules.KeyCommand;
import io.windlass.features.leaderboard.keyrules.SetExpiry;
import io.windlass.features.leaderboard.keyspace.KeyRejection;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Route;
import java.util.Optional;
import java.util.function.Function;

/**
 * Serves {@code RENAME} and {@code RENAMENX}. A hash changes its name. The rows of members depend
 * on the name, so those of a sorted set move, each with the score that it has at that moment.
 */
record Rename(KeySteps from, KeySteps to, boolean isNewOnly) implements Plan<Leaderboards> {
    @Override
    public Step<Leaderboards> begin(int partitions) {
        if (Route.of(from.tenant(), from.key(), to.key()).partition(partitions).isEmpty()) {
            return new Done<>(Answer.rejected(KeyRejection.CROSS_SLOT));
        }
        return KeyState.read(
                from.tenant(),
                from.key(),
                source -> KeyState.read(to.tenant(), to.key(), target -> rename(source, target)));
    }

    private static Step<Leaderboards> withMembers(
            KeySteps key, Function<KeyState, Step<Leaderboards>> then) {
        return KeyState.read(key.tenant(), key.key(), KeyState.MEMBERS_MAX, then);
    }

    private Step<Leaderboards> rename(KeyState source, KeyState target) {
        if (!source.exists()) {
            return new Done<>(Answer.rejected(KeyRejection.NO_SUCH_KEY));
        }
        if (isNewOnly && target.exists()) {
            return new Done<>(KeyCommand.number(0));
        }
        if (from.equals(to)) {
            return done();
        }
        if (source.isHash()) {
            KeyCommand rename =
                    new KeyCommand.RenameHash(to.tenant(), from.key(), to.key(), isNewOnly);
            Step<Leaderboards> step =
                    isNewOnly ? to.finish(rename) : to.execute(rename, this::done);
            return target.isHash()
                    ? step
                    : Plan.after(to.delete(target), Plan.ifAccepted(() -> step));
        }
        if (source.expires() && !target.mayExpire()) {
            return new Done<>(Answer.rejected(KeyRejection.LEADERBOARD_CANNOT_EXPIRE));
        }
        return KeyState.reserve(
                source.size(),
                target,
                () -> withMembers(from, all -> withMembers(to, old -> move(all, old))));
    }

    /** The source may have gone since it was measured. */
    private Step<Leaderboards> move(KeyState source, KeyState target) {
        return source.members().isEmpty()
                ? new Done<>(Answer.rejected(KeyRejection.NO_SUCH_KEY))
                : to.replace(
                        target,
                        source.members(),
                        Optional.of(from.key()),
                        () -> moveExpiry(source));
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
