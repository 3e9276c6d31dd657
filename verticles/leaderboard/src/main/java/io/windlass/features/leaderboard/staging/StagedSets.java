package io.windlass.features.leaderboard.staging;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.archive.RankKey;
import io.windlass.features.leaderboard.score.Held;
import io.windlass.features.leaderboard.score.Points;
import io.windlass.features.leaderboard.score.Score;
import io.windlass.features.leaderboard.score.Units;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.ByteStore;
import io.windlass.kernel.table.Key;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.Rows;
import io.windlass.kernel.table.TableSource;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Builds sorted sets as a database builds an index online. Steps fill in the members of the sources, and each write to
 * a source updates its member at once. So no writer waits, and a filled set equals its formula at every moment.
 */
public final class StagedSets {
    public static final List<RowType<?>> TABLES = List.of(StagedSet.ROWS, Dependents.ROWS, Unpublished.ROWS);
    public static final String MORE_THAN_SCORES =
            "members have names, metadata or sub-scores, which RENAME cannot move: ZUNIONSTORE copies the scores alone";

    public final Records<Long, StagedSet> sets;
    public final Records<Long, Unpublished> unpublished;
    private final Records<Long, Dependents> dependents;
    private final Rows<Score> scores;
    private final ByteStore texts;
    private final BiPredicate<Id128, Score> hasTexts;

    /** The score of a user, if the set has the user, or the reason why the formula has no result. */
    public record Computed(Optional<Long> units, Optional<String> problem) {}

    /**
     * A score with its place among equal ones.
     *
     * @param reachedAt the sequence at which the user's sources last changed
     * @param ordinal see {@link Score}
     */
    public record Copied(Computed score, long reachedAt, int ordinal) {}

    /** The staged sets that read a season. */
    record Dependents(long season, List<Long> sets) {
        static final RecordTable<Long, Dependents> ROWS =
                RecordTable.of("leaderboard-dependents", Long.class, Dependents.class);
    }

    /** An installed set whose members behind {@code after} have had no notice for external systems yet. */
    public record Unpublished(long season, long leaderboard, Optional<RankKey> after) {
        static final RecordTable<Long, Unpublished> ROWS =
                RecordTable.of("leaderboard-unpublished", Long.class, Unpublished.class);
    }

    /** {@code hasTexts} tells whether a score of the leaderboard with a name has a player's name or metadata. */
    public StagedSets(TableSource source, BiPredicate<Id128, Score> hasTexts) {
        this.sets = StagedSet.ROWS.in(source);
        this.unpublished = Unpublished.ROWS.in(source);
        this.dependents = Dependents.ROWS.in(source);
        this.scores = source.rows(Score.ROWS);
        this.texts = source.bytes();
        this.hasTexts = hasTexts;
    }

    /** This and the other changes are called by events only. */
    public void begin(long season, Formula formula, Moment moment) {
        sets.put(new StagedSet(season, formula, 0, 0, Optional.empty(), 0).renewed(moment));
        for (long source : formula.seasons()) {
            dependents.put(new Dependents(
                    source,
                    Stream.concat(dependentsOf(source).stream(), Stream.of(season))
                            .toList()));
        }
    }

    public void renew(long season, Moment moment) {
        sets.find(season).ifPresent(set -> sets.put(set.renewed(moment)));
    }

    /** Stops following the sources. The members stay. */
    public void end(long season) {
        for (long source : sets.get(season).formula().seasons()) {
            List<Long> others =
                    dependentsOf(source).stream().filter(one -> one != season).toList();
            if (others.isEmpty()) {
                dependents.remove(source);
            } else {
                dependents.put(new Dependents(source, others));
            }
        }
        sets.remove(season);
    }

    /** Those users who have no row in a set. The lookups follow each other, so that their cache misses overlap. */
    public List<String> missing(StagedSet set, List<String> users) {
        List<Key> keys = users.stream().map(user -> Key.of(set.member(user))).toList();
        return IntStream.range(0, users.size())
                .filter(i -> !scores.contains(keys.get(i)))
                .mapToObj(users::get)
                .toList();
    }

