package io.windlass.features.leaderboard.keyrules;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.features.leaderboard.core.BoardHolders;
import io.windlass.features.leaderboard.core.KeyRule;
import io.windlass.features.leaderboard.core.LeaderboardRejection;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.keyspace.HashField;
import io.windlass.features.leaderboard.keyspace.KeyRejection;
import io.windlass.features.leaderboard.keyspace.KeyRow;
import io.windlass.features.leaderboard.keyspace.Keyspace;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.ports.memory.Holder;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.StoredCode;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Sets, increments or removes fields of a hash. The first field creates the hash, and the removal
 * of the last one deletes it.
 *
 * @param expected the {@link KeyRow#changedAt} that the hash must have, 0 for a missing hash; empty
 *     if any will do
 */
@Message(value = 0x0260, format = 3)
public record ChangeHash(int tenant, String key, Mode mode, List<Pair> pairs, Optional<Long> expected)
        implements KeyCommand {
    private static final int PAIR_BYTES = 128;

    /** The Redis commands. */
    public enum Mode implements StoredCode {
        @Code(1)
        HSET,
        @Code(2)
        HMSET,
        @Code(3)
        HSETNX,
        @Code(4)
        HINCRBY,
        @Code(5)
        HDEL
    }

    /** A field with its value, its increment in digits, or an empty text for a removal. */
    public record Pair(String field, String value) {}

    @Override
    public boolean isOpening() {
        return !isFreeing();
    }

    @Override
    public boolean isFreeing() {
        return mode == Mode.HDEL;
    }

    @Override
    public int bytes() {
        return KeyCommand.super.bytes()
                + pairs.stream()
                        .mapToInt(one -> PAIR_BYTES + one.field.length() + one.value.length())
                        .sum();
    }

    private long version(Leaderboards state) {
        return state.keys().find(name()).map(KeyRow::changedAt).orElse(0L);
    }

    private Id128 name() {
        return BoardKeys.name(tenant, key);
    }

    @Override
    public Growth growth(Leaderboards state) {
        Optional<Long> hash =
                state.keys().find(name()).map(row -> row.contents().hash());
        boolean areKnown = hash.isPresent()
                && pairs.stream()
                        .allMatch(
                                one -> state.keys().field(hash.get(), one.field).isPresent());
        return areKnown || isFreeing() ? Growth.CHANGE : Growth.NEW_ITEM;
    }

    @Override
    public Optional<Holder> holder(Leaderboards state) {
        return Optional.of(BoardHolders.HASH.of(tenant, key));
    }

    @Override
    public Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
        if (expected.isPresent() && expected.get() != version(state)) {
            return Outcome.refused(LeaderboardRejection.SCORES_CHANGED_MEANWHILE);
        }
        Optional<KeyRow> hash = state.keys().hash(name(), moment);
        if (hash.isEmpty() && KeyRule.isForeign(state, tenant, key)) {
            return Outcome.answered(SharedTable.STALE);
        }
        Outcome<Leaderboards> outcome = decide(
                field -> hash.flatMap(row -> state.keys().field(row.contents().hash(), field)));
        return KeyCommand.asHash(state, name(), moment, outcome);
    }

    private Outcome<Leaderboards> decide(Function<String, Optional<HashField>> fields) {
        if (mode == Mode.HINCRBY) {
            return increment(
                    fields.apply(pairs.get(0).field).map(HashField::value).orElse("0"));
        }
        long count = pairs.stream()
                .map(Pair::field)
                .distinct()
                .filter(field -> fields.apply(field).isPresent() == (mode == Mode.HDEL))
                .count();
        return count == 0 && (mode == Mode.HDEL || mode == Mode.HSETNX)
                ? Outcome.answered(KeyCommand.number(0))
                : Outcome.logged(new KeyEvent.HashChanged(count, this));
    }

    private Outcome<Leaderboards> increment(String value) {
        try {
            long before = Long.parseLong(value);
            if (!Long.toString(before).equals(value)) {
                return Outcome.refused(KeyRejection.FIELD_NOT_INTEGER);
            }
            long after = Math.addExact(before, Long.parseLong(pairs.get(0).value));
            return Outcome.logged(new KeyEvent.HashChanged(after, this));
        } catch (NumberFormatException notANumber) {
            return Outcome.refused(KeyRejection.FIELD_NOT_INTEGER);
        } catch (ArithmeticException overflow) {
            return Outcome.refused(KeyRejection.FIELD_OUT_OF_RANGE);
        }
    }

    /** Changes the rows; {@code result} is the new value of an increment. */
    void apply(Keyspace keys, long result, Moment moment) {
        long now = moment.sequence();
        KeyRow row = keys.hash(name(), moment)
                .orElse(new KeyRow(name(), tenant, key, new KeyRow.Contents(now, 0, 0), now, now, KeyRow.NEVER));
        KeyRow.Contents contents = row.contents();
        for (Pair pair : pairs) {
            String value = mode == Mode.HINCRBY ? Long.toString(result) : pair.value;
            contents = mode == Mode.HDEL
                    ? keys.remove(contents, pair.field)
                    : keys.set(tenant, contents, pair.field, value);
        }
        KeyRow after = row.changed(contents, row.expiresAtMillis(), moment);
        if (contents.size() == 0) {
            keys.delete(after);
        } else {
            keys.put(after);
        }
    }
}
