package io.windlass.edge.request;

import io.windlass.edge.access.Credentials;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.field.Read;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Parses query strings. */
public final class QueryString {
    /** The error code of a query or path that is not percent-encoded UTF-8. */
    public static final String MALFORMED = "malformed-url";

    /** The error code of a duplicate parameter. */
    public static final String REPEATED = "repeated-parameter";

    private QueryString() {}

    /**
     * Returns an error if {@code query}, which may be null, has parameters; for paths that accept
     * none.
     */
    public static Optional<Malformed> unknown(String query) {
        if (query == null || query.isEmpty()) {
            return Optional.empty();
        }
        Read<Map<String, Object>> read = read(query);
        return read instanceof Read.Bad<Map<String, Object>> bad
                ? Optional.of(bad.why())
                : ((Read.Good<Map<String, Object>>) read)
                        .value().keySet().stream().findFirst().map(RequestReader::unknownField);
    }

    /** Parses the parameters in input order, omitting the access token. Duplicates are an error. */
    public static Read<Map<String, Object>> read(String query) {
        if (query.isEmpty()) {
            return Read.good(Map.of());
        }
        Map<String, Object> values = new LinkedHashMap<>();
        for (String pair : query.split("&", -1)) {
            if (pair.isEmpty()) {
                continue;
            }
            int equals = pair.indexOf('=');
            String rawName = equals < 0 ? pair : pair.substring(0, equals);
            Optional<String> name = Percent.decodeQuery(rawName);
            Optional<String> value = equals < 0 ? Optional.of("") : Percent.decodeQuery(pair.substring(equals + 1));
            if (name.isEmpty() || value.isEmpty()) {
                return Read.bad(MALFORMED, name.orElse(""), "the query is not percent-encoded UTF-8");
            }
            if (values.put(name.get(), value.get()) != null) {
                return Read.bad(REPEATED, name.get(), name.get() + " is given more than once");
            }
        }
        values.remove(Credentials.TOKEN);
        return Read.good(values);
    }
}
