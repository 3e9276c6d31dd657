package io.windlass.kernel.endpoint;

import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.field.Field;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The right that a route needs. Every port asks it before it serves a request. Immutable.
 *
 * @param number the number of the endpoint; 0 for a route that is none
 * @param fields the fields of its requests
 * @param isLook whether its requests change nothing
 */
public record Permission(AccessRules rules, Access access, int number, List<Field<?>> fields, boolean isLook) {
    /** The permission of a route that has no names and is closed to end users. */
    public static Permission of(String system, Scope scope) {
        return new Permission(AccessRules.of(system), scope, 0, List.of(), false);
    }

    /** The permission of an endpoint. */
    public static Permission of(AccessRules rules, Endpoint<?> endpoint) {
        return new Permission(
                rules,
                endpoint.access(),
                endpoint.number(),
                endpoint.fields(),
                endpoint.method() == Endpoint.Method.GET);
    }

    /** The reason why no request of {@code caller} is allowed; known before the body is read. */
    public Optional<String> refusal(Principal caller) {
        if (caller.user().isPresent() && !rules.users().containsKey(number)) {
            return Optional.of("the token of an end user is not valid for this route");
        }
        for (Scope scope : accessOf(caller).scopes()) {
            if (number == 0
                    ? caller.may(rules.system(), scope, "")
                    : (caller.maySome(rules.system(), scope) || hasParts(caller, scope))) {
                return Optional.empty();
            }
        }
        return Optional.of(
                lacks(caller, rules.system(), accessOf(caller).scopes().get(0), List.of()));
    }

    /** The reason why {@code request} is not allowed to its sender. */
    public Optional<String> refusal(Request request) {
        Principal caller = request.principal();
        Scope needed = accessOf(caller).of(request);
        if (caller.user().isPresent() && !isOwn(caller.user().get(), request)) {
            return Optional.of("the token is for the user " + caller.user().get() + " only");
        }
        for (Map.Entry<String, String> other : rules.others().entrySet()) {
            if (!caller.may(other.getValue(), needed, "")) {
                List<String> names = names(request, Set.of(other.getKey()));
                if (!names.isEmpty() && !caller.may(other.getValue(), needed, names)) {
                    return Optional.of(lacks(caller, other.getValue(), needed, names));
                }
            }
        }
        if (hasParts(caller, needed)) {
            return lackingPart(rules.parts().orElseThrow(), request);
        }
        return may(needed, request)
                ? Optional.empty()
                : Optional.of(lacks(caller, rules.system(), needed, names(request)));
    }

    private boolean hasParts(Principal caller, Scope needed) {
        return needed == Scope.READ
                && rules.parts().isPresent()
                && caller.grants().stream()
                        .anyMatch(grant -> grant.isPart() && grant.system().startsWith(rules.system() + ":"));
    }

    private Optional<String> lackingPart(AccessRules.Parts parts, Request request) {
        Principal caller = request.principal();
        List<String> cursors = names(request, Set.of(parts.cursorField()));
        List<String> others = names(
                request,
                rules.names().stream()
                        .filter(name -> !name.equals(parts.cursorField()))
                        .collect(Collectors.toSet()));
        for (String name : cursors) {
            if (!caller.may(parts.cursor(), Scope.READ, name)
                    && !(isLook && caller.may(parts.view(), Scope.READ, name))) {
                return Optional.of("the credentials lack " + parts.cursor() + " for " + name);
            }
        }
        return (cursors.isEmpty() && others.isEmpty() ? List.of("") : others)
                .stream()
                        .filter(name -> !caller.may(parts.view(), Scope.READ, name))
                        .findFirst()
                        .map(name -> "the credentials lack " + parts.view() + " for "
                                + (name.isEmpty() ? "all names" : name));
    }

    /** Whether {@code caller} may send every request, so that none has to be checked. */
    public boolean allowsAll(Principal caller) {
        for (Scope scope : access.scopes()) {
            if (!caller.may(rules.system(), scope, "")) {
                return false;
            }
            for (String other : rules.others().values()) {
                if (!caller.may(other, scope, "")) {
                    return false;
                }
            }
        }
        return caller.user().isEmpty();
    }

    /** Whether the sender of {@code request} may read everything that it names. */
    public boolean mayRead(Request request) {
        Principal caller = request.principal();
        return may(Scope.READ, request)
                && (caller.may(rules.system(), Scope.READ, "")
                        || names(request, rules.others().keySet()).stream()
                                .allMatch(name -> caller.may(rules.system(), Scope.READ, name)));
    }

    /** Whether a change by {@code request} belongs into the audit trail. */
    public boolean isAudited(Request request) {
        return access.of(request) == Scope.OPERATE || has(AccessRules.Rule.AUDITED);
    }

    /** The grant that is usually needed, such as {@code wallet:write}. */
    public String grant() {
        return new Grant(rules.system(), access.scopes().get(0), "").text();
    }

    private boolean may(Scope action, Request request) {
        Principal caller = request.principal();
        if (caller.may(rules.system(), action, "")) {
            return true;
        }
        return has(AccessRules.Rule.NAMELESS)
                ? caller.maySome(rules.system(), action)
                : caller.may(rules.system(), action, names(request));
    }

    private Access accessOf(Principal caller) {
        return caller.user().isPresent() && has(AccessRules.Rule.SELF_SERVICE) ? Scope.WRITE : access;
    }

    private boolean has(AccessRules.Rule rule) {
        return rules.endpoints().get(number) == rule;
    }

    private boolean isOwn(String user, Request request) {
        String field = rules.users().get(number);
        if (field == null || field.equals(AccessRules.ANY_USER)) {
            return field != null;
        }
        List<String> names = names(request, Set.of(field));
        return !names.isEmpty() && names.stream().allMatch(user::equals);
    }

    private List<String> names(Request request) {
        return has(AccessRules.Rule.UNPREFIXED) ? List.of() : names(request, rules.names());
    }

    private List<String> names(Request request, Set<String> wanted) {
        List<String> names = new ArrayList<>();
        for (Field<?> field : fields) {
            if (wanted.contains(field.name())) {
                request.find(field).ifPresent(value -> add(value, names));
            }
        }
        return names;
    }

    /** A value of another type counts as the empty name, which no prefix and no user matches. */
    private static void add(Object value, List<String> names) {
        switch (value) {
            case Optional<?> optional -> optional.ifPresent(present -> add(present, names));
            case Collection<?> values -> values.forEach(one -> add(one, names));
            case NameHolder named -> names.addAll(named.names());
            case String name -> names.add(name);
            case null, default -> names.add("");
        }
    }

    /** Explains which grant {@code caller} lacks for {@code action} on {@code names}. */
    public static String lacks(Principal caller, String system, Scope action, List<String> names) {
        String holder = caller.kind() == Principal.Kind.TOKEN ? "the token" : "the key";
        String grant = new Grant(system, action, "").text();
        if (caller.maySome(system, action)) {
            Optional<String> name = names.stream()
                    .filter(one -> !caller.may(system, action, one))
                    .findFirst();
            return holder
                    + " has "
                    + grant
                    + " with a prefix only, and "
                    + name.filter(one -> !one.isEmpty())
                            .map(one -> one + " does not begin with it")
                            .orElse("this request can reach other names");
        }
        String scope = (system.equals(Grant.KEYS) ? Scope.OPERATE : action).word();
        return holder
                + " does not have the scope "
                + scope
                + (system.equals(Grant.CLUSTER) ? "" : " or the grant " + grant);
    }
}
