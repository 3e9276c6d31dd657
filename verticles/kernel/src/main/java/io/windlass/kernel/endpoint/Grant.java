package io.windlass.kernel.endpoint;

import io.windlass.kernel.endpoint.Endpoint.Scope;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A right of an API key, written {@code system:action[:prefix]}. A scope such as {@code read} is
 * the grant of its action in every system.
 *
 * @param system one of the {@link GrantSystems}, or {@link #EVERY_SYSTEM}. It may be a part of a system's {@code read},
 *     which is written {@code system:part[:prefix]}
 * @param prefix the start of the names that the grant is for; empty for all names
 */
public record Grant(String system, Scope action, String prefix) {
    /** The system of a scope. */
    public static final String EVERY_SYSTEM = "";

    /** The system of keys and the audit trail. */
    public static final String KEYS = "keys";

    /** The system of the node's own routes. Only scopes reach it: no grant can name it. */
    public static final String CLUSTER = "cluster";

    /** The grant of {@code scope} in every system. */
    public static Grant of(Scope scope) {
        return new Grant(EVERY_SYSTEM, scope, "");
    }

    /** The scope with this word. */
    public static Optional<Scope> scope(String word) {
        return Stream.of(Scope.values())
                .filter(scope -> scope.word().equals(word))
                .findFirst();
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
        return system.isEmpty()
                || system.equals(target)
                || (target.startsWith(system) && target.startsWith(":", system.length()));
    }

    /** Whether it is a part of {@code read}. */
    boolean isPart() {
        return system.contains(":");
    }

    /** The text that {@link GrantSystems#read} parses. */
    public String text() {
        if (system.isEmpty()) {
            return action.word();
        }
        String word = (action == Scope.SCORE ? Scope.WRITE : action).word();
        return system + (isPart() ? "" : ":" + word) + (prefix.isEmpty() ? "" : ":" + prefix);
    }
}
