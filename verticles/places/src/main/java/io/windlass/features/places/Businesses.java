package io.windlass.features.places;

import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.record.EndUser;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.split.Fork;
import io.windlass.kernel.table.NameIndex;
import io.windlass.kernel.table.TableSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The businesses of one partition and their spatial indexes. */
final class Businesses {
    final Records<Integer, PlacesSettings> settings;
    final NameIndex<Ownership> byOwner;
    private final Records<Business.Id, Ownership> owners;
    private final Records<EndUser, AddedBusinesses> added;
    private final Records<Business.Id, Business> rows;
    private final Records<Business.Id, Profile.Row> profiles;
    private final Records<FurtherCategory.Key, FurtherCategory> categories;
    private final BusinessIndexes indexes;
    private final ListingRows stored;

    Businesses(TableSource source) {
        rows = Business.ROWS.in(source);
        profiles = Profile.ROWS.in(source);
        categories = FurtherCategory.ROWS.in(source);
        indexes = new BusinessIndexes(rows, categories);
        stored = new ListingRows(source);
        settings = PlacesSettings.ROWS.in(source);
        added = AddedBusinesses.ROWS.in(source);
        owners = Ownership.ROWS.in(source);
        byOwner = owners.namedBy(one -> one.id().tenant(), Ownership::sortKey);
    }

    Optional<String> owner(Business.Id id) {
        return owners.find(id).flatMap(Ownership::owner);
    }

    /** Sets or clears an owner. The business no longer counts for a former one. */
    void setOwner(Ownership next) {
        Business.Id id = next.id();
        owner(id)
                .filter(former -> !next.owner().equals(Optional.of(former)))
                .flatMap(former -> added.find(new EndUser(id.tenant(), former)))
                .ifPresent(row -> setAdded(row.keeping(other -> !other.equals(id.businessId()))));
        if (next.owner().isPresent()) {
            owners.put(next);
        } else {
            owners.removeIfPresent(id);
        }
    }

    PlacesSettings settingsOf(int tenant) {
        return settings.find(tenant).orElseGet(() -> new PlacesSettings(tenant, 0));
    }

    AddedBusinesses addedBy(EndUser user) {
        return added.find(user).orElseGet(() -> new AddedBusinesses(user, List.of()));
    }

    void setAdded(AddedBusinesses row) {
        if (row.ids().isEmpty()) {
            added.remove(row.user());
        } else {
            added.put(row);
        }
    }

    /** Each child of a split counts the businesses that it keeps. */
    void divideAdded(Fork fork) {
        List<AddedBusinesses> all = new ArrayList<>();
        added.forEach(all::add);
        all.forEach(row ->
                setAdded(row.keeping(id -> fork.owns(Route.whole(row.user().tenant(), id)))));
    }

    Records<Business.Id, Business> rows() {
        return rows;
    }

    BusinessIndexes indexes() {
        return indexes;
    }

    Optional<Listing> find(Business.Id id) {
        return rows.find(id).map(this::listing);
    }

    private Listing listing(Business business) {
        return new Listing(business, profile(business.id()).orElse(Profile.NONE));
    }

    /** See {@link Profile.Row}. */
    List<String> ownMembers(Business.Id id) {
        return profiles.find(id).map(Profile.Row::ownMembers).orElse(List.of());
    }

    /** The committed business that a member of an index stands for. */
    Listing listing(int member) {
        return stored.at(indexes.row(member));
    }

    /** Adds or replaces a business. Called by events only. */
    void put(Listing listing, List<String> ownMembers) {
        Business.Id id = listing.business().id();
        removeProfile(id);
        rows.put(listing.business());
        if (!listing.profile().equals(Profile.NONE)) {
            profiles.put(new Profile.Row(id, listing.profile(), ownMembers));
            FurtherCategory.of(listing).forEach(categories::put);
        }
    }

    /** Removes a business, which must exist. Called by events only. */
    void remove(Business.Id id) {
        removeProfile(id);
        setOwner(new Ownership(id, Optional.empty()));
        rows.remove(id);
    }

    private Optional<Profile> profile(Business.Id id) {
        return profiles.count() == 0 ? Optional.empty() : profiles.find(id).map(Profile.Row::profile);
    }

    private void removeProfile(Business.Id id) {
        Optional<Profile> profile = profile(id);
        if (profile.isPresent()) {
            FurtherCategory.of(new Listing(rows.find(id).orElseThrow(), profile.get()))
                    .forEach(further -> categories.remove(further.key()));
            profiles.remove(id);
        }
    }
}
