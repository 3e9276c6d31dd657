package io.windlass.features.leaderboard.resp;

import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.keyrules.KeyCommand;
import io.windlass.features.leaderboard.keyrules.SetExpiry;
import io.windlass.features.leaderboard.keyspace.KeyRejection;
import io.windlass.features.leaderboard.staging.Formula;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.PartialWriter;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.protocol.RespBatch.Line;
import io.windlass.kernel.rule.Moment;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Serves {@code RENAME} and {@code RENAMENX}. Within a partition, a hash changes its name. The rows of members depend
 * on the name, so a sorted set is always copied.
 */
record Rename(KeySteps from, KeySteps to, boolean isNewOnly) implements Plan<Leaderboards>, SetCopy.Copying {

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
        if (source.isHash() && !isLocal) {
            return CommandParts.steps(from.tenant(), from.line("HGETALL", Stream.of()), 1)
                    .then(all -> move(source, fields(all)));
        }
        if (source.isHash()) {
            KeyCommand rename = new KeyCommand.RenameHash(to.tenant(), from.key(), to.key(), isNewOnly);
            Step<Leaderboards, Answer> step =
                    isNewOnly ? to.submit(rename) : to.submit(rename).then(this::done);
            return target.isHash() ? step : to.delete(target).then(() -> step);
        }
        return KeyState.reserve(source.size(), KeyState.MEMBERS_MAX)
                .then(from::readToMove)
                .then(all -> move(all, to.adding(all.members(), all.decimals())));
    }

    /** The lines that write a reply of {@code HGETALL} to the target. */
    private List<Line> fields(Answer all) {
        List<String> words = new ArrayList<>(to.line("HSET", Stream.of()).arguments());
        ((Answer.Accepted) all).document().write(new PartialWriter() {
            @Override
            public void list(String name, List<? extends Document> values) {
                values.forEach(value -> value.write(this));
            }

            @Override
            public void text(String name, String value) {
                words.add(value);
            }
        });
        return words.size() == 1 ? List.of() : List.of(new Line("HSET", words));
    }

    private Step<Leaderboards, Answer> move(KeyState source, List<Line> contents) {
        if (contents.isEmpty()) {
            return Plan.refuse(KeyRejection.NO_SUCH_KEY);
        }
        List<Line> lines = new ArrayList<>(contents);
        if (source.expires()) {
            lines.add(to.line("PEXPIREAT", Stream.of(Long.toString(source.expiresAtMillis()))));
        }
        return to.replace(lines, List.of()).then(this::deleteSource);
    }

    @Override
    public Optional<SetCopy> staged(Leaderboards draft, Moment now) {
        boolean moves = !from.equals(to)
                && KeyState.typeOf(draft, from.name(), now).equals(KeyState.ZSET)
                && (!isNewOnly || KeyState.typeOf(draft, to.name(), now).equals(KeyState.NONE));
        return moves
                ? SetCopy.of(
                        draft,
                        now,
                        to,
                        List.of(from),
                        List.of(BigDecimal.ONE),
                        Formula.Operation.MOVE,
                        Formula.Aggregate.SUM)
                : Optional.empty();
    }

    @Override
    public Step<Leaderboards, Answer> finish() {
        return from.read()
                .then(source -> source.expires()
                        ? to.submit(new SetExpiry(to.tenant(), to.key(), source.expiresAtMillis(), false, 0))
                        : Plan.done(Plan.OK))
                .then(this::deleteSource);
    }

    private Step<Leaderboards, Answer> deleteSource() {
        return from.replace(List.of(), List.of()).then(this::done);
    }

    private Step<Leaderboards, Answer> done() {
        return Plan.done(isNewOnly ? KeyCommand.number(1) : KeyCommand.OK);
    }
}
