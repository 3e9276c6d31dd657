package io.windlass.features.leaderboard.core;

import io.windlass.base.wire.Id128;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.table.RowFollower;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Wakes the long polls that wait for a change of a leaderboard. Used on the partition's loop. */
public final class BoardNews implements RowFollower {
    private final Leaderboards state;
    private final Map<Version, Set<Runnable>> waiting = new HashMap<>();

    /** The state of one partition's part of a spread leaderboard. The numbers are 0 if there is none. */
    public record Version(Id128 name, long leaderboard, long season, long changes, long rises) {
        public static Version none(Id128 name) {
            return new Version(name, 0, 0, 0, 0);
        }
    }

    BoardNews(Leaderboards state) {
        this.state = state;
    }

    public Version version(Id128 name) {
        return state.find(name)
                .filter(row -> row.rules().isSpread())
                .map(row -> new Version(
                        name,
                        row.number(),
                        row.season(),
                        state.view().changes(row),
                        state.view().rises(row)))
                .orElse(Version.none(name));
    }

    public Finding.News after(Version seen) {
        return onNews -> {
            Set<Runnable> polls = waiting.computeIfAbsent(seen, any -> new LinkedHashSet<>());
            polls.add(onNews);
            return () -> {
                if (polls.remove(onNews) && polls.isEmpty()) {
                    waiting.remove(seen, polls);
                }
            };
        };
    }

    @Override
    public void settled() {
        if (!waiting.isEmpty()) {
            List<Version> past = waiting.keySet().stream()
                    .filter(seen -> !seen.equals(version(seen.name)))
                    .toList();
            past.stream().map(waiting::remove).flatMap(Set::stream).toList().forEach(Runnable::run);
        }
    }

    @Override
    public void leaves(int row, long[] words, int at) {}

    @Override
    public void enters(int row, long[] words, int at) {}
}
