package io.windlass.features.friends;

import io.windlass.features.friends.state.Friends;
import io.windlass.features.friends.state.UserProfile;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.field.Result;
import io.windlass.kernel.field.Shapes;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.record.Pages;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.rule.Moment;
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

    static final Endpoint<Friends> ENDPOINT = RecordEndpoint.get(
                    413, "/v1/users", Endpoint.Scope.READ, "Lists the users who have a profile")
            .reads(ListUsers.class, PAGE, (list, request) -> Read.good(list));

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
        return Plan.readAll(partitions, this).map(this::join);
    }

    private Answer join(List<List<UserProfile>> parts) {
        List<UserProfile> all = Pages.joined(parts, ListUsers::id);
        return Answer.done(out -> {
            out.list("users", all.stream().limit(limit).toList());
            Pages.write(out, Pages.next(all, limit, ListUsers::id));
        });
    }

    private static String id(UserProfile one) {
        return one.id().userId();
    }
}
