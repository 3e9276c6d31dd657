package io.windlass.kernel.feature.contract;

import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.feature.Feature;
import java.util.HashMap;
import java.util.Map;

/** Finds the endpoints of a feature, which describes all of them anew whenever it is asked. */
final class EndpointIndex<S> {
    private final Feature<S> feature;
    private final Map<String, Endpoint<S>> found = new HashMap<>();

    EndpointIndex(Feature<S> feature) {
        this.feature = feature;
    }

    /** The endpoint with a method and path such as {@code GET /v1/accounts}. */
    Endpoint<S> named(String words) {
        return found.computeIfAbsent(words, this::search);
    }

    private Endpoint<S> search(String words) {
        return feature.endpoints().stream()
                .filter(endpoint -> words.equals(endpoint.method() + " " + endpoint.path()))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no endpoint " + words));
    }
}
