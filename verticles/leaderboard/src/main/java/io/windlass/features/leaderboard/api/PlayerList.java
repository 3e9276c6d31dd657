package io.windlass.features.leaderboard.api;

import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.ListSearch;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.field.NumberKey;
import io.windlass.kernel.record.Pages;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.record.UserSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Lists the players of a tenant's leaderboards, unsorted. The cursor has the number of partitions, the table (two for
 * each partition) and the end of the next {@link PlayerScan}. An instance serves one request.
 */
final class PlayerList implements Plan<Leaderboards> {
    /** The steps after which a page ends, full or not. */
    private static final int STEPS_MAX = 100;

    private static final int TABLE_END = 999_999_999;

    static final Endpoint<Leaderboards> ENDPOINT = ListSearch.of(
            RecordEndpoint.get(277, "/v1/players", Endpoint.Scope.READ, "Lists the players of all leaderboards")
                    .reads(PlayersRequest.class, PlayerPage.class, PlayerList::new),
            "user",
            "name");

    private final PlayersRequest asked;
    private final String search;
    private final Optional<UserSettings> token;
    private final List<PlayerScan.ListedPlayer> found = new ArrayList<>();
    private int steps;

    record PlayersRequest(
            @Tenant int tenant,

            @Property(value = "The start of the leaderboards' ids.", example = "c")
            Optional<String> prefix,

            @Pages.Limit int limit,

            @Property(value = "The next_cursor of the previous page.", example = "1-0-9")
            Optional<String> cursor) {}

    record PlayerPage(
            @Property("The players, once for each leaderboard.")
            List<PlayerScan.ListedPlayer> players,

            @Pages.Next Optional<String> nextCursor)
            implements RecordDocument {}

    private PlayerList(PlayersRequest asked, Request request) {
        this.asked = asked;
        this.search = ListSearch.text(request);
        this.token = UserSettings.ofToken(request);
    }

    @Override
    public Step<Leaderboards, Answer> begin(int partitions) {
        String cursor = asked.cursor.orElse(cursor(partitions, 0, TABLE_END));
        if (!cursor.matches("[0-9]{1,9}(-[0-9]{1,9}){2}")) {
            return Plan.refuse(NumberKey.FOREIGN);
        }
        int[] numbers =
                Stream.of(cursor.split("-", -1)).mapToInt(Integer::parseInt).toArray();
        return numbers[0] == partitions ? read(partitions, numbers[1], numbers[2]) : Plan.refuse(Pages.SPLIT_SINCE);
    }

    private Step<Leaderboards, Answer> read(int partitions, int table, int end) {
        boolean isOver = table >= 2 * partitions;
        if (isOver || found.size() == asked.limit || steps++ == STEPS_MAX) {
            Optional<String> next = isOver ? Optional.empty() : Optional.of(cursor(partitions, table, end));
            return Plan.done(Answer.done(new PlayerPage(found, next)));
        }
        var scan = new PlayerScan(
                asked.tenant,
                asked.prefix.orElse(""),
                search,
                table >= partitions,
                end,
                asked.limit - found.size(),
                token);
        return Plan.read(Route.at(table % partitions), scan).then(part -> {
            found.addAll(part.players());
            return part.end() == 0 ? read(partitions, table + 1, TABLE_END) : read(partitions, table, part.end());
        });
    }

    private static String cursor(int partitions, int table, int end) {
        return partitions + "-" + table + "-" + end;
    }
}
