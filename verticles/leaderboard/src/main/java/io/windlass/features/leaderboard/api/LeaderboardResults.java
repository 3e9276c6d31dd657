package io.windlass.features.leaderboard.api;

import io.windlass.features.leaderboard.core.BoardAnswers;
import io.windlass.features.leaderboard.core.LeaderboardFields;
import io.windlass.features.leaderboard.score.ScoreType;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.FieldTypes;
import io.windlass.kernel.field.Result;
import io.windlass.kernel.field.Result.Member;
import io.windlass.kernel.field.Shapes;
import io.windlass.kernel.field.TimeType;
import io.windlass.kernel.record.RecordEndpoint;
import java.util.List;
import java.util.stream.Stream;

/** The schemas of answers. {@code LeaderboardDocuments} writes those with ranks by hand, for speed. */
final class LeaderboardResults {
    private static final String ANY = "^.+$";

    private static final Member ID = Member.of(LeaderboardFields.ID);
    private static final Member USER = Member.of(LeaderboardFields.USER);
    private static final Result.Shape POINTS = new Result.Value(new ScoreType(), "990");
    private static final Result.Shape TIME =
            new Result.Value(new TimeType(FieldType.INVALID_FIELD), "2026-11-22T09:00:00.000000001Z");
    private static final Member SCORE = Member.of("score", POINTS);
    private static final Member POSITION = Member.of("position", Shapes.position());
    private static final Member SUBSCORE = Member.of("subscore", Shapes.whole(Long.MIN_VALUE, 0));
    private static final Member RANK = Member.of("rank", Shapes.whole(1, 1));
    private static final Member SEASON = Member.of("season", Shapes.whole(1, 1));
    private static final Member TOTAL = Member.of("total", Shapes.whole(0, 2));
    private static final Member NEXT_CURSOR =
            Member.of("next_cursor", Shapes.text("^[0-9]+$", "10")).orNull();
    private static final Member TRUNCATED = Member.of("truncated", new Result.Value(FieldTypes.flag(), "true"))
            .described("Whether the list ends because the log no longer has older entries, or at a copied score.")
            .usually();
    private static final Member NAME = Member.of("name", Shapes.text("Ann")).usually();
    private static final Member METADATA = Member.of("metadata", Shapes.stringMap(LeaderboardFields.METADATA.example()))
            .usually();
    private static final Result ENTRY = Result.of(RANK, USER, SCORE, SUBSCORE, NAME, METADATA);

    static final Result HELD = Result.of(USER, SCORE.orNull(), SUBSCORE.orNull(), NAME, METADATA);

    static final Result LEADERBOARD = RecordEndpoint.result(BoardAnswers.Settings.class);

    private static final Result LISTED = Result.of(Stream.concat(
                    LEADERBOARD.members().stream(),
                    Stream.of(
                            SEASON,
                            TOTAL,
                            Member.of("next_reset_at", Shapes.time()).orNull()))
            .toArray(Member[]::new));

    static final Result LEADERBOARDS = Result.of(
            Member.of("leaderboards", Shapes.list(LISTED)),
            Member.of("next_cursor", Shapes.text("chess")).orNull());

    static final Result REMOVED = Result.of(USER);

    static final Result SCORED = Result.of(
            USER,
            SCORE,
            SUBSCORE,
            POSITION,
            Member.of("warning", Shapes.text("score has replaced the total"))
                    .described("Says that a score has replaced a total that deltas change.")
                    .usually(),
            RANK.usually());

    static final Result REVOKED =
            Result.of(USER, SCORE.orNull(), SUBSCORE.orNull(), POSITION.usually(), RANK.usually());

    static final Result HISTORY = trail(SCORE, SUBSCORE, POSITION, Member.of("reported_at", TIME));

    static final Result REVOCATIONS = trail(
            USER,
            SCORE.orNull(),
            SUBSCORE.orNull(),
            Member.of("lost_score", POINTS),
            SEASON,
            Member.of("from", Shapes.position()),
            Member.of(LeaderboardFields.REASON),
            POSITION,
            Member.of("revoked_at", TIME));

    static final Result SEASONS = RecordEndpoint.result(BoardAnswers.Seasons.class);
    static final Result TOP = Result.of(ID, SEASON, TOTAL, Member.of("entries", Shapes.list(ENTRY)), NEXT_CURSOR);

    static final Result STANDING =
            Result.of(RANK, USER, SCORE, SUBSCORE, NAME, METADATA, Member.of("percentile", Shapes.whole(0, 50)));

    static final Result ENTRIES = Result.of(Member.of("entries", Shapes.list(ENTRY)));

    static final Result VIEW =
            Result.of(ID, SEASON, TOTAL, Member.of("top", Shapes.list(ENTRY)), Member.of("around", Shapes.list(ENTRY)));

    static final List<Result> MESSAGES = List.of(
            Result.of(op("top"), Member.of("entries", Shapes.list(ENTRY))),
            Result.of(op("rank"), USER, RANK.orNull(), SCORE.orNull(), NAME, METADATA),
            Result.of(op("deleted")),
            Result.of(op("overtaken"), Member.of("by", Shapes.text(ANY, "u9")), RANK));

    static final List<Answer.Success> DONE_OR_CREATED = List.of(Answer.Success.DONE, Answer.Success.CREATED);

    private LeaderboardResults() {}

    /** The {@code op} field, which identifies the message type. */
    private static Member op(String kind) {
        return Member.of("op", Shapes.text("^" + kind + "$", kind));
    }

    private static Result trail(Member... entry) {
        return Result.of(Member.of("entries", Shapes.list(Result.of(entry))), NEXT_CURSOR, TRUNCATED);
    }
}
