package io.windlass.base.geo;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.zip.GZIPInputStream;

/**
 * The time zones of the world's land and coasts. A region is a set of zones: one for most places,
 * and all that come into question near a border. Immutable.
 *
 * <p>{@code scripts/time-zones} writes the data, a quadtree whose equal branches are stored once:
 *
 * <pre>
 *   count i32 | each region: the names of its zones, separated by spaces
 *   count i32 | each branch: 4 i32 in geohash order, a branch or the complement of a region
 * </pre>
 *
 * <p>The last branch is the root.
 */
public final class TimeZoneMap {
    /** The map that comes with the server. */
    public static final TimeZoneMap WORLD = load();

    private static final int PARTS = 4;

    private final List<List<ZoneId>> regions = new ArrayList<>();
    private final int[] branches;

    private TimeZoneMap(DataInputStream in) throws IOException {
        Set<String> known = ZoneId.getAvailableZoneIds();
        for (int left = in.readInt(); left > 0; left--) {
            List<String> names = List.of(in.readUTF().split(" ", -1));
            regions.add(
                    known.containsAll(names) ? names.stream().map(ZoneId::of).toList() : List.of());
        }
        branches = new int[in.readInt() * PARTS];
        ByteBuffer.wrap(in.readAllBytes()).asIntBuffer().get(branches);
    }

    private static TimeZoneMap load() {
        try (InputStream in = new GZIPInputStream(TimeZoneMap.class.getResourceAsStream("time-zones.gz"))) {
            return new TimeZoneMap(new DataInputStream(in));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The number of the region of a place. It may differ in another version: never store it. */
    public int region(Coordinates place) {
        int node = branches.length / PARTS - 1;
        for (long bits = place.geohash(); node >= 0; bits <<= 2) {
            node = branches[node * PARTS + (int) (bits >>> (Long.SIZE - 2))];
        }
        return ~node;
    }

    /**
     * The zones of which a place is in one; none on the high seas, or if the JDK lacks the rules of
     * one of them.
     */
    public List<ZoneId> zones(Coordinates place) {
        return regions.get(region(place));
    }
}
