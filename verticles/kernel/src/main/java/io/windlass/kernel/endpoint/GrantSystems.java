package io.windlass.kernel.endpoint;

import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The systems that grants can name.
 *
 * @param prefixed those whose grants take a prefix
 * @param parts the narrower grants within {@code read}, as {@code system:part}
 * @param example a valid grant, for error messages
 */
public record GrantSystems(List<String> names, List<String> prefixed, List<String> parts, String example) {
    /** Keys in the settings separate grants by {@code +} and lines by a comma. */
    private static final Pattern PREFIX = Pattern.compile("[^\\s\\p{Cntrl}+,*]{1,128}");

    private static final int PARTS_MAX = 3;

    /** Parses a grant or a scope; an error names {@code field}. */
    public Read<Grant> read(String field, String text) {
        String[] words = text.split(":", PARTS_MAX);
        Optional<Scope> action = Grant.scope(words[Math.min(1, words.length - 1)]);
        if (words.length == 1) {
            return action.isPresent()
                    ? Read.good(Grant.of(action.get()))
                    : bad(field, "a grant is system:action[:prefix], such as " + example);
        }
        if (!names.contains(words[0])) {
            return bad(field, "the system of a grant is one of " + String.join(", ", names));
        }
        boolean isPart = parts.contains(words[0] + ":" + words[1]);
        if (!isPart && (action.isEmpty() || action.get() == Scope.SCORE)) {
            return bad(
                    field, "the action of a grant is read, write or operate; narrower are " + String.join(", ", parts));
        }
        String system = isPart ? words[0] + ":" + words[1] : words[0];
        if (words.length < PARTS_MAX) {
            return Read.good(new Grant(system, action.orElse(Scope.READ), ""));
        }
        if (!prefixed.contains(words[0])) {
            return bad(field, "only grants of " + String.join(", ", prefixed) + " take a prefix");
        }
        return PREFIX.matcher(words[2]).matches()
                ? Read.good(new Grant(system, action.orElse(Scope.READ), words[2]))
                : bad(field, "a prefix has 1 to 128 characters, and no space, comma, + or *");
    }

    private static Read<Grant> bad(String field, String detail) {
        return Read.bad(FieldType.INVALID_FIELD, field, detail);
    }
}
