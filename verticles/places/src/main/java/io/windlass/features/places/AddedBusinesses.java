package io.windlass.features.places;

import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.record.EndUser;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The businesses of one partition that an end user has added and still owns. They count against the user's limit. */
record AddedBusinesses(EndUser user, List<String> ids) {
    static final RecordTable<EndUser, AddedBusinesses> ROWS =
            RecordTable.of("added-businesses", EndUser.class, AddedBusinesses.class);

    AddedBusinesses with(String id) {
        return new AddedBusinesses(
                user, Stream.concat(ids.stream(), Stream.of(id)).toList());
    }

    AddedBusinesses keeping(Predicate<String> isKept) {
        return new AddedBusinesses(user, ids.stream().filter(isKept).toList());
    }

    /** The tenant's limit, and the businesses that a user has added. */
    record Allowance(int limit, List<String> ids) {
        /** Reads it from all partitions. */
        static Plan.Step<Businesses, Allowance> of(EndUser user, int partitions) {
            return Plan.readAll(partitions, new FindAllowance(user))
                    .map(parts -> new Allowance(
                            parts.get(0).limit,
                            parts.stream().flatMap(part -> part.ids.stream()).toList()));
        }
    }

    private record FindAllowance(EndUser user) implements RowLookup<Businesses, Allowance> {
        @Override
        public Allowance read(Businesses committed, Moment now) {
            return new Allowance(committed.settingsOf(user.tenant()).businessesPerUser(), committed.addedBy(user).ids);
        }
    }
}
