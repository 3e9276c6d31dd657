package io.windlass.features.leaderboard.api;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.core.KeyHomes;
import io.windlass.features.leaderboard.core.LeaderboardDocuments;
import io.windlass.features.leaderboard.core.LeaderboardFields;
import io.windlass.features.leaderboard.core.LeaderboardRejection;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.SpreadNames;
import io.windlass.features.leaderboard.revocation.ScoresRevoked;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.field.NumberKey;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.record.Pages;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.record.UserSettings;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Lists revocations by following their backward chain through the log of one partition or of all.
 * The key of a page has the sequence of the next revocation in each of them.
 */
record RevocationTrail(Request request) implements Plan<Leaderboards> {
    private static final long NEWEST = -1;

    private record Found(long timeNanos, Document document) {}

    /** Revocations with their sequences, and then the sequence of the next one, or 0. */
    private record Chain(List<Found> found, List<Long> sequences) {}

    @Override
    public Step<Leaderboards, Answer> begin(int partitions) {
        String id = request.get(LeaderboardFields.ID);
        return SpreadNames.has(request)
                ? read(0, partitions)
                : new KeyHomes(request)
                        .read(id)
                        .then(rule -> read(
                                rule.route(request.tenant(), id)
                                        .partition(partitions)
                                        .orElseThrow(),
                                1));
    }

    private Step<Leaderboards, Answer> read(int first, int count) {
        var name = BoardKeys.name(request.tenant(), request.get(LeaderboardFields.ID));
        int limit = request.number(LeaderboardFields.LIMIT, 100);
        NumberKey cursor = LeaderboardFields.cursor(request);
        IntStream indexes = IntStream.range(first, first + count);
        Optional<UserSettings> rules = Optional.of(UserSettings.of(request))
                .filter(own -> own.redisMembersAreUsers().isPresent());
        if (LeaderboardFields.usesOffsets(request)) {
            long end = (long) cursor.offset() + limit;
            return Plan.readEach(indexes, index -> new Follow(name, end + 1, rules))
                    .map(parts -> atOffset(newestFirst(parts), cursor.offset(), end));
        }
        // After a split, both children go on where their parent was.
        List<Long> starts = cursor.isOffset() ? List.of(NEWEST) : cursor.numbers();
        int children = count / starts.size();
        return children * starts.size() == count
                ? Plan.readEach(
                                indexes,
                                index -> new ReadChain(name, starts.get((index - first) / children), limit + 1L, rules))
                        .map(chains -> page(chains, limit))
                : Plan.refuse(NumberKey.FOREIGN);
    }

    private static List<Document> newestFirst(List<List<Found>> parts) {
        return parts.stream()
                .flatMap(List::stream)
                .sorted((one, other) -> Long.compare(other.timeNanos, one.timeNanos))
                .map(Found::document)
                .toList();
    }

    private static Answer page(List<Chain> chains, int limit) {
        List<Document> all = newestFirst(chains.stream().map(Chain::found).toList());
        List<Document> page = all.stream().limit(limit).toList();
        List<Long> rest = new ArrayList<>();
        for (Chain chain : chains) {
            long shown = chain.found.stream()
                    .map(Found::document)
                    .takeWhile(page::contains)
                    .count();
            rest.add(chain.sequences.get((int) shown));
        }
        Optional<String> next = all.size() > limit ? Optional.of(NumberKey.text(rest)) : Optional.empty();
        return Answer.done(LeaderboardDocuments.trail(page, next, next.isEmpty() && Collections.max(rest) > 0));
    }

    private static Answer atOffset(List<Document> all, int from, long end) {
        Optional<String> next = all.size() > end ? Optional.of(Long.toString(end)) : Optional.empty();
        return Answer.done(out -> {
            out.list("entries", all.stream().limit(end).skip(from).toList());
            Pages.write(out, next);
        });
    }

    private record Follow(
            Id128 leaderboard, long most, @Since(6) Optional<UserSettings> rules)
            implements Lookup<Leaderboards, List<Found>> {
        @Override
        public Finding<Leaderboards> ask(Leaderboards state, Moment now, Consumer<List<Found>> found) {
            return new ReadChain(leaderboard, NEWEST, most, rules).ask(state, now, chain -> found.accept(chain.found));
        }
    }

    private record ReadChain(
            Id128 leaderboard,
            long start,
            long most,
            @Since(6) Optional<UserSettings> rules) implements Lookup<Leaderboards, Chain> {
        @Override
        public Finding<Leaderboards> ask(Leaderboards state, Moment now, Consumer<Chain> found) {
            Chain chain = new Chain(new ArrayList<>(), new ArrayList<>());
            return state.find(leaderboard)
                    .map(row -> read(row.number(), start == NEWEST ? row.revokedAt() : start, chain, found))
                    .orElse(new Finding.Found<>(Answer.rejected(LeaderboardRejection.LEADERBOARD_NOT_FOUND)));
        }

        private Finding<Leaderboards> read(long board, long sequence, Chain chain, Consumer<Chain> found) {
            chain.sequences.add(sequence);
            found.accept(chain);
            if (sequence == 0 || chain.found.size() == most) {
                return Lookup.done();
            }
            return new Finding.Logged<>(
                    sequence,
                    (state, event, moment) -> {
                        if (!(event instanceof ScoresRevoked revoked) || revoked.leaderboard() != board) {
                            return new Finding.Found<>(NumberKey.FOREIGN);
                        }
                        String user = revoked.cause().player().user();
                        if (state.numbered(board)
                                .map(row -> isHidden(state, row, user, sequence, rules))
                                .orElse(true)) {
                            chain.sequences.remove(chain.sequences.size() - 1);
                        } else {
                            chain.found.add(new Found(moment.timeNanos(), revoked.document(state, moment)));
                        }
                        return read(board, revoked.cause().revokedAt(), chain, found);
                    },
                    Optional.of(() -> Plan.OK));
        }
    }

    /** After a split, both children have the earlier revocations of a spread leaderboard, and the user's shows them. */
    private static boolean isHidden(
            Leaderboards state, Leaderboard row, String user, long sequence, Optional<UserSettings> rules) {
        return (state.marksOf(row)
                                .haveUsers(rules.orElse(UserSettings.usual(row.tenant())))
                                .orElse(true)
                        && state.profiles().isErasedAfter(row.tenant(), user, sequence))
                || (row.rules().isSpread()
                        && state.forks
                                .newest()
                                .filter(fork -> sequence <= fork.sequence() && !fork.owns(row.home(user)))
                                .isPresent());
    }
}
