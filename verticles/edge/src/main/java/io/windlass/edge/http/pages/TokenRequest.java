package io.windlass.edge.http.pages;

import io.vertx.core.http.HttpServerRequest;
import io.windlass.edge.access.AllowedPaths;
import io.windlass.edge.access.Callers;
import io.windlass.edge.access.PageToken;
import io.windlass.edge.http.handler.BodyCollector;
import io.windlass.edge.request.QueryString;
import io.windlass.edge.request.RequestReader;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.endpoint.Grant;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.FieldTypes;
import io.windlass.kernel.field.Read;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Reads the parameters of {@code POST /v1/tokens}. */
final class TokenRequest {
    private static final int SECONDS = 600;
    private static final int PATHS_MAX = 16;
    private static final Set<String> PARAMETERS = Set.of("path", "user", "scope", "seconds");

    private static final FieldType<Long> LIFETIME = FieldTypes.digits(1, Callers.TOKEN_SECONDS_MAX);
    private static final Pattern PLACE = Pattern.compile("/[!-~]{1,500}");

    /** A token never gets the rights of an operator. A {@code +} in a query arrives as a space. */
    private static final Pattern SCOPES = Pattern.compile("(read|write|score)([ +,](read|write|score)){0,2}");

    private TokenRequest() {}

    /** The token that {@code key} asks for, or the reason why it cannot have it. */
    static Read<PageToken> read(HttpServerRequest request, Principal key, long nowMillis) {
        if (key.kind() != Principal.Kind.KEY) {
            return Read.bad(
                    Malformed.FORBIDDEN,
                    "",
                    "a token has a part of a key's rights: send the header Authorization:" + " Bearer KEY");
        }
        if (BodyCollector.announcedBytes(request) > "{}".length()) {
            return invalid("", "the parameters of a token go into the query, not into the body");
        }
        Optional<Malformed> unknown = unknown(request);
        if (unknown.isPresent()) {
            return new Read.Bad<>(unknown.get());
        }
        Read<Long> lifetime = LIFETIME.read("seconds", request.getParam("seconds", Integer.toString(SECONDS)));
        List<String> paths = request.params().getAll("path");
        Optional<String> user = Optional.ofNullable(request.getParam("user"));
        if (!(lifetime instanceof Read.Good<Long> seconds)) {
            return invalid("seconds", "seconds must be a number from 1 to " + Callers.TOKEN_SECONDS_MAX);
        }
        if ((paths.isEmpty() && user.isEmpty()) || paths.size() > PATHS_MAX) {
            return invalid("path", "path must be given 1 to " + PATHS_MAX + " times, unless user is");
        }
        if (!paths.stream().allMatch(path -> PLACE.matcher(path).matches())) {
            return invalid("path", "path must start with / and be percent-encoded");
        }
        if (user.isPresent()
                && FieldTypes.name(FieldType.INVALID_FIELD).read("user", user.get()) instanceof Read.Bad<String> bad) {
            return new Read.Bad<>(bad.why());
        }
        long end = Math.min(nowMillis / 1_000 + seconds.value(), key.expiresAtMillis() / 1_000);
        return scopes(request, key, user.isPresent())
                .then(scopes -> Read.good(
                        new PageToken(key.keyId(), end, scopes, new AllowedPaths(List.copyOf(paths)), user, 0)));
    }

    /**
     * The scopes that are asked for. An end user by default reads and writes, as far as the key
     * does.
     */
    private static Read<Set<Scope>> scopes(HttpServerRequest request, Principal key, boolean isForUser) {
        String words = request.getParam("scope", isForUser && has(key, Scope.WRITE) ? "read write" : "read");
        if (!SCOPES.matcher(words).matches()) {
            return invalid("scope", "scope must be read, write or score, or several joined by +");
        }
        Set<Scope> scopes = EnumSet.noneOf(Scope.class);
        for (String word : words.split("[ +,]", -1)) {
            Scope scope = Grant.scope(word).orElseThrow();
            if (isForUser && scope == Scope.SCORE) {
                return invalid("scope", "an end user cannot submit scores: limit the token by path");
            }
            if (!has(key, scope)) {
                return Read.bad(
                        Malformed.FORBIDDEN,
                        "scope",
                        "the key does not have the scope " + word + " or a grant with that action");
            }
            scopes.add(scope);
        }
        return Read.good(scopes);
    }

    private static boolean has(Principal key, Scope scope) {
        return key.grants().stream().anyMatch(grant -> grant.includes(scope));
    }

    private static Optional<Malformed> unknown(HttpServerRequest request) {
        for (String name : request.params().names()) {
            if (!PARAMETERS.contains(name)) {
                return Optional.of(RequestReader.unknownField(name));
            }
            if (!name.equals("path") && request.params().getAll(name).size() > 1) {
                return Optional.of(new Malformed(QueryString.REPEATED, name, name + " is given more than once"));
            }
        }
        return Optional.empty();
    }

    private static <T> Read<T> invalid(String name, String detail) {
        return Read.bad(FieldType.INVALID_FIELD, name, detail);
    }
}
