package io.windlass.edge.node.outbound;

import io.windlass.edge.access.Caller;
import io.windlass.edge.http.handler.PathTrie;
import io.windlass.edge.json.JsonWriter;
import io.windlass.edge.request.EndpointCall;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.JsonMembers;
import io.windlass.kernel.effect.NodeCall;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.endpoint.UserRoutes;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Service;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Serves the calls of partitions and plans to endpoints of their own node. Used on event loops. */
public final class NodeCalls implements UserRoutes {
    private final List<String> userRoutes = new ArrayList<>();
    private final PathTrie<EndpointCall<?>> calls = new PathTrie<>();

    /** Serves the single-response endpoints of {@code features}. */
    public NodeCalls(List<Feature<?>> features, Service service) {
        features.forEach(feature -> add(feature, service));
    }

    private <S> void add(Feature<S> feature, Service service) {
        userRoutes.addAll(feature.userRoutes());
        for (Endpoint<S> endpoint : feature.endpoints()) {
            if (endpoint.verb() instanceof Verb.Single<S>) {
                calls.add(endpoint.method().name(), endpoint.path(), EndpointCall.of(feature, endpoint, service));
            }
        }
    }

    @Override
    public List<String> all() {
        return userRoutes;
    }

    @Override
    public void send(
            Principal caller,
            String route,
            String user,
            Optional<String> cursor,
            BiConsumer<Answer, Map<String, Object>> onAnswer) {
        List<String> words = List.of(route.split("[ ?]", 3));
        if (!(calls.find(words.get(0), words.get(1).replace("{}", "user"))
                instanceof PathTrie.Match.Found<EndpointCall<?>> found)) {
            NONE.send(caller, route, user, cursor, onAnswer);
            return;
        }
        EndpointCall<?> target = found.target();
        String start = target.endpoint().fields().stream()
                        .anyMatch(field -> field.name().equals("cursor"))
                ? "cursor="
                : "from=";
        List<String> query = new ArrayList<>(words.subList(2, words.size()));
        query.replaceAll(own -> own.replace("{}", URLEncoder.encode(user, StandardCharsets.UTF_8)));
        cursor.ifPresent(next -> query.add(start + URLEncoder.encode(next, StandardCharsets.UTF_8)));
        var read = target.reader().read(caller, List.of(user), String.join("&", query), new byte[0], Optional.empty());
        target.serve(
                        Caller.node(caller.tenant()),
                        read,
                        reply -> onAnswer.accept(
                                reply.answer(),
                                reply.answer() instanceof Answer.Accepted done
                                        ? JsonWriter.write(done.document())
                                                .toJsonObject()
                                                .getMap()
                                        : Map.of()))
                .ifPresent(problem -> onAnswer.accept(
                        read instanceof Read.Bad<?> bad
                                ? bad.why()
                                : new Malformed(Malformed.FORBIDDEN, "", problem.detail()),
                        Map.of()));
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
