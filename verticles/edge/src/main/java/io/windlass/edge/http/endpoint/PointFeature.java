package io.windlass.edge.http.endpoint;

import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.answer.PartialWriter;
import java.util.List;

/** Shows a row with coordinates as a GeoJSON feature (RFC 7946), whose properties are the row. */
final class PointFeature implements PartialWriter {
    /** The members that a row needs, in the order of GeoJSON. */
    static final List<String> AXES = List.of("longitude", "latitude");

    private final Long[] position = {0L, 0L};
    private int places;
    private String id;

    private PointFeature() {}

    /** The feature of a row; its id is the row's first text. */
    static Document of(Document row) {
        PointFeature feature = new PointFeature();
        row.write(feature);
        return out -> {
            out.text("type", "Feature");
            if (feature.id != null) {
                out.text("id", feature.id);
            }
            out.object("geometry", feature::point);
            out.object("properties", row);
        };
    }

    private void point(DocumentWriter out) {
        out.text("type", "Point");
        out.decimals("coordinates", List.of(position), places);
    }

    @Override
    public void text(String name, String value) {
        id = id == null ? value : id;
    }

    @Override
    public void decimal(String name, long units, int places) {
        if (AXES.contains(name)) {
            position[AXES.indexOf(name)] = units;
            this.places = places;
        }
    }
}
