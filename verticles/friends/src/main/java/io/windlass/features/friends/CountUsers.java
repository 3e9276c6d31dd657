package io.windlass.features.friends;

import io.windlass.features.friends.state.Friends;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.rule.Moment;

/** Counts the users of a tenant who have a profile. */
record CountUsers(@Tenant int tenant) implements RowLookup<Friends, Long> {
    record UserCount(
            @Property(value = "The number of users.", example = "4")
            long count) implements RecordDocument {}

    static Endpoint<Friends> endpoint() {
        return RecordEndpoint.get(461, "/v1/user-count", Endpoint.Scope.READ, "Counts the users who have a profile")
                .reads(CountUsers.class, UserCount.class, (asked, request) -> asked.plan());
    }

    private Plan<Friends> plan() {
        return partitions -> Plan.readAll(partitions, this)
                .map(parts -> Answer.done(
                        new UserCount(parts.stream().mapToLong(Long::longValue).sum())));
    }

    @Override
    public Long read(Friends committed, Moment now) {
        return committed.usersByName.count(tenant);
    }
}
