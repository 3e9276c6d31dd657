package io.windlass.features.leaderboard.api;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.features.leaderboard.board.BoardOptions;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.board.Leaderboard.Rules;
import io.windlass.features.leaderboard.board.Operator;
import io.windlass.features.leaderboard.board.RankedBy;
import io.windlass.features.leaderboard.board.Tie;
import io.windlass.features.leaderboard.core.BoardAnswers;
import io.windlass.features.leaderboard.core.BoardCommand;
import io.windlass.features.leaderboard.core.KeyHomes;
import io.windlass.features.leaderboard.core.LeaderboardFields;
import io.windlass.features.leaderboard.core.LeaderboardRejection;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.OpenLeaderboard;
import io.windlass.features.leaderboard.core.OptionsCommand;
import io.windlass.features.leaderboard.score.Units;
import io.windlass.features.leaderboard.season.Cron;
import io.windlass.features.leaderboard.spread.SpreadWrites;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.record.Property;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/** A request to create a leaderboard. */
record NewBoard(
        BoardRequests.Board board,
        @Property Optional<Operator> operator,
        @Property Optional<Tie> tie,
        @BoardRequests.Reset Optional<String> reset,
        @Property(defaultValue = "single") BoardAnswers.Partitioning partition,
        @Property(defaultValue = "embedded") BoardAnswers.Backend backend,
        @Property(defaultValue = "desc") BoardAnswers.Order order,
        @BoardRequests.Zone Optional<String> timeZone,

        @Property(example = "100", min = Long.MIN_VALUE, defaultValue = "[]", alternative = true)
        List<Long> ranges,

        @Property(example = "2", max = Units.DECIMALS_MAX, alternative = true)
        Optional<Integer> decimals,

        @BoardRequests.GraceSeconds Optional<Integer> graceSeconds,
        BoardRequests.Marks marks) {

    /** Before opening a spread leaderboard, checks that no single-partition one has its id. */
    Read<Plan<Leaderboards>> plan(Request request) {
        BoardOptions options = new BoardOptions(decimals.orElse(0), graceSeconds.orElse(0));
        if (options.decimals() > 0 && backend == BoardAnswers.Backend.REDIS) {
            return Read.bad(FieldType.INVALID_FIELD, "decimals", "backend redis has no decimals");
        }
        List<Long> bounds = ranges.stream()
                .flatMap(bound -> Units.of(BigDecimal.valueOf(bound), options.decimals()).stream())
                .toList();
        return bounds.size() < ranges.size()
                ? Read.bad(FieldType.INVALID_FIELD, "ranges", "a range exceeds 64 bits with these decimals")
                : plan(request, bounds.stream().sorted().distinct().toList(), options);
    }

    private Read<Plan<Leaderboards>> plan(Request request, List<Long> bounds, BoardOptions options) {
        if (bounds.isEmpty() == (partition == BoardAnswers.Partitioning.RANGE)) {
            return Read.bad(FieldType.INVALID_FIELD, "ranges", "partition range needs ranges, and no other takes them");
        }
        boolean isSpread = partition != BoardAnswers.Partitioning.SINGLE;
        boolean isOutside = backend == BoardAnswers.Backend.REDIS;
        if (isSpread && isOutside) {
            return Read.bad(FieldType.INVALID_FIELD, "backend", "backend redis needs partition single");
        }

        RankedBy apart = isSpread ? RankedBy.WHOLE_IDS : RankedBy.PARTITION;
        RankedBy by = isOutside ? RankedBy.ENGINE : apart;
        Tie ties = tie.orElse(by == RankedBy.PARTITION ? Rules.USUAL.tie() : Tie.SHARED);
        if (by != RankedBy.PARTITION && ties != Tie.SHARED) {
            return new Read.Bad<>(LeaderboardFields.TIE_NOT_SHARED);
        }
        OpenLeaderboard command = new OpenLeaderboard(
                board.tenant(),
                new Rules(operator.orElse(Rules.USUAL.operator()), ties, by),
                isSpread ? OpenLeaderboard.NEXT : 0,
                board.id(),
                reset.orElse(""));
        BoardCommand.CreateLeaderboard creation =
                new BoardCommand.CreateLeaderboard(command, order == BoardAnswers.Order.ASC, timeZone.orElse(Cron.UTC));
        return Read.good(partitions -> new KeyHomes(request)
                .fix(board.id(), partitions)
                .then(rule -> {
                    Route home = rule.route(board.tenant(), board.id());
                    return Plan.<Leaderboards>ask(home, (state, now) -> mayOpen(state, creation, bounds, options))
                            .then(() -> bounds.isEmpty()
                                    ? Plan.submit(
                                            isSpread ? Route.shared(board.tenant()) : home,
                                            OptionsCommand.opening(
                                                    creation, Optional.empty(), options, marks.asStored()))
                                    : SpreadWrites.openRanges(
                                            request, creation, bounds, options, marks.asStored(), partitions));
                }));
    }

    private static Finding<Leaderboards> mayOpen(
            Leaderboards state, BoardCommand.CreateLeaderboard creation, List<Long> bounds, BoardOptions options) {
        OpenLeaderboard command = creation.opening();
        if (command.rules().isOutside() && !state.sets().isThere()) {
            return new Finding.Found<>(Answer.rejected(LeaderboardRejection.BACKEND_MISSING));
        }
        Id128 name = BoardKeys.name(command.tenant(), command.id());
        if (state.lifecycle().wouldMixCopies(name, command.rules().isSpread())) {
            return new Finding.Found<>(Answer.rejected(LeaderboardRejection.PARTITIONING_DIFFERS));
        }
        Optional<Leaderboard> taken = state.find(name)
                .filter(existing -> command.rules().isSpread())
                .filter(existing -> !existing.rules().isSpread());
        return new Finding.Found<>(taken.map(existing ->
                        command.differences(state, existing, creation.isAscending(), creation.zone(), bounds, options))
                .map(differs -> Answer.rejected(LeaderboardRejection.LEADERBOARD_EXISTS_DIFFERENT, differs::write))
                .orElse(Answer.done()));
    }
}
