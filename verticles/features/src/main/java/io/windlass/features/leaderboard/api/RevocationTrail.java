package io.windlass.features.leaderboard.api;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.core.LeaderboardFields;
import io.windlass.features.leaderboard.core.LeaderboardRejection;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.ScoresRevoked;
import io.windlass.features.leaderboard.core.SpreadNames;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Lists revocations by following their backward chain through the log of one partition or of all
 * partitions.
 */
final class RevocationTrail implements Plan<Leaderboards> {
    private final Request request;
    private final long from;
    private final int limit;

    private record Found(long timeNanos, Document document) {}

    RevocationTrail(Request request) {
        this.request = request;
        this.from = request.find(LeaderboardFields.CURSOR).orElse(0L);
        this.limit = request.number(LeaderboardFields.LIMIT, 100);
    }

    @Override
    public Step<Leaderboards, Answer> begin(int partitions) {
        Id128 name = Leaderboards.name(request.tenant(), request.get(LeaderboardFields.ID));
        IntStream indexes = SpreadNames.has(request)
                ? IntStream.range(0, partitions)
                : SpreadNames.routeOf(request, "").partition(partitions).stream();
        return Plan.readEach(indexes, index -> new Follow(name, from + limit + 1))
                .map(parts -> page(parts.stream()
                        .flatMap(List::stream)
                        .sorted(Comparator.comparingLong(Found::timeNanos).reversed())
                        .toList()));
    }

    private record Follow(Id128 leaderboard, long most) implements Lookup<Leaderboards, List<Found>> {
        @Override
        public Finding<Leaderboards> ask(Leaderboards state, Moment now, Consumer<List<Found>> found) {
            return state.find(leaderboard)
                    .map(row -> read(row.revokedAt(), new ArrayList<>(), found))
                    .orElse(new Finding.Found<>(Answer.rejected(LeaderboardRejection.LEADERBOARD_NOT_FOUND)));
        }

        private Finding<Leaderboards> read(long sequence, List<Found> all, Consumer<List<Found>> found) {
            Supplier<Answer> end = () -> {
                found.accept(all);
                return Answer.done(out -> {});
            };
            if (sequence == 0 || all.size() == most) {
                return new Finding.Found<>(end.get());
            }
            return new Finding.Logged<>(
                    sequence,
                    (state, event, moment) -> {
                        ScoresRevoked revoked = (ScoresRevoked) event;
                        all.add(new Found(moment.timeNanos(), revoked.document(state, moment)));
                        return read(revoked.cause().revokedAt(), all, found);
                    },
                    Optional.of(end));
        }
    }

    private Answer page(List<Found> all) {
        long next = from + limit;
        List<Document> entries =
                all.stream().skip(from).limit(limit).map(Found::document).toList();
        boolean isLast = all.size() <= next;
        return Answer.done(out -> {
            out.list("entries", entries);
            if (isLast) {
                out.absent("next_cursor");
            } else {
                out.text("next_cursor", Long.toString(next));
            }
        });
    }
}
