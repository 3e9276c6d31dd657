package io.windlass.features.leaderboard.core;

import io.windlass.kernel.feature.Causes;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import java.util.List;
import java.util.stream.IntStream;

/** The causes of the changes of spread leaderboards, which the lowest partition numbers, and of their tallies. */
public record SpreadCauses(List<Causes.Log<Leaderboards>> group) implements Causes<Leaderboards> {
    @Override
    public IntStream missing(Event<Leaderboards> event, int log) {
        if (event instanceof WinnersCommand.TallyPassed passed && passed.cause().hop() > 0) {
            return ofTally(passed.cause().id(), 0, log - 1);
        }
        if (event instanceof WinnersCommand.TallyReleased released
                && released.cause().hop() >= 0) {
            return ofTally(released.cause().id(), released.cause().hop() + 1, log + 1);
        }
        if (event instanceof RangeCommand.RangesOpened opened) {
            return Causes.unless(
                    log == 0
                            || opened.opening()
                                    <= group.get(0).rows().lifecycle().spreadCount(),
                    0);
        }
        long change = event instanceof BoardEvent || event instanceof LeaderboardOpened
                ? change(event.cause(group.get(log).rows()))
                : 0;
        return Causes.unless(change <= group.get(0).rows().lifecycle().spreadCount(), 0);
    }

    private static long change(Command<Leaderboards> cause) {
        if (cause instanceof BoardCommand.CreateLeaderboard creation) {
            return creation.opening().spread();
        }
        if (cause instanceof BoardCommand.SkipChanges skip) {
            return skip.newest();
        }
        if (cause instanceof OpenLeaderboard opening) {
            return opening.spread();
        }
        return cause instanceof BoardCommand change ? change.spread() : 0;
    }

    /** A partition that has had a tally answers its repetition without an event. */
    private IntStream ofTally(Winners.TallyId id, int hop, int neighbour) {
        int index = Math.floorMod(neighbour, group.size());
        WinnersCommand.PassTally again = new WinnersCommand.PassTally(id, hop, Podium.EMPTY);
        Log<Leaderboards> other = group.get(index);
        return Causes.unless(id.opening() == 0 || !(again.isEarly(other.rows()) || other.wouldLog(again)), index);
    }
}
