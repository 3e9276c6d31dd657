package io.windlass.kernel.endpoint;

import io.windlass.kernel.field.Field;
import java.util.List;
import java.util.function.Predicate;

/** Declares the scope that an API key needs to call an endpoint. */
public sealed interface Access permits Endpoint.Scope, Access.Raised {
    /** The scope that the parsed {@code request} needs. */
    Endpoint.Scope of(Request request);

    /** Every scope that a request to the endpoint can need, the usual one first. */
    List<Endpoint.Scope> scopes();

    /**
     * Requires a default scope, or a higher one if any condition holds.
     *
     * @param usual the default scope
     * @param raised the scope required instead if a condition holds
     * @param conditions the conditions, each on one field
     */
    record Raised(Endpoint.Scope usual, Endpoint.Scope raised, List<Condition<?>> conditions) implements Access {
        @Override
        public Endpoint.Scope of(Request request) {
            for (int i = 0; i < conditions.size(); i++) {
                if (conditions.get(i).holds(request)) {
                    return raised;
                }
            }
            return usual;
        }

        @Override
        public List<Endpoint.Scope> scopes() {
            return List.of(usual, raised);
        }
    }

    /**
     * A condition on a field that raises the required scope.
     *
     * @param field the field to test
     * @param asks matches the values that need the raised scope; a missing field never matches
     * @param example a matching value, as text
     * @param <T> the field's value
     */
    record Condition<T>(Field<T> field, Predicate<T> asks, String example) {
        boolean holds(Request request) {
            return request.find(field).filter(asks).isPresent();
        }
    }
}
