package io.windlass.metrics.alerting;

import java.util.List;
import java.util.function.Function;

/**
 * A request about alerts.
 *
 * @param name the last value of the path; empty if it has none
 * @param parameters all values of a parameter of the address, by its name
 */
public record AlertRequest(
        int tenant, String name, Function<String, List<String>> parameters, String body) {

    List<String> all(String parameter) {
        return parameters.apply(parameter);
    }

    /** A flag, true unless it says otherwise. */
    boolean isWanted(String parameter) {
        return !all(parameter).contains("false");
    }
}
