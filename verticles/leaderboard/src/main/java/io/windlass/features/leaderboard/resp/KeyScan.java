package io.windlass.features.leaderboard.resp;

import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.Members;
import io.windlass.features.leaderboard.keyspace.KeyRow;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.protocol.RespCommand;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Serves {@code SCAN} and {@code KEYS}. Each partition has two sections, its leaderboards and its
 * hashes, whose keys keep their positions. A cursor is {@code position * SECTIONS + section}, which
 * a JavaScript number holds exactly. Used by one request, on one thread at a time.
 */
final class KeyScan implements Plan<Leaderboards> {
    static final List<RespCommand<Leaderboards>> ALL = List.of(
            new RespCommand<>(
                    "SCAN",
                    Scope.READ,
                    ScanOptions.USAGE + " [TYPE type]",
                    List.of("0", "0 MATCH ch* COUNT 1 TYPE zset"),
                    (tenant, arguments) -> {
                        RedisArguments words = new RedisArguments(arguments);
                        ScanOptions options = ScanOptions.read(words, true);
                        return words.end(() -> new Verb.Planned<>(new KeyScan(tenant, options, false)));
                    }),
            new RespCommand<>("KEYS", Scope.READ, "pattern", List.of("*"), (tenant, arguments) -> {
                RedisArguments words = new RedisArguments(arguments);
                ScanOptions options = new ScanOptions(0, Glob.read(words), ScanOptions.COUNT_MAX, Optional.empty());
                return words.end(() -> new Verb.Planned<>(new KeyScan(tenant, options, true)));
            }));

    private static final int SECTIONS = 2 * 4_096;
    private static final int KEYS_MAX = 100_000;

    /** The leaderboards, of any tenant, that one step examines. */
    private static final int EXAMINED_MAX = 10_000;

    private final int tenant;
    private final ScanOptions options;
    private final boolean isWhole;
    private final List<String> keys = new ArrayList<>();
    private int examined;
    private int sections;

    private KeyScan(int tenant, ScanOptions options, boolean isWhole) {
        this.tenant = tenant;
        this.options = options;
        this.isWhole = isWhole;
    }

    @Override
    public Step<Leaderboards, Answer> begin(int partitions) {
        sections = 2 * partitions;
        return read((int) (options.cursor() % SECTIONS), options.cursor() / SECTIONS);
    }

    private Step<Leaderboards, Answer> read(int section, long position) {
        if (section >= sections) {
            return Plan.done(
                    isWhole ? Answer.done(out -> out.texts("keys", keys)) : ScanOptions.answer(0, "keys", keys));
        }
        if (keys.size() > KEYS_MAX) {
            return Plan.done(RedisArguments.refusal("more than " + KEYS_MAX + " keys match: use SCAN"));
        }
        if (!isWhole && examined >= options.count()) {
            return Plan.done(ScanOptions.answer(position * SECTIONS + section, "keys", keys));
        }
        boolean isOfHashes = section % 2 == 1;
        if (options.type()
                .filter(type -> !type.equals(isOfHashes ? "hash" : "zset"))
                .isPresent()) {
            return read(section + 1, 0);
        }
        ListKeys list = new ListKeys(tenant, isOfHashes, position, options.count(), options.match());
        return Plan.read(Route.at(section / 2), list).then(batch -> {
            keys.addAll(batch.keys);
            examined += batch.examined;
            return read(batch.next == 0 ? section + 1 : section, batch.next);
        });
    }

    /** The matching keys of one step; {@code next} is 0 at the end of the section. */
    private record Batch(List<String> keys, int examined, long next) {}

    private record ListKeys(int tenant, boolean isOfHashes, long from, int count, Glob match)
            implements RowLookup<Leaderboards, Batch> {
        @Override
        public Batch read(Leaderboards state, Moment now) {
            if (isOfHashes) {
                List<KeyRow> rows = state.keys().hashes(tenant, from, count);
                return batch(
                        rows.stream()
                                .filter(row -> !row.hasExpired(now))
                                .map(KeyRow::id)
                                .toList(),
                        rows.size() < count ? 0 : rows.get(count - 1).namedAt() + 1);
            }
            List<String> ids = new ArrayList<>();
            long number = state.index.next(from);
            for (int met = 0; number != 0 && met < EXAMINED_MAX && ids.size() < count; met++) {
                Leaderboard row = state.leaderboard(number);
                number = state.index.next(number + 1);
                if (row.tenant() == tenant && !row.isDeleted() && row.rules().isRankedHere()) {
                    String id = state.idOf(row);
                    if (Members.of(state, BoardKeys.name(tenant, id), now).size() > 0) {
                        ids.add(id);
                    }
                }
            }
            return batch(ids, number);
        }

        private Batch batch(List<String> ids, long next) {
            return new Batch(ids.stream().filter(match::matchesName).toList(), next == 0 ? ids.size() : count, next);
        }
    }
}
