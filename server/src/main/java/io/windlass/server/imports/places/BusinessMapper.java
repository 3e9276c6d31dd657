package io.windlass.server.imports.places;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.windlass.base.geo.Coordinates;
import io.windlass.edge.json.JsonReader;
import io.windlass.features.places.PlacesFeature;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.Read;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Converts a record of a file to a business. A detail that the node would refuse is left out. */
final class BusinessMapper {
    private static final Pattern DECIMAL_COMMA = Pattern.compile("^[+-]?[0-9]{1,3},[0-9]+$");
    private static final Pattern OSM_ID = Pattern.compile("(node/|way/|relation/|[nwra])[0-9]+");
    private static final Pattern OFFSET_BEFORE_ZONE = Pattern.compile("^\\(?(GMT|UTC)\\S* (?=\\S+/)");
    private static final Pattern HOST = Pattern.compile("[\\p{L}\\p{N}-]+(\\.[\\p{L}\\p{N}-]+){1,9}([/?]\\S*)?");
    private static final List<String> ELEMENTS = List.of("node", "way", "relation");

    /** Values that stand where a category could, but tell how a place is drawn, or nothing. */
    private static final Set<String> NO_CATEGORY =
            Set.of("node", "way", "relation", "multipolygon", "place", "yes", "no");

    /** A list as Python, DuckDB or PostgreSQL writes it into a cell. */
    private static final Pattern LIST = Pattern.compile("^[\\[{]([^\\]}]*)[\\]}]$");

    private static final Pattern QUOTED = Pattern.compile("^(['\"])(.*)\\1$");
    private static final int CATEGORY_CHARS_MAX = 64;

    /** The node's own rules for the members of a business. */
    private static final Map<String, Field<?>> FIELDS =
            PlacesFeature.businessFields().stream().collect(Collectors.toMap(Field::name, field -> field));

    private final Entry entry;
    private final ColumnMap columns;
    private final JsonObject business = new JsonObject();
    private final Map<String, String> leftOut = new LinkedHashMap<>();

    /** The members as the node reads them. */
    private final Map<String, Object> accepted = new LinkedHashMap<>();

    private BusinessMapper(JsonObject record, ColumnMap columns) {
        this.entry = new Entry(record, columns);
        this.columns = columns;
    }

    /** Converts a GeoJSON feature, an element of OpenStreetMap, or any object or row. */
    static Item item(String where, JsonObject one, ColumnMap columns) {
        if (!"Feature".equals(one.getValue("type"))) {
            return new BusinessMapper(one, columns).convert(where, one, Optional.empty(), Optional.empty());
        }
        JsonObject properties = one.getValue("properties") instanceof JsonObject some ? some : new JsonObject();
        Optional<String> id = Optional.ofNullable(one.getValue("id")).map(Object::toString);
        return new BusinessMapper(properties, columns)
                .convert(where, one, id, Geometry.centre(one.getValue("geometry")));
    }

    private Item convert(String where, JsonObject source, Optional<String> featureId, Optional<double[]> place) {
        Optional<String> id = columns.isGiven(BusinessField.BUSINESS_ID)
                ? id()
                : id().or(() -> featureId).or(() -> entry.first(BusinessField.REFERENCE));
        Optional<String> name = entry.first(BusinessField.NAME);
        put("business_id", id);
        put("name", name);
        // GeoJSON has the longitude first (RFC 7946, section 3.1.1).
        putAxis(BusinessField.LATITUDE, place.map(point -> point[1]));
        putAxis(BusinessField.LONGITUDE, place.map(point -> point[0]));
        putCategories();
        putDetails();
        putMetadata();
        Item item = new Item(where, source, entry, Item.Kind.READ, "", business, leftOut);
        // Osmium's short ids, such as n7, are ordinary ones in a table.
        boolean isElement = id.filter(OSM_ID.asMatchPredicate())
                .filter(text -> place.isPresent() || text.contains("/"))
                .isPresent();
        if (name.isEmpty() && isElement) {
            return item.skipped("no name");
        }
        if (!business.containsKey("latitude") && entry.has("type", "way", "relation")) {
            return item.unreadable("no coordinates: ask Overpass for \"out center\"");
        }
        return BusinessField.NEEDED.stream()
                .map(BusinessField::word)
                .filter(member -> !business.containsKey(member))
                .findFirst()
                .map(member -> item.unreadable(leftOut.getOrDefault(member, member + " is required")))
                .orElse(item);
    }

    private void putAxis(BusinessField axis, Optional<Double> ofGeometry) {
        Optional<Object> ofColumn = entry.first(axis).map(BusinessMapper::degrees);
        put(axis.word(), ofGeometry.isEmpty() || columns.isGiven(axis) ? ofColumn : ofGeometry);
    }

    /** OpenStreetMap numbers nodes, ways and relations separately. */
    private Optional<String> id() {
        Optional<String> element = Stream.concat(entry.texts("type"), entry.texts("osmtype"))
                .filter(ELEMENTS::contains)
                .findFirst();
        return entry.first(BusinessField.BUSINESS_ID)
                .map(id ->
                        element.isPresent() && id.chars().allMatch(Character::isDigit) ? element.get() + "/" + id : id);
    }

