package io.windlass.features.leaderboard.api;

import io.windlass.features.leaderboard.core.LeaderboardFields;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A request for the ranks among a user's friends, as a request of {@code /members} that names them. */
record FriendRanks(Request asked, List<String> users) implements Request {
    private static final Verb.Ask<Leaderboards> AMONG = (Verb.Ask<Leaderboards>) RankEndpoints.ALL.stream()
            .filter(one -> one.path().endsWith("/members"))
            .findFirst()
            .orElseThrow()
            .verb();

    static final Endpoint<Leaderboards> ENDPOINT = LeaderboardEndpoints.route(
            249,
            Endpoint.Method.GET,
            "/users/{user}/friends",
            Endpoint.Scope.READ,
            "Ranks a user and the user's friends relative to each other",
            new Verb.Ask<>(AMONG.result(), request -> Read.good(plan(request))),
            LeaderboardFields.USER_PATH,
            LeaderboardFields.SEASON);

    private static Plan<Leaderboards> plan(Request request) {
        return partitions -> new FriendRanks(
                        request, new ArrayList<>(List.of(request.get(LeaderboardFields.USER_PATH))))
                .read(Optional.empty(), partitions);
    }

    private Plan.Step<Leaderboards, Answer> read(Optional<String> cursor, int partitions) {
        return asked.routes()
                .<Leaderboards>call(
                        asked.principal(), "GET /v1/users/{}/friends?state=friends&limit=1000", users.get(0), cursor)
                .then(page -> {
                    for (Object friendship : (List<?>) page.members().getOrDefault("friendships", List.of())) {
                        users.add((String) ((Map<?, ?>) friendship).get("friend_id"));
                    }
                    return page.next().isPresent()
                            ? read(page.next(), partitions)
                            : ((Read.Good<? extends Verb.Asking<Leaderboards>>)
                                            AMONG.reader().read(this))
                                    .value()
                                    .begin(partitions);
                });
    }

    @Override
    @SuppressWarnings("unchecked") // USERS is a field of texts.
    public <T> T get(Field<T> field) {
        return field.equals(LeaderboardFields.USERS) ? (T) users : asked.get(field);
    }

    @Override
    public <T> Optional<T> find(Field<T> field) {
        return asked.find(field);
    }

    @Override
    public int tenant() {
        return asked.tenant();
    }

    @Override
    public Principal principal() {
        return asked.principal();
    }

    @Override
    public long timeNanos() {
        return asked.timeNanos();
    }

    @Override
    public <T extends SharedTable> T shared(Class<T> type) {
        return asked.shared(type);
    }

    @Override
    public SharedTable.KeyLayout keyLayout(String group) {
        return asked.keyLayout(group);
    }

    @Override
    public boolean writes(int format) {
        return asked.writes(format);
    }
}
