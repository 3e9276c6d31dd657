package io.windlass.features.leaderboard.api;

import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.board.Player;
import io.windlass.features.leaderboard.core.KeyHomes;
import io.windlass.features.leaderboard.core.LeaderboardFields;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.SpreadNames;
import io.windlass.features.leaderboard.revocation.RevokeScores;
import io.windlass.features.leaderboard.revocation.ScoreHistory;
import io.windlass.features.leaderboard.spread.SpreadWrites;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.ExtendedDocument;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import java.util.List;
import java.util.Optional;

/** The endpoints that list and revoke a cheater's scores, and list past revocations. */
public final class RevocationEndpoints {
    public static final List<Endpoint<Leaderboards>> ALL = List.of(
            LeaderboardEndpoints.route(
                    211,
                    Endpoint.Method.POST,
                    "/users/{user}/revoke",
                    Endpoint.Scope.OPERATE,
                    "Revokes a user's scores from a log position onwards",
                    new Verb.Run<>(LeaderboardResults.REVOKED, RevocationEndpoints::revoke),
                    LeaderboardFields.USER_PATH,
                    LeaderboardFields.FROM,
                    LeaderboardFields.REASON,
                    LeaderboardFields.SEASON),
            LeaderboardEndpoints.route(
                    212,
                    Endpoint.Method.GET,
                    "/revocations",
                    Endpoint.Scope.OPERATE,
                    "Lists revocations with their reasons, newest first",
                    new Verb.Ask<>(LeaderboardResults.REVOCATIONS, request -> Read.good(new RevocationTrail(request))),
                    LeaderboardFields.LIMIT,
                    LeaderboardFields.CURSOR),
            LeaderboardEndpoints.route(
                    219,
                    Endpoint.Method.GET,
                    "/users/{user}/history",
                    Endpoint.Scope.OPERATE,
                    "Lists the reports that changed a user's score, newest first",
                    new Verb.Ask<>(LeaderboardResults.HISTORY, RevocationEndpoints::history),
                    LeaderboardFields.USER_PATH,
                    LeaderboardFields.SEASON,
                    LeaderboardFields.LIMIT,
                    LeaderboardFields.CURSOR));

    private RevocationEndpoints() {}

    private static Read<Plan<Leaderboards>> revoke(Request request) {
        int tenant = request.tenant();
        String id = request.get(LeaderboardFields.ID);
        ScoreHistory history = new ScoreHistory(
                Player.of(tenant, id, request.get(LeaderboardFields.USER_PATH)),
                request.find(LeaderboardFields.SEASON),
                request.get(LeaderboardFields.FROM),
                request.get(LeaderboardFields.REASON));
        return Read.good(partitions -> inquiry(request, history)
                .begin(partitions)
                .then(() -> Plan.submit(SpreadWrites.intent(
                        request,
                        request.get(LeaderboardFields.USER_PATH),
                        request.find(LeaderboardFields.SEASON),
                        history.command())))
                .then(answer -> SpreadNames.has(request)
                                || request.find(LeaderboardFields.SEASON).isEmpty()
                        ? Plan.done(answer)
                        : inquiry(request, withArchivedRank(history.command(), answer))
                                .begin(partitions)
                                .recover(why -> Plan.done(answer))));
    }

    /** An event cannot wait for a file, so its answer lacks the rank in an archived season. */
    private static Question<Leaderboards> withArchivedRank(RevokeScores done, Answer answer) {
        return (state, now) -> {
            Optional<Long> rank = state.find(done.player().leaderboardName())
                    .filter(any -> state.past.isArchived(done.season()))
                    .map(row -> row.in(done.season(), Leaderboard.NEVER))
                    .filter(row -> row.rules().isRankedHere())
                    .flatMap(row -> state.standings(row).place(row, row.member(done.player())).stream()
                            .mapToObj(place -> state.standings(row)
                                    .read(row, place, 1)
                                    .get(0)
                                    .rank())
                            .findAny());
            return new Finding.Found<>(Answer.done(new ExtendedDocument(
                    ((Answer.Accepted) answer).document(), out -> rank.ifPresent(own -> out.number("rank", own)))));
        };
    }

    private static Read<? extends Verb.Asking<Leaderboards>> history(Request request) {
        String user = request.get(LeaderboardFields.USER_PATH);
        ScoreHistory.Page page = new ScoreHistory.Page(
                Player.of(request.tenant(), request.get(LeaderboardFields.ID), user),
                LeaderboardFields.listedSeason(request),
                LeaderboardFields.cursor(request),
                LeaderboardFields.usesOffsets(request),
                request.number(LeaderboardFields.LIMIT, 100));
        return Read.good(inquiry(request, page));
    }

    private static Verb.Inquiry<Leaderboards> inquiry(Request request, Question<Leaderboards> question) {
        return SpreadNames.has(request)
                ? new Verb.Inquiry<>(SpreadNames.home(request, request.get(LeaderboardFields.USER_PATH)), question)
                : new KeyHomes(request).inquiry(request.tenant(), request.get(LeaderboardFields.ID), question);
    }
}
