package io.windlass.features.leaderboard.staging;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.score.Score;
import io.windlass.kernel.record.StoredCode;
import io.windlass.kernel.record.StoredCode.Code;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongPredicate;

/**
 * Defines a sorted set by others.
 *
 * @param key the destination, which has this order and these decimals
 */
public record Formula(
        int tenant,
        String key,
        boolean isAscending,
        int decimals,
        Operation operation,
        Aggregate aggregate,
        List<Operand> operands) {

    /** With more, a formula might not fit into a row. */
    public static final int OPERANDS_MAX = 400;

    /** The members that the result has. */
    public enum Operation implements StoredCode {
        @Code(1)
        UNION,
        @Code(2)
        INTERSECTION,
        /** As a union of one source, but no member may have more than a score. */
        @Code(3)
        MOVE
    }

    /** Joins the scores that a member has in two sources. */
    public enum Aggregate implements StoredCode {
        @Code(1)
        SUM,
        @Code(2)
        MIN,
        @Code(3)
        MAX;

        public BigDecimal apply(BigDecimal one, BigDecimal other) {
            return switch (this) {
                case SUM -> one.add(other);
                case MIN -> one.min(other);
                case MAX -> one.max(other);
            };
        }
    }

    /**
     * A source.
     *
     * @param season the number of its season; 0 if it is missing
     * @param factor the worth of one of its units, as a decimal number
     */
    public record Operand(Id128 name, long season, String factor) {
        Id128 member(String user) {
            return Leaderboard.member(BoardKeys.member(name, user), season);
        }
    }

    /** This formula with the sources in other seasons missing. */
    public Formula within(LongPredicate seasons) {
        return new Formula(
                tenant,
                key,
                isAscending,
                decimals,
                operation,
                aggregate,
                operands.stream()
                        .map(one -> seasons.test(one.season) ? one : new Operand(one.name, 0, one.factor))
                        .toList());
    }

    /** The different seasons of the sources. */
    public List<Long> seasons() {
        return operands.stream()
                .map(Operand::season)
                .filter(season -> season != 0)
                .distinct()
                .toList();
    }

    /** The rows that the sources have of a user, in the order of the operands. */
    List<Optional<Score>> rows(String user, Function<Id128, Optional<Score>> rows) {
        return operands.stream()
                .map(operand -> rows.apply(operand.member(user)))
                .toList();
    }

    /** The score of a user with these {@link #rows}; empty if the result lacks the user. */
    Optional<BigDecimal> score(List<Optional<Score>> rows) {
        List<BigDecimal> terms = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            if (rows.get(i).isPresent()) {
                terms.add(BigDecimal.valueOf(rows.get(i).get().points().first())
                        .multiply(new BigDecimal(operands.get(i).factor)));
            } else if (operation == Operation.INTERSECTION) {
                return Optional.empty();
            }
        }
        return terms.stream().reduce(aggregate::apply);
    }
}
