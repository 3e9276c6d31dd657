package io.windlass.features.leaderboard.api;

import io.windlass.features.leaderboard.core.LeaderboardFields;
import io.windlass.features.leaderboard.core.LeaderboardRejection;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.ScoresRevoked;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Lists revocations by following their backward chain through the log of one partition or of all
 * partitions.
 */
final class RevocationTrail implements Verb.Gathering<Leaderboards> {
    private final Request request;
    private final long from;
    private final int limit;
    private final List<Found> all = new ArrayList<>();

    private record Found(long timeNanos, Document document) {}

    RevocationTrail(Request request) {
        this.request = request;
        this.from = request.find(LeaderboardFields.CURSOR).orElse(0L);
        this.limit = request.number(LeaderboardFields.LIMIT, 100);
    }

    /** The query for a single-partition leaderboard, which returns the finished page. */
    Question<Leaderboards> questionToOne() {
        return question(this::page);
    }

    @Override
    public Question<Leaderboards> question(int index) {
        return question(() -> Answer.done(out -> {}));
    }

    @Override
    public Optional<Answer> answer() {
        all.sort(Comparator.comparingLong(Found::timeNanos).reversed());
        return Optional.of(page());
    }

    private Question<Leaderboards> question(Supplier<Answer> end) {
        String id = request.get(LeaderboardFields.ID);
        return (state, now) ->
                state.find(Leaderboards.name(request.tenant(), id))
                        .map(found -> read(found.revokedAt(), from + limit + 1, end))
                        .orElse(
                                new Finding.Found<>(
                                        Answer.rejected(
                                                LeaderboardRejection.LEADERBOARD_NOT_FOUND)));
    }

    private Finding<Leaderboards> read(long sequence, long most, Supplier<Answer> end) {
        if (sequence == 0 || most == 0) {
            return new Finding.Found<>(end.get());
        }
        return new Finding.Logged<>(
                sequence,
                (state, event, moment) -> {
                    ScoresRevoked revoked = (ScoresRevoked) event;
                    all.add(new Found(moment.timeNanos(), revoked.document(state, moment)));
                    return read(revoked.cause().revokedAt(), most - 1, end);
                },
                Optional.of(end));
    }

    private Answer page() {
        long next = from + limit;
        List<Document> entries = all.stream().skip(from).limit(limit).map(Found::document).toList();
        boolean isLast = all.size() <= next;
        return Answer.done(
                out -> {
                    out.list("entries", entries);
                    if (isLast) {
                        out.absent("next_cursor");
                    } else {
                        out.text("next_cursor", Long.toString(next));
                    }
                });
    }
}
