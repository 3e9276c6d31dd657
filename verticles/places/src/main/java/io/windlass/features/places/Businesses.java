package io.windlass.features.places;

import io.windlass.kernel.record.Records;
import io.windlass.kernel.table.NameIndex;
import io.windlass.kernel.table.TableSource;
import java.util.Optional;

/** The businesses of one partition and their spatial indexes. */
final class Businesses {
    final Records<Business.Id, Ownership> owners;
    final NameIndex<Ownership> byOwner;
    private final Records<Business.Id, Business> rows;
    private final Records<Business.Id, Profile.Row> profiles;
    private final Records<FurtherCategory.Key, FurtherCategory> categories;
    private final BusinessIndexes indexes;

    Businesses(TableSource source) {
        rows = Business.ROWS.in(source);
        profiles = Profile.ROWS.in(source);
        categories = FurtherCategory.ROWS.in(source);
        indexes = new BusinessIndexes(rows, categories);
        owners = Ownership.ROWS.in(source);
        byOwner = owners.namedBy(one -> one.id().tenant(), Ownership::sortKey);
    }

    Optional<String> owner(Business.Id id) {
        return owners.find(id).flatMap(Ownership::owner);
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

    Listing listing(Business business) {
        return new Listing(business, profile(business.id()).orElse(Profile.NONE));
    }

    /** Adds or replaces a business. Called by events only. */
    void put(Listing listing) {
        Business.Id id = listing.business().id();
        removeProfile(id);
        rows.put(listing.business());
        if (!listing.profile().equals(Profile.NONE)) {
            profiles.put(new Profile.Row(id, listing.profile()));
            FurtherCategory.of(listing).forEach(categories::put);
        }
    }

    /** Removes a business, which must exist. Called by events only. */
    void remove(Business.Id id) {
        removeProfile(id);
        owners.removeIfPresent(id);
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
