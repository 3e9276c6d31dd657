package io.windlass.metrics.alerting;

import io.windlass.metrics.config.NamedPage;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A request about alerts.
 *
 * @param name the last value of the path; empty if it has none
 * @param parameters all values of a parameter of the address, by its name
 * @param version that of the entries on which a conditional write is based
 */
public record AlertRequest(
        int tenant, String name, Function<String, List<String>> parameters, String body, Optional<Long> version) {
    /** A request without a precondition. */
    AlertRequest(int tenant, String name, Function<String, List<String>> parameters, String body) {
        this(tenant, name, parameters, body, Optional.empty());
    }

    NamedPage page(Collection<String> names) {
        return NamedPage.of(names, parameters);
    }

    List<String> all(String parameter) {
        return parameters.apply(parameter);
    }

    /** A flag, true unless it says otherwise. */
    boolean isWanted(String parameter) {
        return !all(parameter).contains("false");
    }
}
