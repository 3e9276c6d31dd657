package io.windlass.features.payment.reconciliation;

import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The parameters of an upload that say how its file is read.
 *
 * @param parameters the query; unknown names are refused before
 */
record FileOptions(Map<String, String> parameters) {
    static final String DECIMAL_MARK = "decimal_mark";
    static final String AMOUNT_UNIT = "amount_unit";

    /** The names of all parameters of an upload. */
    static final List<String> NAMES = List.of(
            "date",
            "psp",
            "reference_column",
            "amount_column",
            "currency_column",
            "type_column",
            "status_column",
            "charge_types",
            "refund_types",
            "succeeded_statuses",
            "failed_statuses",
            "skipped",
            DECIMAL_MARK,
            AMOUNT_UNIT);

    static Read<FileOptions> of(Map<String, String> parameters) {
        if (!parameters.getOrDefault(DECIMAL_MARK, "point").matches("point|comma")) {
            return Read.bad(FieldType.INVALID_FIELD, DECIMAL_MARK, "decimal_mark must be point or comma");
        }
        return parameters.getOrDefault(AMOUNT_UNIT, "major").matches("major|minor")
                ? Read.good(new FileOptions(parameters))
                : Read.bad(FieldType.INVALID_FIELD, AMOUNT_UNIT, "amount_unit must be major or minor");
    }

    /**
     * The heading that the request gives for a role such as {@code amount}; empty text for none.
     */
    Optional<String> column(String role) {
        return Optional.ofNullable(parameters.get(role + "_column"));
    }

    /** The words of a list, in the form of {@link #word}. */
    Set<String> words(String name) {
        return Stream.of(parameters.getOrDefault(name, "").split(",", -1))
                .map(FileOptions::word)
                .filter(word -> !word.isEmpty())
                .collect(Collectors.toUnmodifiableSet());
    }

    /** A type or a status in lower case, with underscores for spaces. */
    static String word(String cell) {
        return cell.strip().toLowerCase(Locale.ROOT).replace(' ', '_');
    }

    Optional<Character> decimalMark() {
        return Optional.ofNullable(parameters.get(DECIMAL_MARK)).map(mark -> mark.equals("point") ? '.' : ',');
    }

    boolean isMinor() {
        return parameters.getOrDefault(AMOUNT_UNIT, "").equals("minor");
    }
}
