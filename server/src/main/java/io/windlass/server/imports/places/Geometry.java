package io.windlass.server.imports.places;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reduces the geometries of GeoJSON to points. */
final class Geometry {
    /** In degrees. */
    private static final double HALF_CIRCLE = 180;

    private Geometry() {}

    /** The middle of a geometry: its longitude and latitude. */
    static Optional<double[]> centre(Object geometry) {
        List<double[]> places = new ArrayList<>();
        collect(geometry, places);
        if (places.isEmpty()) {
            return Optional.empty();
        }
        double[] middle = {middle(places, 0), middle(places, 1)};
        if (max(places, 0) - min(places, 0) > HALF_CIRCLE) {
            // The points span the antimeridian: shift western longitudes beyond 180 degrees.
            places.forEach(place -> place[0] += place[0] < 0 ? 2 * HALF_CIRCLE : 0);
            middle[0] = middle(places, 0);
            middle[0] -= middle[0] > HALF_CIRCLE ? 2 * HALF_CIRCLE : 0;
        }
        return Optional.of(middle);
    }

    private static void collect(Object coordinates, List<double[]> places) {
        if (coordinates instanceof JsonObject geometry) {
            collect(geometry.getValue("coordinates", geometry.getValue("geometries")), places);
        }
        if (!(coordinates instanceof JsonArray list)) {
            return;
        }
        if (list.size() >= 2
                && list.getValue(0) instanceof Number longitude
                && list.getValue(1) instanceof Number latitude) {
            places.add(new double[] {longitude.doubleValue(), latitude.doubleValue()});
        } else {
            list.forEach(one -> collect(one, places));
        }
    }

    private static double middle(List<double[]> places, int axis) {
        return (min(places, axis) + max(places, axis)) / 2;
    }

    private static double min(List<double[]> places, int axis) {
        return places.stream().mapToDouble(place -> place[axis]).min().orElseThrow();
    }

    private static double max(List<double[]> places, int axis) {
        return places.stream().mapToDouble(place -> place[axis]).max().orElseThrow();
    }
}
