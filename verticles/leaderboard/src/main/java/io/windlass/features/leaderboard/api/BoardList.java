package io.windlass.features.leaderboard.api;

import io.windlass.base.wire.Timestamps;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.core.BoardAnswers;
import io.windlass.features.leaderboard.core.KeyRule;
import io.windlass.features.leaderboard.core.LeaderboardDocuments;
import io.windlass.features.leaderboard.core.LeaderboardFields;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.record.Pages;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.record.UserSettings;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Lists a tenant's leaderboards by id. */
record BoardList(
        @Tenant int tenant,

        @Property(example = "c", code = LeaderboardFields.INVALID_ID, sought = true)
        Optional<String> prefix,

        @Pages.Limit int limit,

        @Property(example = "a", code = LeaderboardFields.INVALID_ID, sought = true)
        Optional<String> cursor) {
    /** The {@code after} that makes a node of 0.4.0 read its index. */
    private static final long INDEXED = -1;

    /** A leaderboard, or one partition's part of it. */
    private record Listed(LeaderboardDocuments.Header header, Document settings, long endsAtNanos) implements Document {
        String id() {
            return header.id();
        }

        Listed and(Listed other) {
            return new Listed(header.and(other.header), settings, endsAtNanos);
        }

        @Override
        public void write(DocumentWriter out) {
            settings.write(out);
            out.number("season", header.season());
            out.number("total", header.total());
            if (endsAtNanos == Leaderboard.NEVER) {
                out.absent("next_reset_at");
            } else {
                out.text("next_reset_at", Timestamps.format(endsAtNanos));
            }
        }
    }

    private record Part(List<Listed> first, boolean hasMore) {}

    private record ReadRange(
            int tenant,
            long after,
            Optional<String> prefix,
            Optional<String> cursor,
            int limit,
            @Since(6) Optional<UserSettings> token)
            implements Lookup<Leaderboards, Part> {
        @Override
        public Finding<Leaderboards> ask(Leaderboards state, Moment now, Consumer<Part> found) {
            List<Leaderboard> rows = state.byName
                    .after(tenant, prefix, cursor)
                    .filter(row -> token.isEmpty() || !state.marksOf(row).hideFrom(token))
                    .limit(limit + 1L)
                    .toList();
            List<Listed> listed = rows.stream()
                    .map(row -> new Listed(
                            LeaderboardDocuments.Header.of(state, row),
                            BoardAnswers.Settings.of(state, row),
                            row.endsAtNanos()))
                    .toList();
            return Lookup.done(found, new Part(listed, false));
        }
    }

    Plan<Leaderboards> plan(Request request) {
        var range = new ReadRange(
                tenant,
                INDEXED,
                prefix,
                cursor.or(() -> Optional.of(KeyRule.ID)),
                limit,
                UserSettings.ofToken(request));
        return partitions -> Plan.readAll(partitions, range).map(parts -> {
            NavigableMap<String, Listed> first = new TreeMap<>();
            parts.forEach(part -> part.first.forEach(one -> first.merge(one.id(), one, Listed::and)));
            return page(List.copyOf(first.values()));
        });
    }

    private Answer page(List<Listed> all) {
        Optional<String> next = Pages.next(all, limit, Listed::id);
        return Answer.done(out -> {
            out.list("leaderboards", List.<Document>copyOf(all.subList(0, Math.min(limit, all.size()))));
            Pages.write(out, next);
        });
    }
}
