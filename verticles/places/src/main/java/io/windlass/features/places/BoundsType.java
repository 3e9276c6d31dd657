package io.windlass.features.places;

import io.windlass.base.geo.Coordinates;
import io.windlass.features.places.geo.Rectangle;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.PlainText;
import io.windlass.kernel.field.Read;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;

/**
 * A rectangle as GeoJSON and map libraries write it: {@code west,south,east,north}. A map that has
 * been dragged around the globe has longitudes beyond 180 degrees.
 */
final class BoundsType implements FieldType<String> {
    private static final int EDGES = 4;
    private static final int PLACES = 7;
    private static final int CHARS_MAX = 200;
    private static final BigDecimal DEGREES_MAX = BigDecimal.valueOf(100_000);
    private static final long POLE = (long) Coordinates.LATITUDE_MAX * Coordinates.UNITS_PER_DEGREE;
    private static final long HALF = 2 * POLE;

    @Override
    public Read<String> read(String name, Object raw) {
        return raw instanceof String text
                        && text.length() <= CHARS_MAX
                        && parse(text).isPresent()
                ? Read.good(text)
                : Read.bad(INVALID_FIELD, name, name + " must be west,south,east,north in degrees");
    }

    /** The rectangle; empty if {@code text} is none. */
    static Optional<Rectangle> parse(String text) {
        List<String> words = List.of(text.split(",", -1));
        List<Long> edges = words.stream().flatMap(word -> units(word).stream()).toList();
        if (words.size() != EDGES || edges.size() != EDGES) {
            return Optional.empty();
        }
        long south = edges.get(1);
        long north = edges.get(3);
        if (south < -POLE || south > north || north > POLE) {
            return Optional.empty();
        }
        boolean isAround = edges.get(2) - edges.get(0) >= 2 * HALF;
        return Optional.of(Rectangle.of(
                new Coordinates((int) south, (int) (isAround ? -HALF : wrap(edges.get(0)))),
                new Coordinates((int) north, (int) (isAround ? HALF : wrap(edges.get(2))))));
    }

    private static long wrap(long longitude) {
        return Math.floorMod(longitude + HALF, 2 * HALF) - HALF;
    }

    private static Optional<Long> units(String word) {
        return Optional.of(PlainText.raw(word.strip()))
                .filter(Number.class::isInstance)
                .map(number -> new BigDecimal(number.toString()))
                .filter(degrees -> degrees.abs().compareTo(DEGREES_MAX) <= 0)
                .map(degrees -> degrees.setScale(PLACES, RoundingMode.HALF_EVEN))
                .map(degrees -> degrees.unscaledValue().longValueExact());
    }

    @Override
    public Document schema() {
        return out -> {
            out.text("type", "string");
            out.number("maxLength", CHARS_MAX);
        };
    }
}
