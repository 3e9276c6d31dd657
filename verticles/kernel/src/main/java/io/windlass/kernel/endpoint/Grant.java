package io.windlass.kernel.endpoint;

import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A right of an API key, written {@code system:action[:prefix]}. A scope such as {@code read} is
 * the grant of its action in every system.
 *
 * @param system one of {@link #SYSTEMS}, or {@link #EVERY_SYSTEM}
 * @param prefix the start of the names that the grant is for; empty for all names
 */
public record Grant(String system, Scope action, String prefix) {
    /** The system of a scope. */
    public static final String EVERY_SYSTEM = "";

    /** The system of keys and the audit trail. */
    public static final String KEYS = "keys";

    /** The system of accounts and transfers. */
    public static final String WALLET = "wallet";

    /** The systems that grants can name. */
    public static final List<String> SYSTEMS = List.of(
            WALLET,
            "payments",
            "hotel",
            "leaderboards",
            "friends",
            "places",
            "queue",
            "metrics",
            "alerts",
            "webhooks",
            "users",
            KEYS);

    /** The systems whose grants take a prefix. */
    public static final List<String> PREFIXED = List.of("wallet", "hotel", "leaderboards", "queue");

    /** Keys in the settings separate grants by {@code +} and lines by a comma. */
    private static final Pattern PREFIX = Pattern.compile("[^\\s\\p{Cntrl}+,*]{1,128}");

    private static final int PARTS_MAX = 3;

    /** The grant of {@code scope} in every system. */
    public static Grant of(Scope scope) {
        return new Grant(EVERY_SYSTEM, scope, "");
    }

    /** Parses a grant or a scope; an error names {@code field}. */
    public static Read<Grant> read(String field, String text) {
        String[] parts = text.split(":", PARTS_MAX);
        Optional<Scope> action = scope(parts[Math.min(1, parts.length - 1)]);
        if (parts.length == 1) {
            return action.isPresent()
                    ? Read.good(of(action.get()))
                    : bad(field, "a grant is system:action[:prefix], such as metrics:read");
        }
        if (!SYSTEMS.contains(parts[0])) {
            return bad(field, "the system of a grant is one of " + String.join(", ", SYSTEMS));
        }
        if (action.isEmpty() || action.get() == Scope.SCORE) {
            return bad(field, "the action of a grant is read, write or operate");
        }
        if (parts.length < PARTS_MAX) {
            return Read.good(new Grant(parts[0], action.get(), ""));
        }
        if (!PREFIXED.contains(parts[0])) {
            return bad(field, "only grants of " + String.join(", ", PREFIXED) + " take a prefix");
        }
        return PREFIX.matcher(parts[2]).matches()
                ? Read.good(new Grant(parts[0], action.get(), parts[2]))
                : bad(field, "a prefix has 1 to 128 characters, and no space, comma, + or *");
    }

    /** The scope with this word. */
    public static Optional<Scope> scope(String word) {
        return Stream.of(Scope.values())
                .filter(scope -> scope.word().equals(word))
                .findFirst();
    }

    private static Read<Grant> bad(String field, String detail) {
        return Read.bad(FieldType.INVALID_FIELD, field, detail);
    }

    /**
     * Whether this grant allows {@code needed} on some names of {@code target}. Writing includes
     * reporting scores. Keys are administration: {@code operate} has all their actions, and the
     * other scopes have none.
     */
    public boolean allows(String target, Scope needed) {
        if (target.equals(KEYS)) {
            return action == Scope.OPERATE ? isFor(target) : system.equals(KEYS) && action == needed;
        }
        return isFor(target) && includes(needed);
    }

    /** Whether this grant's action includes {@code needed}. */
    public boolean includes(Scope needed) {
        return action == needed || (action == Scope.WRITE && needed == Scope.SCORE);
    }

    /** Whether this grant allows everything that {@code other} does. */
    public boolean covers(Grant other) {
        return allows(other.system, other.action) && other.prefix.startsWith(prefix);
    }

    private boolean isFor(String target) {
        return system.isEmpty() || system.equals(target);
    }

    /** The text that {@link #read} parses. */
    public String text() {
        if (system.isEmpty()) {
            return action.word();
        }
        String word = (action == Scope.SCORE ? Scope.WRITE : action).word();
        return system + ":" + word + (prefix.isEmpty() ? "" : ":" + prefix);
    }
}
