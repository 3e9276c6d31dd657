package io.windlass.features.leaderboard.spread;

import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.core.BoardNews.Version;
import io.windlass.features.leaderboard.core.LeaderboardDocuments;
import io.windlass.features.leaderboard.core.LeaderboardFields;
import io.windlass.features.leaderboard.core.LeaderboardView.Entry;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.SpreadNames;
import io.windlass.features.leaderboard.score.Points;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Follower;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** The live updates of a spread leaderboard for one client: it waits for a change in any partition, then reads all. */
public final class SpreadFollower implements Follower<Leaderboards> {
    private static final int TOP = 10;
    private static final long PAUSE_MILLIS = 100;
    private static final long WAIT_NANOS = 5_000_000_000L;

    private final Request request;
    private final List<Document> news = new ArrayList<>();

    /** The version of each partition at the last look. */
    private List<Version> seen = List.of();

    private Optional<List<Entry>> top = Optional.empty();
    private Optional<Entry> standing = Optional.empty();

    private record AwaitVersion(Version seen) implements Lookup<Leaderboards, Version> {
        @Override
        public boolean mayWait() {
            return true;
        }

        @Override
        public Finding<Leaderboards> ask(Leaderboards state, Moment now, Consumer<Version> found) {
            Version version = state.news.version(seen.name());
            found.accept(version);
            return version.equals(seen)
                    ? new Finding.Awaited<>(state.news.after(seen), WAIT_NANOS, Plan.OK)
                    : Lookup.done();
        }
    }

    private record FindOvertaker(Points points, long since) implements SpreadQuery.Reader<Optional<String>> {
        @Override
        public Optional<String> read(Leaderboards state, Leaderboard there) {
            return state.view().overtaker(there, points, state.view().ahead(there, points, false), since);
        }
    }

    public SpreadFollower(Request request) {
        this.request = request;
    }

    @Override
    public long pauseMillis() {
        return PAUSE_MILLIS;
    }

    @Override
    public Plan<Leaderboards> next() {
        return partitions -> {
            if (!seen.isEmpty() && seen.size() != partitions) {
                // The group has split. Only the lowest partition's numbers are still compared.
                Version lowest = seen(0);
                seen = Collections.nCopies(
                        partitions, new Version(lowest.name(), lowest.leaderboard(), lowest.season(), -1, 0));
            }
            Map<Integer, AwaitVersion> polls = new TreeMap<>();
            IntStream.range(0, partitions).forEach(index -> polls.put(index, new AwaitVersion(seen(index))));
            return Plan.readEach(polls).then(found -> {
                List<Version> now = polls.keySet().stream()
                        .map(index -> found.getOrDefault(index, seen(index)))
                        .toList();
                return look(now).map(any -> {
                    seen = now;
                    return Plan.OK;
                });
            });
        };
    }

    @Override
    public List<Document> found() {
        List<Document> all = List.copyOf(news);
        news.clear();
        return all;
    }

    private Version seen(int index) {
        return seen.isEmpty() ? Version.none(SpreadNames.name(request)) : seen.get(index);
    }

    private Step<Leaderboards, Answer> look(List<Version> now) {
        boolean isHidden = SpreadNames.isHidden(request);
        if (top.isPresent() && (isHidden || now.get(0).leaderboard() != seen(0).leaderboard())) {
            news.add(LeaderboardDocuments.gone());
            top = Optional.empty();
            standing = Optional.empty();
        }
        if (isHidden || now.get(0).leaderboard() == 0) {
            return Plan.done(Plan.OK);
        }
        SpreadRanks ranks = new SpreadRanks(request, Optional.empty(), now.size());
        return ranks.bestOfAll(TOP).then(best -> {
            if (!top.equals(Optional.of(best.entries()))) {
                top = Optional.of(best.entries());
                news.add(LeaderboardDocuments.top(best.entries()));
            }
            return request.find(LeaderboardFields.USER_QUERY)
                    .map(user -> ranks.entry(user)
                            .then(entry -> tell(
                                    ranks.query,
                                    new RankChange(user, standing, entry),
                                    now.get(0).season() == seen(0).season())))
                    .orElse(Plan.done(Plan.OK));
        });
    }

    private Step<Leaderboards, Answer> tell(SpreadQuery query, RankChange change, boolean isSameSeason) {
        Step<Leaderboards, List<Optional<String>>> overtakers = isSameSeason && change.hasFallen()
                ? query.readAll(index -> new FindOvertaker(
                        change.now().orElseThrow().points(), seen(index).rises()))
                : Plan.done(List.of());
        return overtakers.map(all -> {
            change.tell(all.stream().flatMap(Optional::stream).findFirst(), news);
            standing = change.now();
            return Plan.OK;
        });
    }
}
