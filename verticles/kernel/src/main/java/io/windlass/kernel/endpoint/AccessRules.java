package io.windlass.kernel.endpoint;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Maps the endpoints of a feature to grants and end users. An endpoint that the rules do not
 * mention is closed to end users, and open to a grant with a prefix only if the request has a name.
 *
 * @param system the system in grants
 * @param names the fields whose values a prefix limits: texts, {@link NameHolder} values or lists
 *     of them
 * @param others further fields by the system whose grant their values need; they do not count as
 *     the name of a request
 * @param endpoints the rules of single endpoints, by number
 * @param users the field that must name an end user, by the number of an endpoint that is open to
 *     end users; {@link #ANY_USER} if the endpoint has none
 * @param parts the narrower grants that can stand in for {@code read}
 */
public record AccessRules(
        String system,
        Set<String> names,
        Map<String, String> others,
        Map<Integer, Rule> endpoints,
        Map<Integer, String> users,
        Optional<Parts> parts) {
    /** Opens an endpoint to every end user. */
    public static final String ANY_USER = "";

    /**
     * Two parts of {@code read}, for a system in which reading also moves a cursor.
     *
     * @param view is enough for every name, except for that of a cursor in a request that changes something
     * @param cursor is enough for the name in {@code cursorField}, and for no other
     */
    public record Parts(String view, String cursor, String cursorField) {}

    /** The rules that single endpoints can have. */
    public enum Rule {
        /** It shows nothing of any name, so a grant with any prefix is enough. */
        NAMELESS,
        /** It reaches names that the request does not hold, so the grant must have no prefix. */
        UNPREFIXED,
        /** It is recorded in the audit trail, as every change under {@code operate} is. */
        AUDITED,
        /** An end user needs only {@code write} for it, whatever a key needs. */
        SELF_SERVICE
    }

    /** The rules of a system whose prefix limits the values of the fields {@code names}. */
    public static AccessRules of(String system, String... names) {
        return new AccessRules(system, Set.of(names), Map.of(), Map.of(), Map.of(), Optional.empty());
    }

    public AccessRules with(Parts narrower) {
        return new AccessRules(system, names, others, endpoints, users, Optional.of(narrower));
    }

    /** Returns a copy in which the value of {@code field} needs a grant of {@code otherSystem}. */
    public AccessRules needing(String otherSystem, String field) {
        return new AccessRules(system, names, with(others, otherSystem, field), endpoints, users, parts);
    }

    /** Returns a copy with a rule for the endpoints with these numbers. */
    public AccessRules with(Rule rule, Integer... numbers) {
        return new AccessRules(system, names, others, with(endpoints, rule, numbers), users, parts);
    }

    /** Returns a copy in which the end user that {@code field} names may call these endpoints. */
    public AccessRules forUser(String field, Integer... numbers) {
        return new AccessRules(system, names, others, endpoints, with(users, field, numbers), parts);
    }

    @SafeVarargs
    private static <K, V> Map<K, V> with(Map<K, V> map, V value, K... keys) {
        Map<K, V> more = new LinkedHashMap<>(map);
        for (K key : keys) {
            more.put(key, value);
        }
        return Collections.unmodifiableMap(more);
    }
}
