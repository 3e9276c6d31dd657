package io.windlass.server.imports.places;

import io.windlass.base.geo.Coordinates;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Joins the parts of a record's address.
 *
 * @param line the text of an address column, which may contain any of the other parts; empty if there is none
 */
record EntryAddress(Entry entry, String line) {
    private static final Pattern EAST_ASIAN_SCRIPT = Pattern.compile("[\\p{IsHan}\\p{IsHangul}]");

    /** The text that a missing id is derived from. It never changes, so that a file replaces its earlier imports. */
    String forId() {
        return AddressFormat.CENTRAL_EUROPEAN.join(field -> isInLine(field) ? "" : part(field));
    }

    /** The address in the order of the record's country, or else of the country at {@code place}. */
    String at(Coordinates place) {
        AddressFormat format = entry.first(BusinessField.COUNTRY)
                .flatMap(Countries::named)
                .map(AddressFormat::of)
                .or(() -> formatAt(place))
                .orElse(AddressFormat.CENTRAL_EUROPEAN);
        if (format != AddressFormat.EAST_ASIAN) {
            return format.join(this::missingPart);
        }
        // These scripts put no spaces between the parts.
        return EAST_ASIAN_SCRIPT.matcher(forId()).find()
                ? format.join(field -> field != BusinessField.STREET && line.contains(part(field)) ? "" : part(field))
                : AddressFormat.AMERICAN.join(this::missingPart);
    }

    private static Optional<AddressFormat> formatAt(Coordinates place) {
        List<AddressFormat> formats =
                Countries.at(place).map(AddressFormat::of).distinct().toList();
        return formats.size() == 1 ? Optional.of(formats.get(0)) : Optional.empty();
    }

    private String missingPart(BusinessField field) {
        String part = part(field);
        boolean isPresent = switch (field) {
            case CITY -> hasCity();
            // A line with its postcode is complete, and may abbreviate its state.
            case STATE ->
                isInLine(BusinessField.POSTCODE) || (isInLine(field) && (hasCity() || line.contains(", " + part)));
            default -> isInLine(field);
        };
        return isPresent ? "" : part;
    }

    /** Whether the line has the city, and not just a street that is named after it. */
    private boolean hasCity() {
        String city = part(BusinessField.CITY);
        return isInLine(BusinessField.CITY)
                && (isInLine(BusinessField.POSTCODE)
                        || (line + ",").contains(city + ",")
                        || line.contains(", " + city)
                        || line.endsWith(city + " " + part(BusinessField.STATE)));
    }

    private boolean isInLine(BusinessField field) {
        return field != BusinessField.STREET
                && entry.first(field)
                        .filter(text -> (" " + line.replace(',', ' ') + " ").contains(" " + text + " "))
                        .isPresent();
    }

    private String part(BusinessField field) {
        return field == BusinessField.STREET && !line.isEmpty()
                ? line
                : entry.first(field).orElse("");
    }
}