    private static Stream<String> categories(String cell) {
        return Stream.of(LIST.matcher(cell).replaceFirst("$1").split("[,;|]", -1))
                .map(word -> QUOTED.matcher(word.strip()).replaceFirst("$2"));
    }

    private void putCategories() {
        Stream<String> main = entry.all(BusinessField.CATEGORY)
                .filter(word -> !NO_CATEGORY.contains(word))
                .limit(1);
        Stream<String> further = Stream.concat(entry.all(BusinessField.TAG), entry.all(BusinessField.CATEGORIES))
                .flatMap(BusinessMapper::categories)
                .filter(word -> !word.isEmpty() && !NO_CATEGORY.contains(word));
        for (String word : Stream.concat(main, further).distinct().toList()) {
            if (word.length() > CATEGORY_CHARS_MAX) {
                leftOut.put("categories", "a category must have at most " + CATEGORY_CHARS_MAX + " characters");
            } else if (business.containsKey("category")) {
                JsonArray kept = business.getJsonArray("categories", JsonArray.of(business.getValue("category")));
                put("categories", Optional.of(kept.copy().add(word)));
            } else {
                put("category", Optional.of(word));
            }
        }
    }

    private void putDetails() {
        boolean isClosed = entry.has("operatingstatus", "permanently_closed", "temporarily_closed")
                || entry.has("businessstatus", "CLOSED_PERMANENTLY", "CLOSED_TEMPORARILY")
                || entry.has("isopen", "0")
                || entry.has("isclosed", "true");
        putAddress();
        put("hours", isClosed ? Optional.of("closed") : EntryHours.of(entry, columns));
        put(
                "time_zone",
                entry.first(BusinessField.TIME_ZONE)
                        .map(text -> OFFSET_BEFORE_ZONE.matcher(text).replaceFirst("")));
        // A table guards a leading plus with an apostrophe.
        put("phone", entry.first(BusinessField.PHONE).map(text -> text.replaceFirst("^'", "")));
        put(
                "website",
                entry.first(BusinessField.WEBSITE)
                        .map(text -> HOST.matcher(text).matches() ? "http://" + text : text));
    }

    private void putMetadata() {
        columns.metadata()
                .forEach((name, column) -> entry.texts(column).findFirst().ifPresent(text -> addMetadata(name, text)));
        for (BusinessField field : List.of(BusinessField.EMAIL, BusinessField.RATING, BusinessField.REVIEW_COUNT)) {
            entry.first(field).ifPresent(text -> addMetadata(field.word(), text));
        }
        for (Object own : entry.at("metadata")) {
            if (own instanceof JsonObject members) {
                members.forEach(one -> addMetadata(one.getKey(), String.valueOf(one.getValue())));
            } else {
                put("metadata", Optional.of(own));
            }
        }
    }

    private void addMetadata(String name, String text) {
        put(
                "metadata",
                Optional.of(business.getJsonObject("metadata", new JsonObject())
                        .copy()
                        .put(name, text)));
    }

    /** Also derives a missing id, if the node would derive another one from this address. */
    private void putAddress() {
        if (!accepted.keySet().containsAll(List.of("name", "latitude", "longitude"))) {
            return;
        }
        long latitude = (Long) accepted.get("latitude");
        long longitude = (Long) accepted.get("longitude");
        String line = entry.first(BusinessField.ADDRESS).orElse("");
        String forId = new EntryAddress(entry, line).forId();
        put("address", Optional.of(forId).filter(text -> !text.isEmpty()));
        if (line.isEmpty()
                && !columns.isGiven(BusinessField.ADDRESS)
                && entry.first(BusinessField.STREET).isEmpty()) {
            line = entry.first(BusinessField.ADDRESS_LINE).orElse("");
        }
        String address = new EntryAddress(entry, line).at(new Coordinates((int) latitude, (int) longitude));
        if (address.equals(forId)) {
            return;
        }
        if (!business.containsKey("business_id")) {
            business.put(
                    "business_id", PlacesFeature.derivedId((String) accepted.get("name"), latitude, longitude, (String)
                            accepted.getOrDefault("address", "")));
        }
        put("address", Optional.of(address));
    }

    /** Sets a member if the node would take the value, and otherwise notes the node's reason. */
    private void put(String member, Optional<?> value) {
        if (value.isEmpty()) {
            return;
        }
        Read<?> read = JsonReader.read(
                        JsonObject.of(member, value.get()).toBuffer().getBytes())
                .then(raw -> FIELDS.get(member).read(raw.get(member)));
        if (read instanceof Read.Bad<?> bad) {
            leftOut.put(member, bad.why().detail());
        } else {
            business.put(member, value.get());
            Object taken = ((Read.Good<?>) read).value();
            accepted.put(member, taken instanceof Optional<?> optional ? optional.orElse(null) : taken);
        }
    }

    /** Parses a coordinate; invalid text stays as it is. */
    private static Object degrees(String raw) {
        // Word processors and some spreadsheets write the Unicode minus sign.
        String plain = raw.replace('\u2212', '-');
        String usual = DECIMAL_COMMA.matcher(plain).matches() ? plain.replace(',', '.') : plain;
        try {
            return new BigDecimal(usual);
        } catch (NumberFormatException notNumber) {
            return raw;
        }
    }
}
