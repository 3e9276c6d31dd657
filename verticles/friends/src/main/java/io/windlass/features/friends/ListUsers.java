package io.windlass.features.friends;

import io.windlass.features.friends.state.Friends;
import io.windlass.features.friends.state.UserProfile;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.ListSearch;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.SearchText;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.field.Result;
import io.windlass.kernel.field.Shapes;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.record.Pages;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.rule.Moment;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Lists the users of a tenant who have a profile, by id. */
record ListUsers(
        @Tenant int tenant,

        @Property(value = "The start of the ids.", example = "u")
        Optional<String> prefix,

        @Pages.Limit int limit,
        @Pages.Cursor Optional<String> cursor)
        implements Plan<Friends>, RowLookup<Friends, List<UserProfile>> {
    private static final Result PAGE = Result.of(
            Result.Member.of("users", Shapes.list(RecordEndpoint.result(UserProfile.class))),
            Result.Member.of("next_cursor", Shapes.text("u1")).orNull());

    static final Endpoint<Friends> ENDPOINT = ListSearch.of(
            RecordEndpoint.get(413, "/v1/users", Endpoint.Scope.READ, "Lists the users who have a profile")
                    .reads(ListUsers.class, PAGE, (list, request) -> Read.good(list.plan(request))),
            "user_id",
            "name",
            "metadata");

    /** The matches among the next users of a partition, and the last id that was tested if more users follow. */
    private record Matches(List<UserProfile> users, Optional<String> reached) {}

    private record FindMatches(ListUsers list, String search) implements RowLookup<Friends, Matches> {
        private static final int LOOKED_AT = 1_000;

        @Override
        public Matches read(Friends committed, Moment now) {
            SearchText text = new SearchText(search);
            List<UserProfile> next = committed
                    .usersByName
                    .after(list.tenant, list.prefix, list.cursor)
                    .limit(LOOKED_AT + 1)
                    .toList();
            return new Matches(
                    next.stream()
                            .filter(one -> matches(one, text))
                            .limit(list.limit + 1L)
                            .toList(),
                    Pages.next(next, LOOKED_AT, ListUsers::id));
        }

        private static boolean matches(UserProfile user, SearchText text) {
            return text.matches(id(user))
                    || user.name().filter(text::matches).isPresent()
                    || user.metadata().stream().anyMatch(entry -> text.matches(entry.value()));
        }
    }

    private Plan<Friends> plan(Request request) {
        String search = ListSearch.text(request);
        if (search.isEmpty()) {
            return this;
        }
        return partitions -> Plan.readAll(partitions, new FindMatches(this, search))
                .map(parts -> join(
                        parts.stream().map(Matches::users).toList(),
                        parts.stream().flatMap(part -> part.reached.stream()).min(Comparator.naturalOrder())));
    }

    @Override
    public List<UserProfile> read(Friends committed, Moment now) {
        return committed
                .usersByName
                .after(tenant, prefix, cursor)
                .limit(limit + 1L)
                .toList();
    }

    @Override
    public Step<Friends, Answer> begin(int partitions) {
        return Plan.readAll(partitions, this).map(parts -> join(parts, Optional.empty()));
    }

    /** The page ends at {@code reached} at the latest, since some partition has not looked further. */
    private Answer join(List<List<UserProfile>> parts, Optional<String> reached) {
        List<UserProfile> all = Pages.joined(parts, ListUsers::id).stream()
                .filter(one -> reached.isEmpty() || id(one).compareTo(reached.get()) <= 0)
                .toList();
        return Answer.done(out -> {
            out.list("users", all.stream().limit(limit).toList());
            Pages.write(out, Pages.next(all, limit, ListUsers::id).or(() -> reached));
        });
    }

    private static String id(UserProfile one) {
        return one.id().userId();
    }
}
