package io.windlass.server.imports.places;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Converts a record of a file to a business. A detail that the node would refuse is left out. */
final class BusinessMapper {
    private static final Pattern DECIMAL_COMMA = Pattern.compile("^[+-]?[0-9]{1,3},[0-9]+$");
    private static final Pattern OSM_ID = Pattern.compile("(node/|way/|relation/|[nwra])[0-9]+");
    private static final Pattern URL = Pattern.compile("https?://\\S+");
    private static final Pattern HOST = Pattern.compile("[\\p{L}\\p{N}-]+(\\.[\\p{L}\\p{N}-]+){1,9}([/?]\\S*)?");
    private static final List<String> ELEMENTS = List.of("node", "way", "relation");

    /** Values that stand where a category could, but tell how a place is drawn, or nothing. */
    private static final Set<String> NO_CATEGORY =
            Set.of("node", "way", "relation", "multipolygon", "place", "yes", "no");

    private static final int CATEGORIES_MAX = 10;
    private static final int CATEGORY_CHARS_MAX = 64;
    private static final int PHONE_CHARS_MAX = 100;
    private static final int ADDRESS_CHARS_MAX = 300;
    private static final int TEXT_CHARS_MAX = 500;

    private final Entry entry;
    private final JsonObject business = new JsonObject();
    private final List<String> leftOut = new ArrayList<>();

    private BusinessMapper(JsonObject record) {
        entry = new Entry(record);
    }

    /** Converts a GeoJSON feature, an element of OpenStreetMap, or any object or row. */
    static Item item(String where, JsonObject one) {
        if (!"Feature".equals(one.getValue("type"))) {
            return new BusinessMapper(one).item(where, Optional.empty(), Optional.empty());
        }
        Optional<double[]> place = Geometry.centre(one.getValue("geometry"));
        if (place.isEmpty()) {
            return Item.unreadable(where, "no coordinates");
        }
        JsonObject properties = one.getValue("properties") instanceof JsonObject some ? some : new JsonObject();
        Optional<String> id = Optional.ofNullable(one.getValue("id")).map(Object::toString);
        return new BusinessMapper(properties).item(where, id, place);
    }

