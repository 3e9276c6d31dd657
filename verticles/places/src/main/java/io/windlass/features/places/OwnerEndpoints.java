package io.windlass.features.places;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.record.EndUser;
import io.windlass.kernel.record.Pages;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;

/** The endpoints of the owners of businesses. */
final class OwnerEndpoints {
    static final Malformed NOT_OWNER = new Malformed(
            Malformed.FORBIDDEN,
            "business_id",
            "the user does not own this business; to add one, POST /v1/businesses without business_id");

    private static final String PATH = BusinessEndpoints.ALL_PATH + "/{business_id}/owner";

    static final List<Endpoint<Businesses>> ALL = List.of(
            RecordEndpoint.post(521, PATH, Endpoint.Scope.WRITE, "Sets or clears the end user who may edit a business")
                    .submits(
                            Ownership.class,
                            Ownership.class,
                            (wish, request) -> Read.good(new Ownership.SetOwner(wish, Optional.empty()))),
            RecordEndpoint.get(525, PATH, Endpoint.Scope.READ, "Reads the owner of a business")
                    .<Businesses, Business.Id>asks(
                            Business.Id.class,
                            Ownership.class,
                            (id, request) -> (state, now) -> Finding.found(
                                    state.rows().find(id).map(any -> new Ownership(id, state.owner(id))),
                                    PlacesRejection.BUSINESS_NOT_FOUND)),
            RecordEndpoint.get(
                            529,
                            EndUser.PATH + "/businesses",
                            Endpoint.Scope.READ,
                            "Lists the businesses that a user owns")
                    .<Businesses, ListOwned>reads(
                            ListOwned.class,
                            OwnedBusinesses.class,
                            (list, request) ->
                                    partitions -> list.page(partitions).map(Answer::done)),
            EndUser.<Businesses>erasure(
                    RecordEndpoint.post(
                            533,
                            EndUser.PATH + "/disown",
                            Endpoint.Scope.WRITE,
                            "Leaves a user's businesses without an owner"),
                    (user, request) -> partitions -> disown(user, partitions)),
            EndUser.<Businesses>erasure(
                    RecordEndpoint.post(
                            537,
                            EndUser.PATH + "/erase-businesses",
                            Endpoint.Scope.WRITE,
                            "Removes the businesses that a user has added, and disowns the others"),
                    (user, request) -> partitions -> erase(user, partitions)));

    private OwnerEndpoints() {}

    record OwnedBusinesses(
            @Property(value = "The businesses, by id.", max = 1_000)
            List<Business.Id> businesses,

            @Pages.Next Optional<String> nextCursor)
            implements RecordDocument {}

    record ListOwned(
            EndUser user,
            @Pages.Limit int limit,
            @Pages.Cursor Optional<String> cursor) implements RowLookup<Businesses, List<String>> {
        @Override
        public List<String> read(Businesses committed, Moment now) {
            String start = user.userId() + "\n";
            return committed
                    .byOwner
                    .after(user.tenant(), Optional.of(start), cursor.map(start::concat))
                    .limit(limit + 1L)
                    .map(one -> one.id().businessId())
                    .toList();
        }

        Plan.Step<Businesses, OwnedBusinesses> page(int partitions) {
            return Plan.readAll(partitions, this)
                    .map(parts -> Pages.joined(parts, id -> id))
                    .map(all -> new OwnedBusinesses(
                            all.stream()
                                    .limit(limit)
                                    .map(id -> new Business.Id(user.tenant(), id))
                                    .toList(),
                            Pages.next(all, limit, id -> id)));
        }
    }

    private static Plan.Step<Businesses, Answer> erase(EndUser user, int partitions) {
        return AddedBusinesses.Allowance.of(user, partitions)
                .then(added -> Plan.each(added.ids(), id -> OwnerWrite.takeBack(user, id)))
                .then(() -> disown(user, partitions));
    }

    private static Plan.Step<Businesses, Answer> disown(EndUser user, int partitions) {
        return new ListOwned(user, 100, Optional.empty())
                .page(partitions)
                .then(page -> page.businesses.isEmpty()
                        ? Plan.done(Plan.OK)
                        : Plan.each(
                                        page.businesses,
                                        id -> Plan.submit(
                                                id.route(),
                                                new Ownership.SetOwner(
                                                        new Ownership(id, Optional.empty()),
                                                        Optional.of(user.userId()))))
                                .then(() -> disown(user, partitions)));
    }
}
