package io.windlass.features.leaderboard.api;

import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.board.Leaderboard.Rules;
import io.windlass.features.leaderboard.board.Operator;
import io.windlass.features.leaderboard.board.Player;
import io.windlass.features.leaderboard.board.RankedBy;
import io.windlass.features.leaderboard.board.Tie;
import io.windlass.features.leaderboard.core.BoardAnswers.Partitioning;
import io.windlass.features.leaderboard.core.BoardCommand;
import io.windlass.features.leaderboard.core.LeaderboardCommand;
import io.windlass.features.leaderboard.core.LeaderboardFields;
import io.windlass.features.leaderboard.core.LeaderboardRejection;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.OpenLeaderboard;
import io.windlass.features.leaderboard.core.PlayerCommand;
import io.windlass.features.leaderboard.core.ReportEvent;
import io.windlass.features.leaderboard.core.ReportScore;
import io.windlass.features.leaderboard.core.SpreadNames;
import io.windlass.features.leaderboard.profile.Profile;
import io.windlass.features.leaderboard.score.ScoreReport;
import io.windlass.features.leaderboard.season.Cron;
import io.windlass.features.leaderboard.spread.SpreadWrites;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.query.Finding;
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
            LeaderboardFields.METADATA);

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
            new Endpoint<>(
                    201,
                    Endpoint.Method.POST,
                    "/v1/leaderboards",
                    Endpoint.Scope.OPERATE,
                    "Creates a leaderboard",
                    List.of(
                            LeaderboardFields.NEW_ID,
                            LeaderboardFields.OPERATOR,
                            LeaderboardFields.TIE,
                            LeaderboardFields.RESET,
                            LeaderboardFields.PARTITION,
                            LeaderboardFields.BACKEND,
                            LeaderboardFields.ORDER,
                            LeaderboardFields.TIME_ZONE,
                            LeaderboardFields.RANGES),
                    Optional.empty(),
                    new Verb.Run<>(
                            LeaderboardResults.LEADERBOARD,
                            LeaderboardResults.DONE_OR_CREATED,
                            LeaderboardEndpoints::readOpening)),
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

    /** Before opening a spread leaderboard, checks that no single-partition one has its id. */
    private static Read<Plan<Leaderboards>> readOpening(Request request) {
        int tenant = request.tenant();
        String id = request.get(LeaderboardFields.NEW_ID);
        Partitioning partitioning = request.find(LeaderboardFields.PARTITION).orElse(Partitioning.SINGLE);
        List<Long> bounds = request.find(LeaderboardFields.RANGES).orElse(List.of()).stream()
                .sorted()
                .distinct()
                .toList();
        if (bounds.isEmpty() == (partitioning == Partitioning.RANGE)) {
            return Read.bad(FieldType.INVALID_FIELD, "ranges", "partition range needs ranges, and no other takes them");
        }
        boolean isSpread = partitioning != Partitioning.SINGLE;
        boolean isOutside = request.find(LeaderboardFields.BACKEND).orElse(false);
        if (isSpread && isOutside) {
            return Read.bad(
                    FieldType.INVALID_FIELD, LeaderboardFields.BACKEND.name(), "backend redis needs partition single");
        }
        RankedBy apart = isSpread ? RankedBy.ALL_PARTITIONS : RankedBy.PARTITION;
        RankedBy by = isOutside ? RankedBy.ENGINE : apart;
        Tie usual = by == RankedBy.PARTITION ? Rules.USUAL.tie() : Tie.SHARED;
        Tie tie = request.find(LeaderboardFields.TIE).orElse(usual);
        if (by != RankedBy.PARTITION && tie != Tie.SHARED) {
            return new Read.Bad<>(LeaderboardFields.TIE_NOT_SHARED);
        }
        Operator operator = request.find(LeaderboardFields.OPERATOR).orElse(Rules.USUAL.operator());
        OpenLeaderboard command = new OpenLeaderboard(
                tenant,
                new Rules(operator, tie, by),
                isSpread ? OpenLeaderboard.NEXT : 0,
                id,
                request.find(LeaderboardFields.RESET).orElse(""));
        BoardCommand.CreateLeaderboard creation = new BoardCommand.CreateLeaderboard(
                command,
                request.find(LeaderboardFields.ORDER).orElse(false),
                request.find(LeaderboardFields.TIME_ZONE).orElse(Cron.UTC));
        Route home = Route.of(tenant, id);
        return Read.good(partitions -> Plan.<Leaderboards>ask(home, (state, now) -> mayOpen(state, creation, bounds))
                .then(() -> bounds.isEmpty()
                        ? Plan.submit(isSpread ? Route.shared(tenant) : home, creation.inOldestFormat())
                        : SpreadWrites.openRanges(request, creation, bounds, partitions)));
    }

    private static Finding<Leaderboards> mayOpen(
            Leaderboards state, BoardCommand.CreateLeaderboard creation, List<Long> bounds) {
        OpenLeaderboard command = creation.opening();
        if (command.rules().isOutside() && !state.sets().isThere()) {
            return new Finding.Found<>(Answer.rejected(LeaderboardRejection.BACKEND_MISSING));
        }
        Optional<Leaderboard> taken = state.find(BoardKeys.name(command.tenant(), command.id()))
                .filter(existing -> command.rules().isSpread())
                .filter(existing -> !existing.rules().isSpread());
        return new Finding.Found<>(taken.map(existing ->
                        command.differences(state, existing, creation.isAscending(), creation.zone(), bounds))
                .map(differs -> Answer.rejected(LeaderboardRejection.LEADERBOARD_EXISTS_DIFFERENT, differs::write))
                .orElse(Answer.done()));
    }

    private static Read<Verb.Intent<Leaderboards>> readReport(Request request) {
        Optional<Long> score = request.find(LeaderboardFields.SCORE);
        Optional<Long> delta = request.find(LeaderboardFields.DELTA);
        if (score.isPresent() == delta.isPresent()) {
            return Read.bad(
                    FieldType.INVALID_FIELD, LeaderboardFields.SCORE.name(), "send exactly one of score and delta");
        }
        String leaderboard = request.get(LeaderboardFields.ID);
        Player player = Player.of(request.tenant(), leaderboard, request.get(LeaderboardFields.USER));
        ScoreReport report = new ScoreReport(
                delta.isPresent(), delta.or(() -> score).orElseThrow(), request.find(LeaderboardFields.SUBSCORE));
        ReportScore command = new ReportScore(player, report, SpreadNames.has(request));

        Optional<CommandId> id = request.find(LeaderboardFields.EVENT_ID).map(CommandId::of);
        Optional<String> name = request.find(LeaderboardFields.NAME);
        Optional<List<Profile.Text>> metadata = request.find(LeaderboardFields.METADATA);
        LeaderboardCommand plain = id.isPresent() ? new ReportEvent(id.get(), command) : command;
        return Read.good(SpreadWrites.intent(
                request,
                player.user(),
                Optional.empty(),
                name.isPresent() || metadata.isPresent()
                        ? PlayerCommand.report(command, id, new Profile.Change(name, metadata))
                        : plain));
    }
}
