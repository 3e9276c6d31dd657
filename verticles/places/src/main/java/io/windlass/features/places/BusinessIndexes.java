package io.windlass.features.places;

import io.windlass.base.geo.Coordinates;
import io.windlass.features.places.geo.CircleSearch;
import io.windlass.features.places.geo.PointIndex;
import io.windlass.kernel.record.RecordFollower;
import io.windlass.kernel.record.Records;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The spatial indexes of a partition's committed businesses: one of each {@link IndexKind} per
 * tenant, and per category of that tenant. A member of an index is the number of a {@link Business}
 * row, or that of a {@link FurtherCategory} row plus {@link #FURTHER}.
 */
final class BusinessIndexes {
    private static final int FURTHER = 1 << 30;

    /** The objects that hold the indexes of an area. */
    private static final int AREA_BYTES = 200;

    private final Records<Business.Id, Business> rows;
    private final Records<FurtherCategory.Key, FurtherCategory> categories;
    private final Map<Area, Map<IndexKind, PointIndex>> areas = new HashMap<>();
    private final RowFacts ofRows = new RowFacts();
    private final RowFacts ofCategories = new RowFacts();
    private final Openings openings = new Openings();
    private long indexBytes;

    /**
     * Selects the businesses that an index covers.
     *
     * @param category the hash of the category, or 0 for all categories
     */
    record Area(int tenant, long category) {}

    /**
     * The conditions under which a business matches.
     *
     * @param isOpen whether it must be open at {@code timeNanos}
     * @param nameParts see {@link Names#parts}
     */
    record Filter(Area area, boolean isOpen, long timeNanos, List<String> nameParts) {}

    BusinessIndexes(Records<Business.Id, Business> rows, Records<FurtherCategory.Key, FurtherCategory> categories) {
        this.rows = rows;
        this.categories = categories;
        rows.follow(new RowFollower());
        categories.follow(new CategoryFollower());
    }

    PointIndex index(Area area, IndexKind kind) {
        return areas.containsKey(area) ? areas.get(area).get(kind) : kind.make();
    }

    /** The members that pass {@code filter}; some are missing if {@code effort} is exhausted. */
    CircleSearch.Members members(Filter filter, Effort effort) {
        return new Wanted(filter, effort);
    }

    private Business business(int member) {
        return rows.at(row(member));
    }

    /** The number of a member's {@link Business} row. */
    int row(int member) {
        return member < FURTHER ? member : rows.rows().numberOf(Business.ROWS.key(id(member)));
    }

    Business.Id id(int member) {
        return member < FURTHER
                ? rows.at(member).id()
                : categories.at(member - FURTHER).key().business();
    }

    Opening opening(int member, long timeNanos, Effort effort) {
        long key = facts(member).openingKey(member % FURTHER);
        return openings.at(timeNanos, key, () -> business(member), effort);
    }

    private RowFacts facts(int member) {
        return member < FURTHER ? ofRows : ofCategories;
    }

    private void change(Area area, Consumer<PointIndex> change) {
        Map<IndexKind, PointIndex> indexes = areas.computeIfAbsent(area, _ -> make());
        for (PointIndex index : indexes.values()) {
            indexBytes -= index.memoryBytes();
            change.accept(index);
            indexBytes += index.memoryBytes();
        }
        if (indexes.values().stream().allMatch(index -> index.size() == 0)) {
            indexes.values().forEach(index -> indexBytes -= index.memoryBytes());
            areas.remove(area);
        }
    }

    private Map<IndexKind, PointIndex> make() {
        Map<IndexKind, PointIndex> indexes = new EnumMap<>(IndexKind.class);
        for (IndexKind kind : IndexKind.values()) {
            indexes.put(kind, kind.make());
            indexBytes += indexes.get(kind).memoryBytes();
        }
        return indexes;
    }

    private final class RowFollower implements RecordFollower<Business> {
        @Override
        public void leaves(int row, Business business) {
            openings.forget(ofRows.openingKey(row));
            ofRows.leaves(row);
            long geohash = business.details().place().geohash();
            forEachArea(business, index -> index.remove(geohash, row));
        }

        @Override
        public void enters(int row, Business business) {
            Coordinates place = business.details().place();

            ofRows.enters(row, Openings.key(business.hoursNumber(), place));
            long geohash = place.geohash();
            forEachArea(business, index -> index.add(geohash, row));
        }

        @Override
        public long memoryBytes() {
            return indexBytes + (long) areas.size() * AREA_BYTES + ofRows.memoryBytes() + openings.memoryBytes();
        }

        private void forEachArea(Business business, Consumer<PointIndex> change) {
            int tenant = business.id().tenant();
            change(new Area(tenant, 0), change);
            if (business.categoryNumber() != 0) {
                change(new Area(tenant, business.categoryNumber()), change);
            }
        }
    }

    private final class CategoryFollower implements RecordFollower<FurtherCategory> {
        @Override
        public void leaves(int row, FurtherCategory category) {
            ofCategories.leaves(row);
            long geohash = Coordinates.ofPacked(category.place()).geohash();
            change(area(category), index -> index.remove(geohash, row + FURTHER));
        }

        @Override
        public void enters(int row, FurtherCategory category) {
            Coordinates place = Coordinates.ofPacked(category.place());
            long key = Openings.key(category.hoursNumber(), place);
            ofCategories.enters(row, key);
            change(area(category), index -> index.add(place.geohash(), row + FURTHER));
        }

        @Override
        public long memoryBytes() {
            return ofCategories.memoryBytes();
        }

        private Area area(FurtherCategory category) {
            return new Area(category.key().business().tenant(), category.key().categoryNumber());
        }
    }

    /** Filters businesses by name and opening hours, and orders equidistant ones by id. */
    private final class Wanted implements CircleSearch.Members {
        private final Filter filter;
        private final Effort effort;
        private final boolean isEachWanted;

        Wanted(Filter filter, Effort effort) {
            this.filter = filter;
            this.effort = effort;
            isEachWanted = !filter.isOpen && filter.nameParts.isEmpty();
        }

        @Override
        public boolean isEachWanted() {
            return isEachWanted;
        }

        @Override
        public boolean isWanted(int member) {
            if (isEachWanted || effort.isExhausted()) {
                // After that the results are void, and matches end the search soonest.
                return true;
            }
            return (filter.nameParts.isEmpty() || hasName(member))
                    && (!filter.isOpen || opening(member, filter.timeNanos, effort) == Opening.OPEN);
        }

        private boolean hasName(int member) {
            String name = facts(member).name(member % FURTHER);
            if (name == null) {
                if (!effort.allowsMore()) {
                    return false;
                }
                effort.spendOnName();
                name = Names.folded(business(member).details().name());
                facts(member).remember(member % FURTHER, name);
            }
            for (String part : filter.nameParts) {
                if (!name.contains(part)) {
                    return false;
                }
            }
            return true;
        }

        @Override
        public int compare(int member, int other) {
            return id(member).businessId().compareTo(id(other).businessId());
        }
    }
}
