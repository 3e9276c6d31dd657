package io.windlass.edge.node.outbound;

import io.windlass.edge.access.Caller;
import io.windlass.edge.http.handler.PathTrie;
import io.windlass.edge.json.JsonWriter;
import io.windlass.edge.request.EndpointCall;
import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.JsonMembers;
import io.windlass.kernel.effect.NodeCall;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.partition.Service;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Serves the calls of partitions to endpoints of their own node. Used on event loops. */
public final class NodeCalls {
    final PathTrie<EndpointCall<?>> calls = new PathTrie<>();

    /** Serves the single-response endpoints of {@code features}. */
    public NodeCalls(List<Feature<?>> features, Service service) {
        features.forEach(feature -> add(feature, service));
    }

    private <S> void add(Feature<S> feature, Service service) {
        for (Endpoint<S> endpoint : feature.endpoints()) {
            if (endpoint.verb() instanceof Verb.Single<S>) {
                calls.add(endpoint.method().name(), endpoint.path(), EndpointCall.of(feature, endpoint, service));
            }
        }
    }

    void send(NodeCall call, Consumer<CallResult> onResult) {
        String[] words = call.endpoint().split("[ ?]", 3);
        String query = words.length > 2 ? words[2] : "";
        if (calls.find(words[0], words[1]) instanceof PathTrie.Match.Found<EndpointCall<?>> found) {
            Caller caller = Caller.node(call.tenant());
            EndpointCall<?> target = found.target();
            byte[] body = target.endpoint().method().hasBody()
                    ? JsonWriter.write(call.body()).getBytes()
                    : new byte[0];
            target.serve(
                            caller,
                            target.reader().read(caller.principal(), found.values(), query, body, Optional.empty()),
                            reply -> onResult.accept(Results.of(reply)))
                    .ifPresent(problem -> onResult.accept(Results.of(problem)));
        } else {
            onResult.accept(CallResult.of(404, JsonMembers.NONE));
        }
    }
}
