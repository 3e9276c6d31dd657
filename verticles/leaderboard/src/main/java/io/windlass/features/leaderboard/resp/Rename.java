package io.windlass.features.leaderboard.resp;

import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.keyrules.KeyCommand;
import io.windlass.features.leaderboard.keyspace.KeyRejection;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.protocol.RespBatch.Line;
import io.windlass.kernel.protocol.RespBatch.WatchedKey;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Serves {@code RENAME} and {@code RENAMENX}. A hash changes its name. The rows of members depend
 * on the name, so a sorted set is copied.
 */
record Rename(KeySteps from, KeySteps to, boolean isNewOnly) implements Plan<Leaderboards> {

    @Override
    public Step<Leaderboards, Answer> begin(int partitions) {
        /* A line whose keys share a partition runs as in a group of one. */
        boolean isLocal = partitions == 1;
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
        if (!isLocal) {
            return Plan.refuse(KeyRejection.CROSS_SLOT);
        }
        if (source.isHash()) {
            KeyCommand rename = new KeyCommand.RenameHash(to.tenant(), from.key(), to.key(), isNewOnly);
            Step<Leaderboards, Answer> step =
                    isNewOnly ? to.submit(rename) : to.submit(rename).then(this::done);
            return target.isHash() ? step : to.delete(target).then(() -> step);
        }
        return KeyState.reserve(source.size(), KeyState.MEMBERS_MAX)
                .then(from::watch)
                .then(watched -> from.readToMove().then(all -> move(all, watched)));
    }

    private Step<Leaderboards, Answer> move(KeyState source, WatchedKey watched) {
        if (source.members().isEmpty()) {
            return Plan.refuse(KeyRejection.NO_SUCH_KEY);
        }
        List<Line> more = new ArrayList<>();
        if (source.expires()) {
            more.add(to.line("PEXPIREAT", Stream.of(Long.toString(source.expiresAtMillis()))));
        }
        more.add(from.line("DEL", Stream.of()));
        return to.replace(source.members(), List.of(watched), more).then(this::done);
    }

    private Step<Leaderboards, Answer> done() {
        return Plan.done(isNewOnly ? KeyCommand.number(1) : KeyCommand.OK);
    }
}