    private Item item(String where, Optional<String> featureId, Optional<double[]> place) {
        Optional<String> id = id().or(() -> featureId).or(() -> entry.first(BusinessField.REFERENCE));
        // Google's name is the path of the resource.
        Optional<String> name = entry.texts("displaynametext").findFirst().or(() -> entry.first(BusinessField.NAME));
        // Osmium's short ids, such as n7, are ordinary ones in a table.
        boolean isElement = id.filter(OSM_ID.asMatchPredicate())
                .filter(text -> place.isPresent() || text.contains("/"))
                .isPresent();
        if (name.isEmpty() && isElement) {
            return Item.skipped(where, "no name");
        }
        id.ifPresent(text -> business.put("business_id", text));
        name.ifPresent(text -> business.put("name", text));
        for (BusinessField axis : List.of(BusinessField.LATITUDE, BusinessField.LONGITUDE)) {
            entry.first(axis).ifPresent(text -> business.put(axis.word(), degrees(text)));
        }
        // GeoJSON has the longitude first (RFC 7946, section 3.1.1).
        place.ifPresent(point -> business.put("longitude", point[0]).put("latitude", point[1]));
        if (!business.containsKey("latitude") && entry.has("type", "way", "relation")) {
            return Item.unreadable(where, "no coordinates: ask Overpass for \"out center\"");
        }
        putCategories();
        putDetails();
        return Item.read(where, business, leftOut);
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

    private void putCategories() {
        Stream<String> main = entry.all(BusinessField.CATEGORY)
                .filter(word -> !NO_CATEGORY.contains(word))
                .limit(1);
        Stream<String> further = Stream.concat(entry.all(BusinessField.TAG), entry.all(BusinessField.CATEGORIES))
                .flatMap(words -> Stream.of(words.split("[,;|]", -1)))
                .map(String::strip)
                .filter(word -> !word.isEmpty() && !NO_CATEGORY.contains(word));
        List<String> all = Stream.concat(main, further).distinct().toList();
        List<String> kept = all.stream()
                .filter(word -> word.length() <= CATEGORY_CHARS_MAX)
                .limit(CATEGORIES_MAX)
                .toList();
        if (kept.size() < all.size()) {
            leftOut.add("some categories");
        }
        kept.stream().findFirst().ifPresent(first -> business.put("category", first));
        if (kept.size() > 1) {
            business.put("categories", new JsonArray(kept));
        }
    }

    private void putDetails() {
        boolean isClosed = entry.has("operatingstatus", "permanently_closed", "temporarily_closed")
                || entry.has("businessstatus", "CLOSED_PERMANENTLY", "CLOSED_TEMPORARILY")
                || entry.has("isopen", "0")
                || entry.has("isclosed", "true");
        put("address", address(), ADDRESS_CHARS_MAX);
        put("hours", isClosed ? Optional.of("closed") : EntryHours.of(entry), TEXT_CHARS_MAX);
        put("time_zone", entry.first(BusinessField.TIME_ZONE), TEXT_CHARS_MAX);
        // A table guards a leading plus with an apostrophe.
        put("phone", entry.first(BusinessField.PHONE).map(text -> text.replaceFirst("^'", "")), PHONE_CHARS_MAX);
        put("website", entry.first(BusinessField.WEBSITE).flatMap(this::url), TEXT_CHARS_MAX);
        JsonObject metadata = new JsonObject();
        for (BusinessField field : List.of(BusinessField.EMAIL, BusinessField.RATING, BusinessField.REVIEW_COUNT)) {
            fitting(field.word(), entry.first(field), TEXT_CHARS_MAX)
                    .ifPresent(text -> metadata.put(field.word(), text));
        }
        for (Object own : entry.at("metadata")) {
            if (own instanceof JsonObject members) {
                members.forEach(one -> metadata.put(one.getKey(), String.valueOf(one.getValue())));
            }
        }
        if (!metadata.isEmpty()) {
            business.put("metadata", metadata);
        }
    }

    /** Joins the parts in the order street, house number, postcode, city. */
    private Optional<String> address() {
        String line = entry.first(BusinessField.ADDRESS)
                .or(() -> entry.first(BusinessField.STREET))
                .orElse("");
        String number = missing(line, BusinessField.HOUSE_NUMBER);
        String town = missing(line, BusinessField.POSTCODE) + " " + missing(line, BusinessField.CITY);
        return Optional.of(Stream.of(line + " " + number, town)
                        .map(String::strip)
                        .filter(part -> !part.isEmpty())
                        .collect(Collectors.joining(", ")))
                .filter(address -> !address.isEmpty());
    }

    /** A part of the address, unless the field for the whole address has it already. */
    private String missing(String line, BusinessField part) {
        String words = " " + line.replace(',', ' ') + " ";
        boolean isWhole = entry.first(BusinessField.ADDRESS).isPresent();
        return entry.first(part)
                .filter(text -> !isWhole || !words.contains(" " + text + " "))
                .orElse("");
    }

    private Optional<String> url(String text) {
        if (URL.matcher(text).matches()) {
            return Optional.of(text);
        }
        if (HOST.matcher(text).matches()) {
            return Optional.of("http://" + text);
        }
        leftOut.add("website");
        return Optional.empty();
    }

    private void put(String member, Optional<String> value, int charsMax) {
        fitting(member, value, charsMax).ifPresent(text -> business.put(member, text));
    }

    private Optional<String> fitting(String member, Optional<String> value, int charsMax) {
        if (value.isPresent() && value.get().length() > charsMax) {
            leftOut.add(member);
            return Optional.empty();
        }
        return value.filter(text -> !text.isEmpty());
    }

    /** Parses a coordinate; invalid text is left for the node to report. */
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
