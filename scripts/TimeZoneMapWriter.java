import com.github.luben.zstd.ZstdInputStream;
import java.awt.geom.Line2D;
import java.awt.geom.Rectangle2D;
import java.io.DataOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.zip.GZIPOutputStream;
import net.iakovlev.timeshape.proto.Geojson;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/** Reduces the boundaries of time zones to the quadtree that {@code TimeZoneMap} reads. */
final class TimeZoneMapWriter {
    /** Cells of 39 by 20 km at the equator, where a zone borders on the high seas. */
    private static final int COAST_DEPTH = 10;

    /** Cells of 10 by 5 km, between zones that show the same time. */
    private static final int ALIKE_DEPTH = 12;

    /** Cells of 1,200 by 600 m. */
    private static final int DEPTH_MAX = 15;

    private final List<String> zones = new ArrayList<>();
    private final Map<BitSet, Integer> leaves = new LinkedHashMap<>();
    private final Map<List<Integer>, Integer> branches = new LinkedHashMap<>();

    private record Edge(int zone, Line2D line) {}

    public static void main(String[] arguments) throws IOException {
        TimeZoneMapWriter map = new TimeZoneMapWriter();
        Rectangle2D world = new Rectangle2D.Double(-180, -90, 360, 180);
        map.node(world, 0, map.edges(), new Rectangle2D.Double(-400, 0, 1, 1), new BitSet());
        map.write(arguments[0]);
    }

    private List<Edge> edges() throws IOException {
        List<Edge> edges = new ArrayList<>();
        var packed = ClassLoader.getSystemResourceAsStream("data.tar.zstd");
        try (var files = new TarArchiveInputStream(new ZstdInputStream(packed))) {
            while (files.getNextEntry() != null) {
                Geojson.Feature feature = Geojson.Feature.parseFrom(files.readAllBytes());
                String zone = feature.getProperties(0).getValueString();
                if (!zone.startsWith("Etc/")) {
                    zones.add(zone);
                    Geojson.Geometry shape = feature.getGeometry();
                    (shape.hasPolygon()
                                    ? List.of(shape.getPolygon())
                                    : shape.getMultiPolygon().getCoordinatesList())
                            .forEach(one -> one.getCoordinatesList().forEach(r -> add(r, edges)));
                }
            }
        }
        return edges;
    }

    private void add(Geojson.LineString ring, List<Edge> edges) {
        for (int i = 0; i < ring.getCoordinatesCount(); i++) {
            var from = ring.getCoordinates(i);
            var to = ring.getCoordinates((i + 1) % ring.getCoordinatesCount());
            if (!from.equals(to)) {
                var line = new Line2D.Float(from.getLon(), from.getLat(), to.getLon(), to.getLat());
                edges.add(new Edge(zones.size() - 1, line));
            }
        }
    }

    /**
     * Returns the number of a cell's branch, or the complement of the number of its leaf.
     *
     * @param edges those that touch the parent
     * @param around the zones that contain the probe of the parent
     */
    private int node(
            Rectangle2D cell, int depth, List<Edge> edges, Rectangle2D parent, BitSet around) {
        Line2D way = new Line2D.Double(probeX(parent), probeY(parent), probeX(cell), probeY(cell));
        BitSet inside = (BitSet) around.clone();
        edges.stream().filter(e -> e.line.intersectsLine(way)).forEach(e -> inside.flip(e.zone));
        List<Edge> own = edges.stream().filter(edge -> edge.line.intersects(cell)).toList();
        BitSet all = (BitSet) inside.clone();
        own.forEach(edge -> all.set(edge.zone));
        if (own.isEmpty()
                || depth == DEPTH_MAX
                || (depth >= COAST_DEPTH && all.cardinality() == 1)
                || (depth >= ALIKE_DEPTH && areAlike(all))) {
            return ~leaves.computeIfAbsent(all, any -> leaves.size());
        }
        List<Integer> parts = new ArrayList<>();
        double width = cell.getWidth() / 2;
        double height = cell.getHeight() / 2;
        for (int part = 0; part < 4; part++) {
            double x = cell.getX() + part / 2 * width;
            double y = cell.getY() + part % 2 * height;
            var quarter = new Rectangle2D.Double(x, y, width, height);
            parts.add(node(quarter, depth + 1, own, cell, inside));
        }
        return parts.stream().allMatch(part -> part < 0 && part.equals(parts.get(0)))
                ? parts.get(0)
                : branches.computeIfAbsent(parts, any -> branches.size());
    }

    /** The probe is off the centre, because borders follow round degrees. */
    private static double probeX(Rectangle2D cell) {
        return cell.getX() + cell.getWidth() * Math.E / 5;
    }

    private static double probeY(Rectangle2D cell) {
        return cell.getY() + cell.getHeight() * Math.PI / 7;
    }

    private boolean areAlike(BitSet some) {
        return some.stream().mapToObj(zones::get).map(this::offsets).distinct().count() == 1;
    }

    private Object offsets(String zone) {
        try {
            var rules = ZoneId.of(zone).getRules();
            return List.of(
                    rules.getOffset(Instant.parse("2030-01-15T00:00:00Z")),
                    rules.getOffset(Instant.parse("2030-07-15T00:00:00Z")));
        } catch (java.time.DateTimeException unknownToThisJdk) {
            return zone;
        }
    }

    private void write(String file) throws IOException {
        try (var out = new DataOutputStream(new GZIPOutputStream(new FileOutputStream(file)))) {
            out.writeInt(leaves.size());
            for (BitSet leaf : leaves.keySet()) {
                out.writeUTF(leaf.stream().mapToObj(zones::get).collect(Collectors.joining(" ")));
            }
            out.writeInt(branches.size());
            for (List<Integer> parts : branches.keySet()) {
                for (int part : parts) {
                    out.writeInt(part);
                }
            }
        }
        System.out.println(leaves.size() + " leaves, " + branches.size() + " branches");
    }
}
