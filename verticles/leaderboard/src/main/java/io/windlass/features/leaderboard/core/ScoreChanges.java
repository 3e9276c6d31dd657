package io.windlass.features.leaderboard.core;

import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.board.Operator;
import io.windlass.features.leaderboard.board.Player;
import io.windlass.features.leaderboard.core.PutScores.Entry;
import io.windlass.features.leaderboard.score.Held;
import io.windlass.features.leaderboard.score.Points;
import io.windlass.features.leaderboard.score.ScoreChange;
import io.windlass.features.leaderboard.score.ScoreReport;
import io.windlass.features.leaderboard.score.Units;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.protocol.RespCommand;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Computes the score changes of a {@link PutScores} command. */
final class ScoreChanges {
    private final PutScores command;
    private final Leaderboards state;
    private final Optional<Leaderboard> leaderboard;
    private final List<ScoreChange> changes;

    /** The index of each member's change, for later entries that name the member again. */
    private final Map<String, Integer> indexes;

    private Optional<Points> last = Optional.empty();
    private int added;
    private int changed;

    private ScoreChanges(PutScores command, Leaderboards state, Optional<Leaderboard> leaderboard) {
        this.command = command;
        this.state = state;
        this.leaderboard = leaderboard;
        this.changes = new ArrayList<>(command.entries().size());
        this.indexes = command.entries().size() == 1 ? Map.of() : new HashMap<>();
    }

    /** Computes the changes; empty if a score would overflow. */
    static Optional<ScoreChanges> of(PutScores command, Leaderboards state, Optional<Leaderboard> leaderboard) {
        ScoreChanges changes = new ScoreChanges(command, state, leaderboard);
        for (int i = 0; i < command.entries().size(); i++) {
            if (!changes.add(i)) {
                return Optional.empty();
            }
        }
        return Optional.of(changes);
    }

    /** One change per member whose score changed. */
    List<ScoreChange> list() {
        return changes;
    }

    /** The number to reply with: the new score for {@code INCR}, otherwise a member count. */
    long result() {
        if (command.has(PutScores.ADDS)) {
            return last.orElseThrow().first();
        }
        return command.has(PutScores.COUNTS_CHANGES) ? changed : added;
    }

    /** The answer if nothing changes. */
    Answer answer() {
        return command.has(PutScores.ADDS) && last.isEmpty()
                ? Answer.done(out -> out.absent(RespCommand.SCORE))
                : answer(command, result());
    }

    /** Wraps {@code result} in the reply to {@code command}. */
    static Answer answer(PutScores command, long result) {
        String name = command.has(PutScores.ADDS) ? RespCommand.SCORE : "count";
        int decimals = command.has(PutScores.ADDS) ? command.decimals() : 0;
        return Answer.done(out -> Units.write(out, name, result, decimals));
    }

    private boolean add(int number) {
        Entry entry = command.entries().get(number);
        Player player = entry.player();
        int earlier = indexes.getOrDefault(player.user(), -1);
        Held held = leaderboard.isPresent() ? state.held(leaderboard.get(), player) : Held.NOTHING;
        Optional<Points> stored = held.isNothing() ? Optional.empty() : Optional.of(held.points());
        Optional<Points> had =
                earlier < 0 ? stored : Optional.of(changes.get(earlier).after());
        ScoreReport report = new ScoreReport(command.has(PutScores.ADDS), entry.score(), Optional.empty());
        Optional<Points> after =
                leaderboard.isPresent() && leaderboard.get().rules().operator() == Operator.BEST
                        ? report.after(Operator.BEST, leaderboard.get().isAscending(), had)
                        : report.after(Operator.SET, false, had);
        if (after.isEmpty()) {
            return false;
        }
        if (isWanted(had, after.get())) {
            last = after;
            added += had.isEmpty() ? 1 : 0;
            if (!after.equals(had)) {
                changed++;
                keep(earlier, number, held, after.get());
            }
        }
        return true;
    }

    private void keep(int earlier, int number, Held before, Points after) {
        if (earlier >= 0) {
            changes.set(earlier, new ScoreChange(changes.get(earlier).entry(), before, after));
            return;
        }
        if (number + 1 < command.entries().size()) {
            indexes.put(command.entries().get(number).player().user(), changes.size());
        }
        changes.add(new ScoreChange(number, before, after));
    }

    private boolean isWanted(Optional<Points> before, Points after) {
        if (before.isEmpty()) {
            return !command.has(PutScores.KNOWN_ONLY);
        }
        long change = Long.compare(after.first(), before.get().first());
        return !command.has(PutScores.NEW_ONLY)
                && !(command.has(PutScores.MORE_ONLY) && change <= 0)
                && !(command.has(PutScores.LESS_ONLY) && change >= 0);
    }
}
