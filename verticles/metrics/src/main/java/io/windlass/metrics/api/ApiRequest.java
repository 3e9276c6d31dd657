package io.windlass.metrics.api;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * A request that has been read.
 *
 * @param tenant whose samples it is about
 * @param path the values of its path
 * @param parameters of the address and of a form
 * @param body of another type than a form
 * @param version that of the tenant's entries on which a conditional write is based
 * @param isAbandoned whether its client has left; any thread may ask
 */
record ApiRequest(
        int tenant,
        List<String> path,
        Parameters parameters,
        byte[] body,
        Optional<Long> version,
        BooleanSupplier isAbandoned) {
    ApiRequest(int tenant, List<String> path, Parameters parameters, byte[] body) {
        this(tenant, path, parameters, body, Optional.empty(), () -> false);
    }
}
