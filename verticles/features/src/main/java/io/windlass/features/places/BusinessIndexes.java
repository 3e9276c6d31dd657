package io.windlass.features.places;

import io.windlass.base.geo.Circle;
import io.windlass.base.geo.CircleSearch;
import io.windlass.base.geo.PointIndex;
import io.windlass.kernel.record.RecordFollower;
import io.windlass.kernel.record.Records;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The spatial indexes of a partition's committed businesses: one of each {@link IndexKind} per
 * tenant, and per category of that tenant.
 */
final class BusinessIndexes implements RecordFollower<Business> {
    private final Records<Business.Id, Business> rows;
    private final Map<Area, Map<IndexKind, PointIndex>> areas = new HashMap<>();

    /** The hash of the opening hours, indexed by row number. */
    private long[] hours = {};

    private final Openings openings = new Openings();
    private long memoryBytes;

    /**
     * Selects the businesses that an index covers.
     *
     * @param category the hash of the category, or 0 for all categories
     */
    record Area(int tenant, long category) {}

    BusinessIndexes(Records<Business.Id, Business> rows) {
        this.rows = rows;
        rows.follow(this);
    }

    @Override
    public void leaves(int row, Business business) {
        long geohash = business.details().place().geohash();
        forEachArea(business, index -> index.remove(geohash, row));
    }

    @Override
    public void enters(int row, Business business) {
        if (row >= hours.length) {
            hours = Arrays.copyOf(hours, Math.max(1_024, row + row / 2));
        }
        hours[row] = business.openingKey();
        long geohash = business.details().place().geohash();
        forEachArea(business, index -> index.add(geohash, row));
    }

    @Override
    public long memoryBytes() {
        return memoryBytes + (long) hours.length * Long.BYTES + openings.memoryBytes();
    }

    /**
     * Creates a search.
     *
     * @param openAtNanos if present, only businesses open at this time match
     */
    CircleSearch search(Area area, IndexKind kind, Circle circle, Optional<Long> openAtNanos) {
        PointIndex index = areas.containsKey(area) ? areas.get(area).get(kind) : kind.make();
        return new CircleSearch(index, circle, new Wanted(openAtNanos));
    }

    private interface Change {
        void apply(PointIndex index);
    }

    private void forEachArea(Business business, Change change) {
        int tenant = business.id().tenant();
        change(new Area(tenant, 0), change);
        if (business.categoryNumber() != 0) {
            change(new Area(tenant, business.categoryNumber()), change);
        }
    }

    private void change(Area area, Change change) {
        Map<IndexKind, PointIndex> indexes = areas.computeIfAbsent(area, unused -> make());
        for (PointIndex index : indexes.values()) {
            memoryBytes -= index.memoryBytes();
            change.apply(index);
            memoryBytes += index.memoryBytes();
        }
        if (indexes.values().stream().allMatch(index -> index.size() == 0)) {
            indexes.values().forEach(index -> memoryBytes -= index.memoryBytes());
            areas.remove(area);
        }
    }

    private Map<IndexKind, PointIndex> make() {
        Map<IndexKind, PointIndex> indexes = new EnumMap<>(IndexKind.class);
        for (IndexKind kind : IndexKind.values()) {
            indexes.put(kind, kind.make());
            memoryBytes += indexes.get(kind).memoryBytes();
        }
        return indexes;
    }

    private boolean isOpen(int row, long timeNanos) {
        return openings.at(timeNanos, hours[row], () -> rows.at(row)) == Opening.OPEN;
    }

    /** Filters businesses by opening hours, and orders equidistant ones by id. */
    private final class Wanted implements CircleSearch.Members {
        private final Optional<Long> openAtNanos;

        Wanted(Optional<Long> openAtNanos) {
            this.openAtNanos = openAtNanos;
        }

        @Override
        public boolean isEachWanted() {
            return openAtNanos.isEmpty();
        }

        @Override
        public boolean isWanted(int row) {
            return openAtNanos.isEmpty() || isOpen(row, openAtNanos.get());
        }

        @Override
        public int compare(int row, int other) {
            return id(row).compareTo(id(other));
        }

        private String id(int row) {
            return rows.at(row).id().businessId();
        }
    }
}
