package io.windlass.server.imports.places;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Converts the records of a file to businesses. */
final class BusinessMapper {
    private static final Pattern DECIMAL_COMMA = Pattern.compile("^[+-]?[0-9]{1,3},[0-9]+$");

    /** In degrees. */
    private static final double HALF_CIRCLE = 180;

    private BusinessMapper() {}

    /** Converts a GeoJSON feature, or an object with its own field names, to a business. */
    static Item item(String where, JsonObject one) {
        if (!"Feature".equals(one.getValue("type"))) {
            return Item.read(where, of(one));
        }
        Optional<double[]> place = centre(one.getValue("geometry"));
        if (place.isEmpty()) {
            return Item.unreadable(where, "no coordinates");
        }
        JsonObject properties =
                one.getValue("properties") instanceof JsonObject some ? some : new JsonObject();
        JsonObject business = of(properties);
        if (one.getValue("id") != null && !business.containsKey("business_id")) {
            business.put("business_id", one.getValue("id").toString());
        }
        // GeoJSON has the longitude first (RFC 7946, section 3.1.1).
        business.put("longitude", place.get()[0]).put("latitude", place.get()[1]);
        return Item.read(where, business);
    }

    /** Renames the known fields to the node's names; of two synonyms, the preferred one wins. */
    static JsonObject of(JsonObject properties) {
        Map<BusinessField, String> names = new EnumMap<>(BusinessField.class);
        for (String name : properties.fieldNames()) {
            Optional<BusinessField> member = BusinessField.named(name);
            if (member.isPresent() && properties.getValue(name) != null) {
                names.merge(
                        member.get(),
                        name,
                        (one, other) ->
                                member.get().rank(other) < member.get().rank(one) ? other : one);
            }
        }
        JsonObject business = new JsonObject();
        names.forEach(
                (member, name) ->
                        business.put(member.word(), value(member, properties.getValue(name))));
        return business;
    }

    private static Object value(BusinessField member, Object raw) {
        if (member.isDegrees()) {
            return degrees(raw);
        }
        boolean isHours = member == BusinessField.HOURS && raw instanceof JsonObject;
        return isHours ? raw : raw.toString().strip();
    }

    /** Parses a coordinate; invalid text is left for the node to report. */
    private static Object degrees(Object raw) {
        String text = raw.toString().strip();
        // Word processors and some spreadsheets write the Unicode minus sign.
        String plain = text.replace('\u2212', '-');
        String usual = DECIMAL_COMMA.matcher(plain).matches() ? plain.replace(',', '.') : plain;
        try {
            return new BigDecimal(usual);
        } catch (NumberFormatException notNumber) {
            return raw;
        }
    }

    /** The middle of a geometry: its longitude and latitude. */
    private static Optional<double[]> centre(Object geometry) {
        List<double[]> places = new ArrayList<>();
        if (geometry instanceof JsonObject object) {
            collect(object.getValue("coordinates"), places);
        }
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
