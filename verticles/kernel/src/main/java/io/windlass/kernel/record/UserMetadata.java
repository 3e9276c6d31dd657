package io.windlass.kernel.record;

import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Metadata that keys and an end user both write.
 *
 * @param ofUser the names of the members that only the user has written; all others are a key's
 */
public record UserMetadata(Map<String, String> members, List<String> ofUser) {
    private static final int MEMBERS_MAX = 16;

    /** Replaces the user's members by {@code wish}. Those of keys stay unless it has another value for them. */
    public Read<UserMetadata> replacedByUser(Map<String, String> wish, List<String> protectedNames) {
        Predicate<String> isProtected = name -> protectedNames.stream().anyMatch(name::equalsIgnoreCase);
        for (Map.Entry<String, String> member : wish.entrySet()) {
            String name = member.getKey();
            if (isProtected.test(name) && !member.getValue().equals(members.get(name))) {
                return Read.bad(
                        Malformed.FORBIDDEN,
                        "metadata",
                        "only an API key changes " + String.join(" and ", protectedNames) + ": leave them out");
            }
        }
        Map<String, String> after = new TreeMap<>(members);
        after.keySet().removeIf(name -> ofUser.contains(name) && !isProtected.test(name));
        List<String> own = wish.keySet().stream()
                .filter(name -> !after.containsKey(name))
                .sorted()
                .toList();
        after.putAll(wish);
        return after.size() > Math.max(MEMBERS_MAX, members.size())
                ? Read.bad(
                        FieldType.INVALID_FIELD,
                        "metadata",
                        "metadata has at most " + MEMBERS_MAX + " members, with those that an API key has written")
                : Read.good(new UserMetadata(after, own));
    }
}
