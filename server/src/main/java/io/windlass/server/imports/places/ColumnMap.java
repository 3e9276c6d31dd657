package io.windlass.server.imports.places;

import io.windlass.base.csv.Row;
import io.windlass.server.imports.rows.UnclearFileException;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The columns of each field: those that {@code --map} gives, or else the usual ones. */
final class ColumnMap {
    private static final String METADATA = "metadata.";

    private final Map<String, String> given;
    private final Map<BusinessField, List<String>> names = new EnumMap<>(BusinessField.class);
    private final Map<String, String> metadata = new LinkedHashMap<>();

    /** Takes a column for each field; an empty one reads none. */
    ColumnMap(Map<String, String> given) throws UnclearFileException {
        this.given = given;
        List<String> taken = given.values().stream().map(BusinessField::letters).toList();
        for (BusinessField field : BusinessField.values()) {
            names.put(
                    field,
                    isGiven(field)
                            ? List.of(BusinessField.letters(given.get(field.word())))
                            : field.names().stream()
                                    .filter(name -> !taken.contains(name))
                                    .toList());
        }
        List<String> words = names.keySet().stream().map(BusinessField::word).toList();
        for (String field : given.keySet()) {
            if (field.startsWith(METADATA)) {
                metadata.put(field.substring(METADATA.length()), BusinessField.letters(given.get(field)));
            } else if (!words.contains(field)) {
                throw new UnclearFileException(
                        "--map has no field " + field + "; it has " + String.join(", ", words) + " and metadata.NAME");
            }
        }
    }

    boolean isGiven(BusinessField field) {
        return given.containsKey(field.word());
    }

    /** The columns of a field as {@link BusinessField#letters}, the preferred ones first. */
    List<String> names(BusinessField field) {
        return names.get(field);
    }

    /** The column of each further member of the metadata. */
    Map<String, String> metadata() {
        return metadata;
    }

    boolean has(Row heading, BusinessField field) {
        return heading.cells().stream().map(BusinessField::letters).anyMatch(names(field)::contains);
    }
}
