package io.windlass.features.leaderboard.api;

import io.windlass.features.leaderboard.board.Player;
import io.windlass.features.leaderboard.core.LeaderboardCommand;
import io.windlass.features.leaderboard.core.LeaderboardFields;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.PlayerCommand;
import io.windlass.features.leaderboard.core.ReportEvent;
import io.windlass.features.leaderboard.core.ReportScore;
import io.windlass.features.leaderboard.core.SpreadNames;
import io.windlass.features.leaderboard.profile.Profile;
import io.windlass.features.leaderboard.score.ScoreReport;
import io.windlass.features.leaderboard.spread.SpreadWrites;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.rule.CommandId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The endpoints that change leaderboards; {@link RankEndpoints} read them. */
public final class LeaderboardEndpoints {
    static final String PATH = "/v1/leaderboards/{id}";

    /** The fields of a score, in the order of validation. */
    private static final List<Field<?>> SCORE_FIELDS = List.of(
            LeaderboardFields.ID,
            LeaderboardFields.USER,
            LeaderboardFields.SCORE,
            LeaderboardFields.DELTA,
            LeaderboardFields.SUBSCORE,
            LeaderboardFields.EVENT_ID,
            LeaderboardFields.NAME,
            LeaderboardFields.METADATA,
            LeaderboardFields.REPORTED_SEASON);

    private static final Verb.Submit<Leaderboards> REPORT =
            new Verb.Submit<>(LeaderboardResults.SCORED, LeaderboardEndpoints::readReport);

    private static final Endpoint<Leaderboards> SCORE = new Endpoint<>(
            202,
            Endpoint.Method.POST,
            PATH + "/scores",
            Endpoint.Scope.SCORE,
            "Reports a user's score or a change to it",
            SCORE_FIELDS,
            Optional.of(LeaderboardFields.EVENT_ID),
            REPORT);

    public static final List<Endpoint<Leaderboards>> ALL = List.of(
            RecordEndpoint.post(201, "/v1/leaderboards", Endpoint.Scope.OPERATE, "Creates a leaderboard")
                    .serves(
                            NewBoard.class,
                            form -> new Verb.Run<>(
                                    LeaderboardResults.LEADERBOARD,
                                    LeaderboardResults.DONE_OR_CREATED,
                                    request -> form.read(request).plan(request))),
            SCORE,
            new Endpoint<>(
                    203,
                    Endpoint.Method.POST,
                    PATH + "/scores/batch",
                    Endpoint.Scope.SCORE,
                    "Reports a batch of scores, each with its own outcome",
                    List.of(LeaderboardFields.ID),
                    Optional.empty(),
                    new Verb.Batch<>("scores", SCORE, REPORT)));

    private LeaderboardEndpoints() {}

    /** An endpoint below the path of one leaderboard, whose id is validated before {@code fields}. */
    static Endpoint<Leaderboards> route(
            int number,
            Endpoint.Method method,
            String path,
            Endpoint.Scope scope,
            String summary,
            Verb<Leaderboards> verb,
            Field<?>... fields) {
        List<Field<?>> all = Stream.<Field<?>>concat(Stream.of(LeaderboardFields.ID), Stream.of(fields))
                .toList();
        return new Endpoint<>(number, method, PATH + path, scope, summary, all, Optional.empty(), verb);
    }

    /** These endpoints and all others of leaderboards. */
    public static List<Endpoint<Leaderboards>> all() {
        return Stream.of(ALL, RankEndpoints.ALL, RevocationEndpoints.ALL, BoardEndpoints.ALL, UserScores.ALL)
                .flatMap(List::stream)
                .toList();
    }

    private static Read<Verb.Intent<Leaderboards>> readReport(Request request) {
        Optional<Number> score = request.find(LeaderboardFields.SCORE);
        Optional<Number> delta = request.find(LeaderboardFields.DELTA);
        if (score.isPresent() == delta.isPresent()) {
            return Read.bad(
                    FieldType.INVALID_FIELD, LeaderboardFields.SCORE.name(), "send exactly one of score and delta");
        }
        String leaderboard = request.get(LeaderboardFields.ID);
        Player player = Player.of(request.tenant(), leaderboard, request.get(LeaderboardFields.USER));
        ScoreReport report = ScoreReport.of(
                delta.isPresent(),
                delta.or(() -> score).orElseThrow(),
                request.find(LeaderboardFields.SUBSCORE),
                request.find(LeaderboardFields.REPORTED_SEASON));

        ReportScore command =
                new ReportScore(player, report, SpreadNames.has(request), SpreadNames.isByWholeIds(request));

        Optional<CommandId> id = request.find(LeaderboardFields.EVENT_ID).map(CommandId::of);
        Optional<String> name = request.find(LeaderboardFields.NAME);
        Optional<List<Profile.Text>> metadata = request.find(LeaderboardFields.METADATA);
        LeaderboardCommand plain = id.isPresent() ? new ReportEvent(id.get(), command) : command;
        return Read.good(SpreadWrites.intent(
                request,
                player.user(),
                report.season(),
                name.isPresent() || metadata.isPresent()
                        ? PlayerCommand.report(command, id, new Profile.Change(name, metadata))
                        : plain));
    }
}