    /** Follows a row that was just written. */
    public void changed(Score row) {
        if (dependents.count() == 0) {
            return;
        }
        for (long season : dependentsOf(row.season())) {
            StagedSet set = sets.get(season);
            String user = new String(texts.get(row.userReference()), StandardCharsets.UTF_8);
            Copied copied = copy(set.formula(), set.formula().rows(user, this::read), 0);
            store(set, user, set.ordinal() == 0 ? new Copied(copied.score, set.filledAt(), 0) : copied);
        }
    }

    /** The scores that the sources now yield for users in the order of their ranks. It changes nothing. */
    public List<Copied> copy(StagedSet set, Formula formula, List<String> users) {
        List<Copied> all = new ArrayList<>();
        // The ties of one event may continue those of the last step. They are far fewer than the ordinals.
        int ordinal = set.ordinal() < Score.ORDINAL_MAX / 2 ? set.ordinal() : 0;
        Optional<Held> before = Optional.empty();
        for (String user : users) {
            List<Optional<Score>> rows = formula.rows(user, this::read);
            Optional<Held> held =
                    rows.stream().flatMap(Optional::stream).findFirst().map(Score::held);
            ordinal = all.isEmpty() || held.equals(before) ? ordinal + 1 : 1;
            before = held;
            all.add(copy(formula, rows, ordinal));
        }
        return all;
    }

    private Copied copy(Formula formula, List<Optional<Score>> rows, int ordinal) {
        long reachedAt = 0;
        for (Optional<Score> row : rows) {
            reachedAt = Math.max(reachedAt, row.isPresent() ? row.get().reachedAt() : 0);
        }
        return new Copied(compute(formula, rows), reachedAt, ordinal);
    }

    private Computed compute(Formula formula, List<Optional<Score>> rows) {
        if (formula.operation() == Formula.Operation.MOVE
                && hasMoreThanScore(formula.operands().get(0), rows.get(0))) {
            return new Computed(Optional.empty(), Optional.of(MORE_THAN_SCORES));
        }
        Optional<BigDecimal> score = formula.score(rows);
        Optional<Long> units = score.flatMap(number -> Units.of(number, formula.decimals()));
        return new Computed(
                units, score.filter(any -> units.isEmpty()).map(number -> Units.misfit(number, formula.decimals())));
    }

    /** Stores the scores of a step. Those without an ordinal stem from format 5. */
    public void fill(long season, List<String> users, List<Copied> copies) {
        if (!copies.isEmpty()) {
            sets.put(sets.get(season).after(copies.get(copies.size() - 1).ordinal));
        }
        StagedSet set = sets.get(season);
        for (int i = 0; i < copies.size(); i++) {
            store(set, users.get(i), copies.get(i));
        }
    }

    private void store(StagedSet set, String user, Copied copied) {
        copied.score.problem.ifPresent(why -> sets.put(set.failed(why)));
        Optional<Long> units = copied.score.units;
        Id128 member = set.member(user);
        Optional<Score> old = scores.find(Key.of(member));
        if (old.isPresent() || units.isPresent()) {
            Held held = units.map(first -> new Held(new Points(first, 0), copied.reachedAt))
                    .orElse(Held.NOTHING);
            long reference =
                    old.map(Score::userReference).orElseGet(() -> texts.add(user.getBytes(StandardCharsets.UTF_8)));
            Score row = new Score(
                    member,
                    held.points(),
                    held.since(),
                    set.season(),
                    reference,
                    false,
                    set.formula().isAscending(),
                    units.isPresent() ? copied.ordinal : 0);
            scores.put(row);
            changed(row);
        }
    }

    private boolean hasMoreThanScore(Formula.Operand source, Optional<Score> score) {
        return score.filter(row -> row.points().second() != 0 || hasTexts.test(source.name(), row))
                .isPresent();
    }

    private Optional<Score> read(Id128 member) {
        return scores.find(Key.of(member)).filter(Score::isRanked);
    }

    private List<Long> dependentsOf(long season) {
        return dependents.find(season).map(Dependents::sets).orElse(List.of());
    }
}
